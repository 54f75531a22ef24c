package io.fleetgate.e2e.installation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fleetgate.api.haptic.HapticKinds;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.Kind;
import io.fleetgate.e2e.controlplane.ControlPlane;
import io.fleetgate.fixture.Shipped;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The manifests that Fleetgate ships, and how to read YAML documents. */
public final class Deploy {
    public static final Path CRDS = Path.of("../..", "deploy", "crds");

    private static final YAMLMapper YAML = new YAMLMapper();

    private Deploy() {}

    /** Installs the fleet's CRDs and the programs' RBAC permissions. */
    public static void kindsAndAccess(ControlPlane controlPlane) throws IOException, InterruptedException {
        controlPlane.kubectl("apply", "-f", CRDS.toString()).output();
        controlPlane
                .kubectl("wait", "--for=condition=Established", "--timeout=80s", "crd", "--all")
                .output();
        controlPlane.kubectl("create", "namespace", FleetgateProcess.NAMESPACE).output();
        controlPlane.apply(Shipped.text("access"));
        for (String program : List.of(FleetgateProcess.WEBHOOK, FleetgateProcess.OPERATOR)) {
            controlPlane.awaitAllowed(FleetgateProcess.userOf(program), "watch", "targets", "default");
        }
        awaitOwnerKinds(controlPlane);
    }

    /**
     * Waits until OwnerReferencesPermissionEnforcement knows the kinds that own objects. The plugin refreshes its kinds
     * every 30 seconds, and refuses {@code blockOwnerDeletion} for an owner of an unknown kind.
     */
    public static void awaitOwnerKinds(ControlPlane controlPlane) throws IOException, InterruptedException {
        awaitOwnerKinds(controlPlane, List.of(SolarKinds.PROFILE, HapticKinds.TEMPLATE_CONFIG));
    }

    /** Waits for these kinds only, in an installation that lacks a feature. */
    public static void awaitOwnerKinds(ControlPlane controlPlane, List<Kind<?>> owners)
            throws IOException, InterruptedException {
        for (Kind<?> owner : owners) {
            String dependent = """
                    {"metadata": {"name": "probe", "ownerReferences": [
                      {"apiVersion": "%s", "kind": "%s", "name": "probe", "uid": "1", "blockOwnerDeletion": true}]}}
                    """.formatted(owner.apiVersion(), owner.name());
            // The plugin does not look up the kind for an administrator. This user may create ServiceAccounts.
            controlPlane.await(() -> controlPlane
                    .kubectlWithInput(
                            dependent,
                            "create",
                            "--as=system:kube-controller-manager",
                            "--raw=/api/v1/namespaces/default/serviceaccounts?dryRun=All",
                            "-f-")
                    .stderr()
                    .contains("a resource you can't set finalizers on"));
        }
    }

    /** The documents of a file, in order. */
    public static List<JsonNode> documents(Path file) throws IOException {
        try (var documents = YAML.readerFor(JsonNode.class).<JsonNode>readValues(file.toFile())) {
            return documents.readAll();
        }
    }
}
