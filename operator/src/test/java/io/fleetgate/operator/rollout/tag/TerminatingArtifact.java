package io.fleetgate.operator.rollout.tag;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.cluster.ClusterClient;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.write.Step;
import io.fleetgate.operator.apiserver.InMemoryApiServer;
import io.fleetgate.operator.oci.FakeRegistry;
import io.fleetgate.operator.oci.RegistryClient;
import io.fleetgate.operator.oci.TokenServers;
import io.fleetgate.operator.oci.http.Network;
import io.fleetgate.operator.runtime.gateway.Outcome;
import io.fleetgate.rollout.chart.artifact.TagCredentials;
import io.fleetgate.rollout.reconcile.TagStep;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/** A fixture: a terminating RenderArtifact whose Registry is in another namespace. Records the resulting writes. */
final class TerminatingArtifact implements AutoCloseable {
    static final String WEB = "charts/web:v1";

    /** Secret data with valid credentials. */
    static final String BASIC_AUTH =
            "{username: %s, password: %s}".formatted(base64(FakeRegistry.USER), base64(FakeRegistry.PASSWORD));

    private final InMemoryApiServer server = InMemoryApiServer.start();
    private final FakeRegistry registry = new FakeRegistry();
    private final KubernetesClient client = ClusterClient.create(server.clientConfig());
    private final AtomicReference<Duration> fence = new AtomicReference<>(Duration.ofMinutes(1));
    private final RegistryClient registries = new RegistryClient(Network.DIRECT, TokenServers.OWN, () -> fence.get());
    private final TagDeletion deletion;
    private final List<Step.Write> written = new ArrayList<>();

    TerminatingArtifact() throws Exception {
        this(new TagBackoff());
    }

    /** Uses the given backoff state. */
    TerminatingArtifact(TagBackoff backoff) throws Exception {
        deletion = new TagDeletion(client, registries, _ -> {}, new SimpleMeterRegistry(), backoff);
        registry.push(WEB);
        server.fleet().load("""
                apiVersion: solar.opendefense.cloud/v1alpha1
                kind: Registry
                metadata: {namespace: shared, name: main}
                spec: {hostname: '%s', plainHTTP: true, solarSecretRef: {name: push}}
                ---
                apiVersion: solar.opendefense.cloud/v1alpha1
                kind: RenderArtifact
                metadata:
                  namespace: fleet
                  name: web
                  deletionTimestamp: '2026-01-01T00:00:00Z'
                  finalizers: [solar.opendefense.cloud/render-artifact-finalizer]
                spec: {baseURL: '%s', repository: charts/web, tag: v1, renderTaskRef: t}
                """.formatted(registry.host(), registry.host()));
    }

    InMemoryApiServer server() {
        return server;
    }

    FakeRegistry registry() {
        return registry;
    }

    boolean hasTag() {
        return registry.has(WEB);
    }

    List<Step.Write> written() {
        return written;
    }

    /** Sets the remaining lease time. */
    void fence(Duration left) {
        fence.set(left);
    }

    /** Repeats the step until the registry has responded. */
    Outcome perform(TagStep.DeleteTag step) throws InterruptedException {
        Outcome outcome;
        do {
            outcome = begin(step);
        } while (outcome instanceof Outcome.Postponed(String why, var _) && why.contains("not responded yet"));
        return outcome;
    }

    /** Runs the step once, without waiting for the registry. */
    Outcome begin(TagStep.DeleteTag step) throws InterruptedException {
        return deletion.perform(step, write -> {
            written.add(write);
            return new Outcome.Deleted();
        });
    }

    /** The conditions of the first status write. */
    String conditions() {
        return ((Step.SetStatus) written.getFirst()).status().path("conditions").toString();
    }

    TagStep.DeleteTag withRegistrySecret() {
        return step(new TagCredentials.OfRegistry(SolarKinds.REGISTRY.cast(registryObject())));
    }

    TagStep.DeleteTag anonymous() {
        return step(new TagCredentials.Anonymous(SolarKinds.REGISTRY.cast(registryObject())));
    }

    /** Stores the Registry's Secret. */
    void secret(String data) throws Exception {
        server.fleet()
                .load("{apiVersion: v1, kind: Secret, metadata: {namespace: shared, name: push}, data: " + data + "}");
    }

    static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() throws IOException {
        deletion.close();
        registries.close();
        client.close();
        registry.close();
        server.close();
    }

    private TagStep.DeleteTag step(TagCredentials.Given credentials) {
        ObjectNode artifact =
                server.fleet().find(SolarKinds.RENDER_ARTIFACT, "fleet", "web").orElseThrow();
        return new TagStep.DeleteTag(
                FleetObject.read(SolarKinds.RENDER_ARTIFACT, artifact), credentials, List.of(), List.of());
    }

    private FleetObject<?> registryObject() {
        return FleetObject.read(
                SolarKinds.REGISTRY,
                server.fleet().find(SolarKinds.REGISTRY, "shared", "main").orElseThrow());
    }
}
