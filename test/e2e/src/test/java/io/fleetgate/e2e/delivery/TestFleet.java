package io.fleetgate.e2e.delivery;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.fleetgate.e2e.chart.Helm;
import io.fleetgate.e2e.installation.TestNamespace;
import io.fleetgate.e2e.registry.LocalRegistry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The namespace of one test, with the Target {@code edge}, and the registry that its charts go to. */
record TestFleet(DeliveryPlane plane, LocalRegistry registry, TestNamespace namespace) {
    /** Creates the namespace, stores the manifests in it, and adds the Target. */
    static TestFleet create(DeliveryPlane plane, LocalRegistry registry, String manifests)
            throws IOException, InterruptedException {
        TestNamespace namespace =
                new TestNamespace(plane.controlPlane(), plane.controlPlane().newNamespace("fleet"));
        namespace.store(manifests + Manifests.target("edge"));
        return new TestFleet(plane, registry, namespace);
    }

    static long bootstrapVersion(String tag) {
        return Long.parseLong(tag.substring("v0.0.".length()));
    }

    String bootstrapRepository() {
        return namespace.name() + "/bootstrap-edge";
    }

    String releaseRepository(String release) {
        return namespace.name() + "/" + namespace.name() + "/release-" + release;
    }

    /** The digests of all bootstrap charts in the registry, by tag. */
    Map<String, String> bootstraps() throws IOException, InterruptedException {
        Map<String, String> digests = new TreeMap<>();
        for (String tag : registry.tags(bootstrapRepository())) {
            digests.put(tag, registry.digest(bootstrapRepository(), tag));
        }
        return digests;
    }

    List<JsonNode> list(String plural) {
        return plane.get("apis/solar.opendefense.cloud/v1alpha1/namespaces/" + namespace.name() + "/" + plural)
                .path("items")
                .valueStream()
                .toList();
    }

    /** Waits until a bootstrap chart is pushed and the Target is Ready. */
    void awaitDelivered() throws IOException, InterruptedException {
        plane.await(() -> !registry.tags(bootstrapRepository()).isEmpty()
                && isTrue(list("targets").getFirst(), "Ready"));
    }

    /** Waits until a RenderTask waits for a reason, and returns the message. */
    String awaitRetrying(String reason) throws IOException, InterruptedException {
        List<String> messages = new ArrayList<>();
        plane.await(() -> messages.addAll(retryMessages(reason)));
        return messages.getFirst();
    }

    /** Pushes the example chart to a registry that needs no login, and subscribes a new namespace to the Target. */
    HelmDriver subscribe(Helm helm, String fluxNamespace) throws IOException, InterruptedException {
        plane.shell("""
                helm package docs/examples/greeter --destination %1$s
                helm push %1$s/greeter-1.0.0.tgz oci://%2$s/charts --plain-http
                fleetgate subscribe target %3$s/edge --namespace %4$s | kubectl apply -f -
                """.formatted(plane.newFolder(), registry.host(), namespace.name(), fluxNamespace));
        return new HelmDriver(plane, helm, registry, fluxNamespace);
    }

    static boolean isTrue(JsonNode object, String type) {
        return condition(object, type).path("status").asText().equals("True");
    }

    static JsonNode condition(JsonNode object, String type) {
        return object.at("/status/conditions")
                .valueStream()
                .filter(condition -> condition.path("type").asText().equals(type))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    private List<String> retryMessages(String reason) {
        return list("rendertasks").stream()
                .map(task -> condition(task, "JobScheduled"))
                .filter(condition -> condition.path("reason").asText().equals(reason))
                .map(condition -> condition.path("message").asText())
                .toList();
    }
}
