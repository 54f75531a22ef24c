package io.fleetgate.webhook;

import static io.fleetgate.cluster.informer.WatchedFleet.await;
import static io.fleetgate.webhook.WatchedCluster.config;
import static io.fleetgate.webhook.WatchedCluster.ingress;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Changes that several configs, or both configs and admission rules, could validate. */
@Timeout(60)
class MultipleConfigsIT {
    private static final String INGRESSES = "networking.k8s.io/v1/ingresses";
    private static final String ROUTES = "networking.k8s.io/v1/routes";
    private static final String PROFILES = "solar.opendefense.cloud/v1alpha1/profiles";
    private static final String REFUSES = "{% for i in resources.watched.List() %}{{ fail('refused') }}{% endfor %}";
    private static final String TRUSTED = "fleetgate-system";
    private static final String PROFILE = """
            {"apiVersion":"solar.opendefense.cloud/v1alpha1","kind":"Profile",
             "metadata":{"namespace":"shop","name":"p"},"spec":{}}""";

    @TempDir
    private Path folder;

    @AutoClose
    private WatchedCluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = new WatchedCluster(folder);
    }

    @Test
    void aWatchedFleetObjectIsValidatedByRulesAndConfigs() throws Exception {
        cluster.server.install("/apis/solar.opendefense.cloud/v1alpha1", "profiles", "Profile", "true");
        cluster.configs.put(config("shop", "edge", PROFILES, REFUSES, ""));
        cluster.open();

        JsonNode ours = cluster.create(PROFILE);
        JsonNode elsewhere = cluster.create(PROFILE.replace("shop", "bank"));

        assertThat(ours.at("/status/message").asText()).contains("refused");
        assertThat(elsewhere.path("allowed").asBoolean()).isTrue();
        assertThat(elsewhere.path("warnings")).as("of the rules").isNotEmpty();
        assertThat(ours.path("warnings")).isEqualTo(elsewhere.path("warnings"));
    }

    @Test
    void anUndecidedConfigDoesNotBlockAFleetChange() throws Exception {
        cluster.configs.put(config("shop", "edge", PROFILES, REFUSES, ""));
        cluster.open();

        JsonNode answer = cluster.create(PROFILE);

        assertThat(answer.path("allowed").asBoolean()).as(answer.toString()).isTrue();
        assertThat(answer.path("warnings").toString()).contains("could not render configs with this change");
    }

    @Test
    void anUnsyncedCacheAffectsOnlyTheChangesItsConfigWatches() throws Exception {
        cluster.configs.put(config("bank", "edge", ROUTES, REFUSES, ""));
        cluster.configs.put(config(TRUSTED, "guard", ROUTES, REFUSES, ",\"labelSelector\":\"tier=edge\""));
        cluster.open();

        assertThat(cluster.review("CREATE", route("shop", ""), "null").statusCode())
                .isEqualTo(200);
        assertThat(cluster.review("UPDATE", route("shop", ""), route("shop", ""))
                        .statusCode())
                .isEqualTo(200);
        assertThat(cluster.review("CREATE", route("shop", "\"tier\":\"edge\""), "null")
                        .statusCode())
                .isEqualTo(503);
        assertThat(cluster.review("CREATE", route("bank", ""), "null").statusCode())
                .isEqualTo(503);
    }

    @Test
    void aTerminatingConfigStopsValidating() throws Exception {
        String config = config("shop", "edge", INGRESSES, REFUSES, "");
        cluster.configs.put(config);
        cluster.open();
        await(() -> !allows());

        cluster.configs.put(config.replace(
                "\"name\":\"edge\"",
                "\"name\":\"edge\",\"deletionTimestamp\":\"2026-11-01T00:00:00Z\",\"finalizers\":[\"x/y\"]"));

        await(this::allows);
    }

    @Test
    void aMalformedConfigIsSkippedAndTheOthersValidate() throws Exception {
        cluster.configs.put(config("bank", "deep", INGRESSES, "x", "")
                .replace(
                        "\"haproxyConfig\"",
                        "\"extraContext\":" + "[".repeat(600) + "]".repeat(600) + ",\"haproxyConfig\""));
        cluster.configs.put(config("shop", "edge", INGRESSES, REFUSES, ""));
        cluster.open();

        assertThat(allows()).isFalse();
        assertThat(cluster.webhook().get("/readyz").body())
                .contains("HAProxyTemplateConfig bank/deep validates nothing, because it cannot be read");
    }

    @Test
    void renderingUsesTheDecisionTimeoutAndNotTheImpactTimeout() throws Exception {
        cluster.ingresses.put(ingress("shop", "a", ""));
        cluster.configs.put(config("shop", "edge", INGRESSES, "# x", ""));
        cluster.open("impact-timeout=1ms", "decision-timeout=30s");
        String long10ms = "{% for i in seq(4000) %}{% for j in seq(20) %}{% endfor %}{% endfor %}" + REFUSES;

        JsonNode answer = cluster.update(
                config("shop", "edge", INGRESSES, "# x", ""), config("shop", "edge", INGRESSES, long10ms, ""));

        assertThat(answer.path("allowed").asBoolean(true)).as(answer.toString()).isFalse();
    }

    private boolean allows() {
        Callable<JsonNode> creation = () -> cluster.create(ingress("shop", "a", ""));
        try {
            return creation.call().path("allowed").asBoolean();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private static String route(String namespace, String labels) {
        return ingress(namespace, "r", labels).replace("Ingress", "Route");
    }
}
