package io.fleetgate.webhook;

import static io.fleetgate.cluster.informer.WatchedFleet.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Admission of watched objects while configs are created, changed and deleted. */
@Timeout(60)
class WatchedObjectIT {
    private static final String NO_TWO_OF_ONE_HOST = "{% for i in resources.ingresses.List() %}"
            + "{% for j in resources.ingresses.List() %}"
            + "{% if i.spec.host == j.spec.host and i.metadata.name != j.metadata.name %}"
            + "{{ fail('host ' + i.spec.host + ' is taken') }}{% endif %}{% endfor %}{% endfor %}";

    @TempDir
    private Path folder;

    @AutoClose
    private WatchedCluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = new WatchedCluster(folder);
        cluster.ingresses.put(ingress("shop", "first", "a.example"));
    }

    @Test
    void aChangeThatFailsATemplateIsDeniedWithOnlyItsMessage() throws Exception {
        cluster.configs.put(config("shop", "ingresses", NO_TWO_OF_ONE_HOST));
        cluster.open();

        JsonNode denied = cluster.create(ingress("shop", "second", "a.example"));
        JsonNode allowed = cluster.create(ingress("shop", "second", "b.example"));
        JsonNode unchanged =
                cluster.update(ingress("shop", "first", "a.example"), ingress("shop", "first", "a.example"));

        assertThat(denied.at("/status/message").asText()).isEqualTo("host a.example is taken");
        assertThat(allowed.path("allowed").asBoolean()).as(allowed.toString()).isTrue();
        assertThat(unchanged.path("allowed").asBoolean()).isTrue();
        assertThat(cluster.server.methods()).containsExactly("GET");
    }

    @Test
    void outOfScopeAndUnwatchedObjectsAreAllowed() throws Exception {
        cluster.configs.put(config("shop", "ingresses", NO_TWO_OF_ONE_HOST));
        cluster.open();

        JsonNode elsewhere = cluster.create(ingress("bank", "second", "a.example"));
        JsonNode other = cluster.create(ingress("shop", "second", "a.example").replace("Ingress", "Service"));

        assertThat(elsewhere.path("allowed").asBoolean()).isTrue();
        assertThat(other.path("allowed").asBoolean()).as(other.toString()).isTrue();
    }

    @Test
    void configChangesTakeEffectWithoutARestart() throws Exception {
        cluster.open();
        assertThat(allows(ingress("shop", "second", "a.example"))).isTrue();

        cluster.configs.put(config("shop", "ingresses", NO_TWO_OF_ONE_HOST));
        await(() -> !allows(ingress("shop", "second", "a.example")));
        cluster.configs.put(config("shop", "ingresses", "# {{ 1 }}"));
        await(() -> allows(ingress("shop", "second", "a.example")));
        cluster.configs.delete("shop/edge");
        await(() -> cluster.isReady() && allows(ingress("shop", "second", "a.example")));
    }

    @Test
    void anUnservedResourceAffectsOnlyRequestsThatNeedIt() throws Exception {
        cluster.configs.put(config("shop", "ingresses", NO_TWO_OF_ONE_HOST));
        cluster.configs.put(
                config("bank", "routes", "# {{ resources.routes.List() }}").replace("\"edge\"", "\"routes\""));
        cluster.open();

        HttpResponse<String> routes =
                cluster.review("CREATE", ingress("bank", "r", "a.example").replace("Ingress", "Route"), "null");
        JsonNode denied = cluster.create(ingress("shop", "second", "a.example"));
        HttpResponse<String> ready = cluster.webhook().get("/readyz");

        assertThat(routes.statusCode()).isEqualTo(503);
        assertThat(routes.body()).contains("StoreReadFailed").contains("does not serve routes.networking.k8s.io/v1");
        assertThat(denied.path("allowed").asBoolean()).isFalse();
        assertThat(ready.statusCode()).isEqualTo(200);
        assertThat(ready.body()).contains("watched resource routes.networking.k8s.io/v1 in namespace bank");
    }

    @Test
    void aStoredTenantConfigThatWatchesSecretsIsIgnored() throws Exception {
        cluster.server.install("/api/v1", "secrets", "Secret", "true");
        cluster.configs.put(config("shop", "secrets", "{{ fail('no') }}").replace("networking.k8s.io/v1", "v1"));
        cluster.open();

        assertThat(cluster.server.requests("/secrets")).isEmpty();
        assertThat(cluster.webhook().get("/readyz").body())
                .contains("HAProxyTemplateConfig shop/edge validates nothing");
    }

    @Test
    void aConfigThatFailsOnTheCurrentObjectsIsDenied() throws Exception {
        cluster.configs.put(config("shop", "ingresses", "# {{ 1 }}"));
        cluster.ingresses.put(ingress("shop", "second", "a.example"));
        cluster.open();

        JsonNode denied = cluster.update(
                config("shop", "ingresses", "# {{ 1 }}"), config("shop", "ingresses", NO_TWO_OF_ONE_HOST));

        assertThat(denied.at("/status/message").asText()).isEqualTo("host a.example is taken");
    }

    private boolean allows(String ingress) {
        try {
            return cluster.create(ingress).path("allowed").asBoolean();
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static String ingress(String namespace, String name, String host) {
        return """
                {"apiVersion":"networking.k8s.io/v1","kind":"Ingress","metadata":{"namespace":"%s","name":"%s"},
                 "spec":{"host":"%s"}}""".formatted(namespace, name, host);
    }

    private static String config(String namespace, String resources, String template) {
        return """
                {"apiVersion":"haproxy-haptic.org/v1alpha1","kind":"HAProxyTemplateConfig",
                 "metadata":{"namespace":"%s","name":"edge"},"spec":{
                  "watchedResources":{"%s":{"apiVersion":"networking.k8s.io/v1","resources":"%s",
                   "indexBy":["metadata.name"],"enableValidationWebhook":true}},
                  "haproxyConfig":{"template":"%s"}}}""".formatted(namespace, resources, resources, template);
    }
}
