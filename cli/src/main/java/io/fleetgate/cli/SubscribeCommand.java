package io.fleetgate.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.api.solar.TargetSpec;
import io.fleetgate.cli.fleet.FileFleet;
import io.fleetgate.cli.fleet.StoredFiles;
import io.fleetgate.cli.fleet.TargetReader;
import io.fleetgate.cluster.ClusterClient;
import io.fleetgate.cluster.read.ApiServer;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.dryrun.input.InputSet;
import io.fleetgate.dryrun.request.RefusedException;
import io.fleetgate.rollout.chart.Subscription;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints the Flux objects that subscribe a target cluster to its bootstrap chart. */
@Command(
        name = "subscribe",
        description = "Prints the Flux objects to apply on a target cluster so that it installs its releases.",
        footer =
                "%nExample:%n  fleetgate subscribe target fleet/edge-berlin | kubectl --context edge-berlin apply -f -")
final class SubscribeCommand implements Callable<Integer> {
    private final Console console;

    @Parameters(index = "0", paramLabel = "KIND", description = "Always target.")
    private String kind = "";

    @Parameters(index = "1", paramLabel = "NAMESPACE/NAME", description = "The Target.")
    private String name = "";

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAME",
            description = "The namespace of the Flux objects on the target cluster. Default: flux-system.")
    private String namespace = "flux-system";

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            description = "The kubeconfig of the cluster that has the Target. Default: the one that kubectl uses.")
    private Optional<Path> kubeconfig = Optional.empty();

    @Option(
            names = "--with",
            paramLabel = "DIR",
            description =
                    "Read a directory, a file, a bundle or - for standard input instead of a cluster; may be repeated.")
    private List<Path> files = new ArrayList<>();

    SubscribeCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws IOException {
        if (!kind.equalsIgnoreCase(SolarKinds.TARGET.name())) {
            throw new UsageException("cannot subscribe a " + kind + "; KIND must be target");
        }
        ObjectKey key = Arguments.key(name);
        String fluxNamespace = Arguments.namespace(namespace);
        Snapshot snapshot = FileFleet.snapshotOf(read(key));
        FleetObject<TargetSpec> target = snapshot.find(SolarKinds.TARGET, key)
                .orElseThrow(() -> new UsageException("there is no Target " + key + "; check the name and "
                        + (files.isEmpty() ? "the context of the kubeconfig" : "the files of --with")));
        return switch (Subscription.of(snapshot, target, fluxNamespace)) {
            case Subscription.Refused(String message) -> throw RefusedException.documents(message);
            case Subscription.Manifests(List<ObjectNode> objects) -> {
                // The default settings quote every string, so that a name such as "no" or "0123" stays one.
                YAMLMapper yaml = new YAMLMapper();
                for (ObjectNode object : objects) {
                    console.out().writeBytes(yaml.writeValueAsBytes(object));
                }
                yield ExitCode.OK.number();
            }
        };
    }

    private List<ObjectNode> read(ObjectKey target) throws IOException {
        if (files.isEmpty()) {
            try (KubernetesClient client = ClusterClient.create(kubeconfig)) {
                return new TargetReader(new ApiServer(client)).read(target);
            }
        }
        if (kubeconfig.isPresent()) {
            throw new UsageException("--with and --kubeconfig are mutually exclusive; give one of them");
        }
        InputSet stored = Arguments.stored(files, console.in(), "default");
        console.note(stored.notes());
        return StoredFiles.objects(stored);
    }
}
