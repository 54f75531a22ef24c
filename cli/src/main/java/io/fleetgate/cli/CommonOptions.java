package io.fleetgate.cli;

import io.fleetgate.cli.config.RunDeadline;
import io.fleetgate.cli.fleet.Decisions;
import io.fleetgate.cluster.config.ScopeSettings;
import io.fleetgate.templates.scope.ScopePolicy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The options of the subcommands that check or render configs. */
final class CommonOptions {
    private final SettingOptions scope = new SettingOptions(ScopeSettings.ALL);

    @Parameters(
            paramLabel = "FILE",
            arity = "1..*",
            description = "A YAML or JSON file with configs, a directory of such files, or - for standard input.")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = "--with",
            paramLabel = "DIR",
            description = "A file or directory with all objects of the cluster. May be repeated. "
                    + "Without it, configs that read watched resources are not rendered.")
    private List<Path> objects = new ArrayList<>();

    @Option(
            names = "--openapi",
            paramLabel = "FILE",
            description =
                    "The output of \"kubectl get --raw /openapi/v3/apis/apps/v1\", or a directory of such files. May be "
                            + "repeated. Rendered objects are validated against these schemas and the "
                            + "CustomResourceDefinitions of --with.")
    private List<Path> apis = new ArrayList<>();

    @Option(
            names = "--namespace",
            paramLabel = "NAME",
            defaultValue = "default",
            description = "The namespace for objects that do not specify one. Default: default.")
    private String namespace = "default";

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            defaultValue = "60",
            description = "The time limit for the whole command. Default: 60.")
    private int timeout = 60;

    @Spec(Spec.Target.MIXEE)
    void setSubcommand(CommandSpec subcommand) {
        scope.addTo(subcommand);
    }

    List<Path> files() {
        return files;
    }

    /** Empty without {@code --with}. */
    List<Path> objects() {
        return objects;
    }

    /** The OpenAPI files. */
    List<Path> apis() {
        return apis;
    }

    /** @throws UsageException if the name is invalid */
    String namespace() {
        return Arguments.namespace(namespace);
    }

    /** @throws UsageException if the timeout is negative */
    RunDeadline deadline() {
        if (timeout < 0) {
            throw new UsageException("--timeout=" + timeout + " must be 0 or more seconds");
        }
        return RunDeadline.in(Duration.ofSeconds(timeout));
    }

    /** @throws io.fleetgate.dryrun.request.RefusedException listing all invalid settings */
    ScopePolicy policy() {
        return Decisions.of(scope.given()).scope();
    }
}
