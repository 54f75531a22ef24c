package io.fleetgate.cli;

import io.fleetgate.cli.fleet.Fleet;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.dryrun.report.PlanFormat;
import io.fleetgate.dryrun.request.ExplainableKind;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Explains what a Target runs, or where a Profile or Release is placed. */
@Command(
        name = "explain",
        description = "Shows what a Target runs and why, or which Targets a Profile or Release reaches.",
        footer = "%nExample:%n  fleetgate explain target fleet/edge-berlin --with fleet/")
final class ExplainCommand implements Callable<Integer> {
    private final Console console;

    @Parameters(index = "0", paramLabel = "KIND", description = "One of ${COMPLETION-CANDIDATES}.")
    private ExplainableKind subject = ExplainableKind.TARGET;

    @Parameters(
            index = "1",
            paramLabel = "[NAMESPACE/]NAME",
            description = "The object. The namespace defaults to the value of --namespace.")
    private String name = "";

    @Option(
            names = {"-o", "--output"},
            paramLabel = "text|json",
            description = "The output format. Default: text.")
    private PlanFormat format = PlanFormat.TEXT;

    @Mixin
    private FleetOptions fleet = new FleetOptions();

    ExplainCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws IOException {
        ObjectKey key = Arguments.key(name.contains("/") ? name : fleet.namespace() + "/" + name);
        if (!ExplainableKind.FORMATS.contains(format)) {
            throw new UsageException("--output must be text or json");
        }
        Optional<byte[]> explanation;
        try (Progress _ = new Progress(console, "explaining")) {
            Fleet opened = fleet.open(Optional.empty(), fleet.deadline());
            console.note(opened.notes());
            explanation = opened.explain(subject, key, format);
        }
        console.out()
                .writeBytes(explanation.orElseThrow(
                        () -> new UsageException("there is no " + subject.kind().name() + " " + key)));
        return ExitCode.OK.number();
    }
}
