package io.fleetgate.cli;

import io.fleetgate.cli.config.ConfigFile;
import io.fleetgate.cli.config.ConfigReport;
import io.fleetgate.cli.config.OfflineCheck;
import io.fleetgate.cli.config.OfflineRendering;
import io.fleetgate.cli.config.RunDeadline;
import io.fleetgate.cli.report.JunitReport;
import io.fleetgate.cli.report.TextReport;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.dryrun.input.Finding;
import io.fleetgate.templates.config.TemplateConfig;
import io.fleetgate.templates.validationtests.TestProblems;
import io.fleetgate.templates.validationtests.TestReport;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs the admission checks and the validation tests of configs. */
@Command(
        name = "validate",
        description = "Checks configs as admission does, and runs their tests.",
        footer = "%nExample:%n  fleetgate validate edge.yaml --with cluster/ --junit report.xml")
final class ValidateCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private CommonOptions options = new CommonOptions();

    @Mixin
    private ProxyOptions proxy = new ProxyOptions();

    @Option(names = "--junit", paramLabel = "FILE", description = "Write the results to this file as JUnit XML.")
    private @Nullable Path junit;

    ValidateCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        RunDeadline deadline = options.deadline();
        Configs given = Configs.read(options, console);
        OfflineCheck check = new OfflineCheck(options.policy(), deadline, proxy.proxy(deadline), given.apis());
        List<ConfigReport> reports = new ArrayList<>();
        for (ConfigFile config : given.configs()) {
            reports.add(report(config, check, given));
        }
        List<Finding> findings = given.allFindings(check);
        console.out().print(TextReport.of(findings, reports));
        if (junit != null) {
            write(junit, findings, reports);
        }
        return exitCode(findings, reports).number();
    }

    private ConfigReport report(ConfigFile config, OfflineCheck check, Configs given) {
        List<Finding> findings = new ArrayList<>(config.findings());
        if (config.compiled().isEmpty()) {
            return new ConfigReport(config.key(), findings, Optional.empty(), new TestReport(List.of()));
        }
        TemplateConfig compiled = config.compiled().get();
        TestReport tests = check.test(compiled);
        Optional<String> undecided = Optional.empty();
        switch (check.render(compiled, check.input(compiled, given.stores()))) {
            case OfflineRendering.Rendered rendered ->
                findings.addAll(config.at(TestProblems.beside(tests, rendered.unvalidated())));
            case OfflineRendering.Refused(List<Problem> problems) -> findings.addAll(config.at(problems));
            case OfflineRendering.NotRendered(Problem warning) -> findings.addAll(config.at(List.of(warning)));
            case OfflineRendering.NotDecided(String why) -> undecided = Optional.of(why);
        }
        return new ConfigReport(config.key(), findings, undecided, tests);
    }

    private static void write(Path junit, List<Finding> findings, List<ConfigReport> reports) {
        try (OutputStream file = Files.newOutputStream(junit)) {
            JunitReport.write(findings, reports, file);
        } catch (NoSuchFileException e) {
            throw new UsageException("--junit=" + junit + " cannot be written: no such directory");
        } catch (IOException e) {
            throw new UsageException("--junit=" + junit + " cannot be written: " + e.getMessage());
        }
    }

    private static ExitCode exitCode(List<Finding> findings, List<ConfigReport> reports) {
        List<ExitCode> codes = new ArrayList<>();
        codes.add(ExitCode.of(findings));
        for (ConfigReport report : reports) {
            codes.add(
                    report.isDenied()
                            ? ExitCode.DENIED
                            : report.undecided().isPresent() ? ExitCode.UNDECIDED : ExitCode.OK);
        }
        return ExitCode.worst(codes);
    }
}
