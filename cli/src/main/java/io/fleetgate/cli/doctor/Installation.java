package io.fleetgate.cli.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fleetgate.api.haptic.HapticKinds;
import io.fleetgate.api.openbao.OpenBaoKinds;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.cluster.live.ServedKind;
import io.fleetgate.cluster.read.ApiServer;
import io.fleetgate.cluster.read.ReadFailure;
import io.fleetgate.object.Kind;
import io.fleetgate.object.ObjectKey;
import io.fleetgate.registration.InstalledRegistration;
import io.fleetgate.registration.RegistrationDocument;
import io.fleetgate.tenancy.provision.AdmissionDependencies;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Fleetgate in one namespace of a cluster.
 *
 * @param operator its Deployment, which shows what was chosen; missing where there is none
 */
record Installation(ApiServer server, String namespace, JsonNode operator) {
    static Installation read(ApiServer server, String namespace) throws IOException {
        return new Installation(
                server,
                namespace,
                find(server, "apis/apps/v1/namespaces/" + namespace + "/deployments/fleetgate-operator"));
    }

    /** A file of the chart that this program was built with. */
    static JsonNode shipped(String file) throws IOException {
        try (InputStream in = Installation.class.getResourceAsStream(file)) {
            return new YAMLMapper().readTree(in);
        }
    }

    boolean hasTenants() {
        return hasArgument("--tenancy=multi");
    }

    boolean issuesCertificates() {
        return hasArgument("--webhook-certs=self");
    }

    List<Kind<?>> kinds() {
        return Stream.of(SolarKinds.ALL, HapticKinds.ALL, hasTenants() ? OpenBaoKinds.ALL : List.<Kind<?>>of())
                .flatMap(List::stream)
                .toList();
    }

    List<String> registrationNames() {
        return hasTenants()
                ? List.of(RegistrationDocument.INSTALLED, AdmissionDependencies.REGISTRATION)
                : List.of(RegistrationDocument.INSTALLED);
    }

    /** Those that exist, that of watched objects last. */
    List<InstalledRegistration> registrations() throws IOException {
        List<InstalledRegistration> found = new ArrayList<>();
        for (String name : List.of(
                RegistrationDocument.INSTALLED, AdmissionDependencies.REGISTRATION, RegistrationDocument.NAME)) {
            JsonNode stored =
                    find(ServedKind.ofCluster(RegistrationDocument.KIND).path(new ObjectKey("", name)));
            if (!stored.isMissingNode()) {
                found.add(new InstalledRegistration(stored));
            }
        }
        return found;
    }

    /** A missing node where the API server says that there is no such object. */
    JsonNode find(String path) throws IOException {
        return find(server, path);
    }

    /** The command that puts back whatever was installed. */
    String reinstall() {
        String release = operator.at("/metadata/annotations")
                .path("meta.helm.sh/release-name")
                .asText();
        if (operator.isMissingNode()) {
            return "helm list --all-namespaces  # nothing is installed in " + namespace
                    + ": install it, or give --namespace";
        }
        return release.isEmpty()
                ? "kubectl apply -f deploy/crds -f deploy/kubernetes/fleetgate" + (hasTenants() ? "-with-tenants" : "")
                        + ".yaml"
                : "helm upgrade " + release + " deploy/chart --namespace " + namespace
                        + " --reuse-values --force-conflicts  # Helm 3: without the last";
    }

    /** A command of kubectl, such as {@code logs}, about the Pods of a component. */
    String ofPods(String command, String component) {
        return "kubectl " + command + " --namespace " + namespace + " --selector app.kubernetes.io/component="
                + component;
    }

    private boolean hasArgument(String argument) {
        return operator.at("/spec/template/spec/containers/0/args")
                .valueStream()
                .map(JsonNode::asText)
                .anyMatch(argument::equals);
    }

    private static JsonNode find(ApiServer server, String path) throws IOException {
        try {
            return server.read(path);
        } catch (IOException e) {
            if (ReadFailure.isNotFound(e)) {
                return MissingNode.getInstance();
            }
            throw new IOException("/" + path + ": " + e.getMessage(), e);
        }
    }
}
