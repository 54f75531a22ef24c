package io.fleetgate.cli;

import io.fleetgate.cluster.KubeconfigException;
import io.fleetgate.cluster.files.InputException;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.core.text.PrintableText;
import io.fleetgate.dryrun.request.RefusedException;
import io.fleetgate.process.Options;
import io.fleetgate.process.Version;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** The command line {@code fleetgate SUBCOMMAND}. */
@Command(
        name = "fleetgate",
        description = "Shows what a change does to a fleet before it is stored.",
        footer = "%nExit codes: 0 ok, 1 denied, 2 usage, 3 could not decide. SUBCOMMAND --help has examples.")
public final class Main {
    /** The exit code for an internal error. */
    private static final int BUG = 70;

    private static final int HELP_WIDTH = 120;

    private Main() {}

    public static void main(String[] arguments) {
        System.exit(run(Console.ofProcess(), arguments));
    }

    /** Runs a subcommand; the exit code is that of {@link ExitCode}. */
    static int run(Console console, String... arguments) {
        CommandLine commandLine = new CommandLine(new Main())
                .addSubcommand(new PlanCommand(console))
                .addSubcommand(new ExplainCommand(console))
                .addSubcommand(new BundleCommand(console))
                .addSubcommand(new ValidateCommand(console))
                .addSubcommand(new RenderCommand(console))
                .addSubcommand(new BenchRenderCommand(console))
                .addSubcommand(new SubscribeCommand(console))
                .addSubcommand(new DoctorCommand(console));
        for (CommandLine subcommand : commandLine.getSubcommands().values()) {
            CommandSpec spec = subcommand.getCommandSpec().addOption(Options.help());
            spec.usageMessage().sortOptions(false).abbreviateSynopsis(true);
        }
        CommandSpec root = commandLine.getCommandSpec().version(Version.of("fleetgate"));
        root.addOption(Options.help()).addOption(Options.version());
        commandLine
                .addSubcommand("completion", new AutoComplete.GenerateCompletion())
                .setCaseInsensitiveEnumValuesAllowed(true);
        commandLine.setUsageHelpWidth(HELP_WIDTH);
        commandLine.setOut(new PrintWriter(console.out(), true, StandardCharsets.UTF_8));
        commandLine.setErr(new PrintWriter(console.err(), true, StandardCharsets.UTF_8));
        commandLine.setParameterExceptionHandler((wrong, _) -> misused(console, wrong));
        commandLine.setExecutionExceptionHandler((exception, _, _) -> failure(console, exception));
        if (arguments.length == 0) {
            commandLine.usage(commandLine.getErr());
            return ExitCode.USAGE.number();
        }
        int code = commandLine.execute(arguments);
        return console.out().checkError() && code != ExitCode.DENIED.number()
                ? fail(console, "writing the output failed, so it is incomplete; do not use it", ExitCode.UNDECIDED)
                : code;
    }

    /** An unknown option is reported in preference to a missing one. */
    private static int misused(Console console, ParameterException wrong) {
        CommandLine line = wrong.getCommandLine();
        String help = "; see " + line.getCommandSpec().qualifiedName() + " --help";
        Optional<String> unknown = line.getUnmatchedArguments().stream()
                .filter(argument -> argument.startsWith("-") || line.getParent() == null)
                .findFirst();
        String what = unknown.map(
                        argument -> "unknown " + (argument.startsWith("-") ? "option " : "subcommand ") + argument)
                .orElse(wrong.getMessage());
        return fail(console, what + help, ExitCode.USAGE);
    }

    private static int failure(Console console, Exception exception) {
        return switch (exception) {
            case UsageException wrong -> fail(console, wrong.getMessage(), ExitCode.USAGE);
            case InputException unreadable -> fail(console, unreadable.getMessage(), ExitCode.USAGE);
            case KubeconfigException unusable -> fail(console, unusable.getMessage(), ExitCode.USAGE);
            case RefusedException refused ->
                fail(
                        console,
                        refused.getMessage(),
                        refused.part() == RefusedException.Part.OPTIONS ? ExitCode.USAGE : ExitCode.DENIED);
            case UndecidableException undecided -> fail(console, undecided.getMessage(), ExitCode.UNDECIDED);
            case IOException unanswered -> fail(console, unanswered.getMessage(), ExitCode.UNDECIDED);
            default -> {
                exception.printStackTrace(console.err());
                yield BUG;
            }
        };
    }

    private static int fail(Console console, @Nullable String message, ExitCode code) {
        String.valueOf(message)
                .lines()
                .forEach(line -> console.err().println("fleetgate: " + PrintableText.onOneLine(line)));
        return code.number();
    }
}
