package io.fleetgate.cli;

import io.fleetgate.cli.change.ChangeReader;
import io.fleetgate.cli.change.FileChange;
import io.fleetgate.cli.change.Workspace;
import io.fleetgate.cli.config.RunDeadline;
import io.fleetgate.cli.fleet.Fleet;
import io.fleetgate.dryrun.plan.Plan;
import io.fleetgate.dryrun.report.Palette;
import io.fleetgate.dryrun.report.PlanFormat;
import io.fleetgate.dryrun.request.DryRunOption;
import io.fleetgate.dryrun.request.DryRunOptions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows what applying manifests would do to a fleet. */
@Command(
        name = "plan",
        description = "Shows what applying manifests would do to the fleet. Changes nothing.",
        footer = {
            "%nExamples:",
            "  fleetgate plan -f fleet/ --base origin/main",
            "  fleetgate plan -k overlays/prod --base HEAD --server https://fleetgate.example.com -o markdown",
            "  fleetgate plan -f change.yaml --with fleet/",
            "  fleetgate plan --delete Profile/fleet/kyverno --with bundle.json --detailed-exitcode"
        })
final class PlanCommand implements Callable<Integer> {
    private enum Threshold {
        ERROR,
        WARN
    }

    private final Console console;

    @Option(
            names = {"-f", "--filename"},
            paramLabel = "FILE",
            description =
                    "A YAML or JSON file, a directory (read recursively), or - for standard input. May be repeated.")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = {"-k", "--kustomize"},
            paramLabel = "DIR",
            description = "Build this directory with your kustomize or kubectl. May be repeated.")
    private List<Path> kustomizations = new ArrayList<>();

    @Option(
            names = "--base",
            paramLabel = "REF|DIR|FILE",
            description =
                    "The manifests before the change: a git ref, a directory or a file. Objects that only the base has are "
                            + "planned as deletions. Without a server or --with, the base is also the stored fleet.")
    private Optional<String> base = Optional.empty();

    @Option(
            names = "--delete",
            paramLabel = "KIND/NS/NAME",
            description = "Plan the deletion of this object. May be repeated.")
    private List<String> deletes = new ArrayList<>();

    @Option(
            names = "--field-manager",
            paramLabel = "NAME",
            description = "Plan a server-side apply by this field manager.")
    private Optional<String> manager = Optional.empty();

    @Option(names = "--force-conflicts", description = "With --field-manager, take over fields of other managers.")
    private boolean forces;

    @Option(names = "--targets", paramLabel = "changed|all", description = "Which targets to list. Default: changed.")
    private String targets = "changed";

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "One of ${COMPLETION-CANDIDATES}. Default: text.")
    private PlanFormat format = PlanFormat.TEXT;

    @Option(
            names = "--verbose",
            description = "List every target and every write of the operator in text and Markdown.")
    private boolean isVerbose;

    @Option(names = "--color", description = "Use colours in the text and diff formats.")
    private boolean isColored;

    @Option(names = "--detailed-exitcode", description = "Exit with 4 if something changes.")
    private boolean isDetailed;

    @Option(
            names = "--fail-on",
            paramLabel = "error|warn",
            description = "With warn, exit with 5 if there are warnings. Default: error.")
    private Threshold threshold = Threshold.ERROR;

    @Mixin
    private FleetOptions fleet = new FleetOptions();

    PlanCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws IOException {
        if (files.isEmpty() && kustomizations.isEmpty() && (deletes.isEmpty() || base.isPresent())) {
            throw new UsageException(
                    base.isPresent()
                            ? "--base needs the files to compare it with; give -f or -k"
                            : "there is nothing to plan; give -f, -k or --delete");
        }
        DryRunOptions options = new DryRunOptions(Map.of(
                DryRunOption.DELETE,
                deletes,
                DryRunOption.NAMESPACE,
                List.of(fleet.namespace()),
                DryRunOption.UNREADABLE,
                List.of("report"),
                DryRunOption.FIELD_MANAGER,
                manager.stream().toList(),
                DryRunOption.FORCE,
                List.of(String.valueOf(forces)),
                DryRunOption.TARGETS,
                List.of(targets),
                DryRunOption.VERBOSE,
                isVerbose ? List.of("true") : List.of()));
        RunDeadline deadline = fleet.deadline();
        ByteArrayOutputStream plan = new ByteArrayOutputStream();
        Fleet.Result result;
        try (Progress progress = new Progress(console, "reading")) {
            FileChange change = read(deadline);
            Fleet opened = fleet.open(change.base(), deadline);
            byte[] documents = change.body(opened.notes());
            progress.now("planning");
            result = opened.plan(documents, options, format, isColored ? Palette.ANSI : Palette.PLAIN, plan);
        }
        plan.writeTo(console.out());
        return exitCode(result).number();
    }

    private FileChange read(RunDeadline deadline) throws IOException {
        try (Workspace workspace = new Workspace(deadline)) {
            ChangeReader reader = new ChangeReader(files, kustomizations, fleet.namespace(), workspace);
            InputStream in = console.inUntil(deadline);
            return base.isPresent() ? reader.read(in, base.get()) : reader.read(in);
        }
    }

    private ExitCode exitCode(Fleet.Result result) {
        if (result.verdict() == Plan.Outcome.DENIED) {
            return ExitCode.DENIED;
        }
        if (threshold == Threshold.WARN && result.warnings() > 0) {
            return ExitCode.WARNED;
        }
        return isDetailed && result.verdict() == Plan.Outcome.CHANGED ? ExitCode.CHANGED : ExitCode.OK;
    }
}
