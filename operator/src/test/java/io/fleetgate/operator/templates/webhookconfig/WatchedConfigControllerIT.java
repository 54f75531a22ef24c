package io.fleetgate.operator.templates.webhookconfig;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fleetgate.api.haptic.HapticKinds;
import io.fleetgate.cluster.ClusterClient;
import io.fleetgate.cluster.read.ApiServer;
import io.fleetgate.cluster.watch.ReadTimeouts;
import io.fleetgate.operator.access.OperatorAccess;
import io.fleetgate.operator.apiserver.InMemoryApiServer;
import io.fleetgate.operator.runtime.gateway.Fence;
import io.fleetgate.operator.runtime.gateway.WriteGateway;
import io.fleetgate.operator.runtime.gateway.WriteLimits;
import io.fleetgate.operator.templates.coordinator.ConfigStore;
import io.fleetgate.templates.scope.ScopePolicy;
import io.fleetgate.templates.webhookconfig.WebhookConfigDocument;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The ValidatingWebhookConfiguration for watched resources follows the configs that enable validation. */
class WatchedConfigControllerIT {
    private static final long LONG_NANOS = Duration.ofSeconds(20).toNanos();
    private static final String INSTALLED = webhookConfig(WebhookConfigDocument.INSTALLED);

    @AutoClose
    private final InMemoryApiServer server = InMemoryApiServer.start();

    @AutoClose
    private final KubernetesClient writing = ClusterClient.create(server.clientConfig());

    private final WriteGateway gateway = new WriteGateway(
            writing,
            new AlwaysOpen(),
            OperatorAccess::isDeclaredWrite,
            new WriteLimits(1, 100),
            new SimpleMeterRegistry());

    @AutoClose
    private final ConfigStore configs =
            new ConfigStore(ClusterClient.create(server.clientConfig()), ReadTimeouts.within(Duration.ofMinutes(1)));

    @AutoClose
    private final WatchedConfigController controller = WatchedConfigController.start(
            configs,
            new ApiServer(writing),
            new WatchedConfigController.Settings(new ScopePolicy(Set.of(), Map.of(), true), "fleetgate-system"),
            gateway);

    WatchedConfigControllerIT() throws IOException {}

    @Test
    void webhookConfigIsCreatedUpdatedAndDeletedWithTheConfigs() throws Exception {
        server.fleet().load(INSTALLED);
        controller.onStarted();

        server.fleet().create(config("shop"));
        await(() -> registered().isPresent());
        assertThat(registered().orElseThrow().at("/webhooks/0/clientConfig/url").asText())
                .isEqualTo("https://fleetgate");
        server.fleet().create(config("bank"));
        await(() -> registered().orElseThrow().toString().contains("\"values\":[\"bank\",\"shop\"]"));
        server.fleet().delete(HapticKinds.TEMPLATE_CONFIG, "shop", "edge");
        server.fleet().delete(HapticKinds.TEMPLATE_CONFIG, "bank", "edge");
        await(() -> registered().isEmpty());

        assertThat(controller.notices()).isEmpty();
    }

    @Test
    void foreignWebhookConfigIsNotOverwritten() throws Exception {
        server.fleet()
                .load(INSTALLED)
                .load(webhookConfig(WebhookConfigDocument.NAME))
                .load(config("shop"));

        controller.onStarted();

        await(() -> controller.notices().toString().contains("is not owned by Fleetgate"));
        assertThat(registered().orElseThrow().at("/metadata/labels").isMissingNode())
                .isTrue();
    }

    @Test
    void forbiddenEntryIsReported() throws Exception {
        server.fleet()
                .load(INSTALLED)
                .load(config("shop").replace("networking.k8s.io/v1", "v1").replace("ingresses", "secrets"));

        controller.onStarted();

        await(() -> controller.notices().toString().contains("secrets/v1 cannot be watched from namespace shop"));
        assertThat(registered()).isEmpty();
    }

    @Test
    void malformedConfigIsReportedAndBlocksNoOther() throws Exception {
        server.fleet()
                .load(INSTALLED)
                .load(config("shop"))
                .load(config("aaa").replace("{template: x}", "{template: " + "[".repeat(600) + "]".repeat(600) + "}"));

        controller.onStarted();

        await(() -> controller.notices().toString().contains("HAProxyTemplateConfig aaa/edge validates nothing"));
        assertThat(controller.notices()).hasSize(1);
        await(() ->
                registered().filter(now -> now.toString().contains("\"shop\"")).isPresent());
    }

    @Test
    void addedMatchConditionIsRemoved() throws Exception {
        server.fleet().load(INSTALLED).load(config("shop"));
        controller.onStarted();
        await(() -> registered().isPresent());
        ObjectNode narrowed = registered().orElseThrow().deepCopy();
        ((ObjectNode) narrowed.at("/webhooks/0"))
                .putArray("matchConditions")
                .addObject()
                .put("name", "never")
                .put("expression", "false");
        server.fleet().delete(WebhookConfigDocument.KIND, "", WebhookConfigDocument.NAME);
        server.fleet().load(narrowed.toString());

        server.fleet().create(config("bank"));

        await(() -> registered()
                .filter(now -> now.toString().contains("\"bank\"")
                        && now.at("/webhooks/0/matchConditions").isEmpty())
                .isPresent());
    }

    @Test
    void reelectedReplicaAppliesTheCurrentConfigs() throws Exception {
        server.fleet().load(INSTALLED).load(config("shop"));
        controller.onStarted();
        await(() -> registered().isPresent());
        controller.onStopped();

        server.fleet().delete(WebhookConfigDocument.KIND, "", WebhookConfigDocument.NAME);
        server.fleet().create(config("bank"));
        controller.onStarted();

        await(() ->
                registered().filter(now -> now.toString().contains("\"bank\"")).isPresent());
    }

    private Optional<ObjectNode> registered() {
        return server.fleet().find(WebhookConfigDocument.KIND, "", WebhookConfigDocument.NAME);
    }

    private static String webhookConfig(String name) {
        return """
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingWebhookConfiguration
                metadata: {namespace: "", name: %s}
                webhooks: [{name: validate.fleetgate.io, clientConfig: {url: "https://fleetgate"}}]
                """.formatted(name);
    }

    private static String config(String namespace) {
        return """
                apiVersion: haproxy-haptic.org/v1alpha1
                kind: HAProxyTemplateConfig
                metadata: {namespace: %s, name: edge}
                spec:
                  haproxyConfig: {template: x}
                  watchedResources:
                    watched:
                      apiVersion: networking.k8s.io/v1
                      resources: ingresses
                      indexBy: [metadata.name]
                      enableValidationWebhook: true
                """.formatted(namespace);
    }

    private static void await(BooleanSupplier condition) {
        long end = System.nanoTime() + LONG_NANOS;
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).isLessThan(end);
            LockSupport.parkNanos(1_000_000);
        }
    }

    private static final class AlwaysOpen implements Fence {
        @Override
        public Duration left() {
            return Duration.ofDays(1);
        }
    }
}
