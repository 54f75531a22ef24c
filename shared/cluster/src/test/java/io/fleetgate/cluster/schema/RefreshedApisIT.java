package io.fleetgate.cluster.schema;

import static io.fleetgate.cluster.informer.WatchedFleet.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.fleetgate.cluster.ClusterClient;
import io.fleetgate.core.kinds.KindScope;
import io.fleetgate.templates.schema.PublishedApis;
import java.net.InetAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Schemas are polled in the background, and only changed documents are refetched. */
class RefreshedApisIT {
    private static final String INDEX = "/openapi/v3";
    private static final String GADGETS = INDEX + "/apis/example.com/v1?hash=";
    private static final String APPS = INDEX + "/apis/apps/v1?hash=one";
    private static final String DEPLOYMENTS = document("apps", "Deployment", "namespaces/{namespace}/deployments");

    private final CompletableFuture<Void> secondPoll = new CompletableFuture<>();

    @AutoClose("destroy")
    private final KubernetesMockServer server = new KubernetesMockServer(false);

    @AutoClose
    private RefreshedApis apis;

    @BeforeEach
    void start() {
        server.init(InetAddress.ofLiteral("127.0.0.1"), 0);
        once(GADGETS + "one", 200, document("example.com", "Gadget", "namespaces/{namespace}/gadgets"));
    }

    @Test
    void schemasAreAvailableAfterTheFirstPoll() {
        server.expect().withPath(INDEX).andReturn(200, index("one")).always();
        once(APPS, 200, DEPLOYMENTS);

        startPolling();

        assertThat(scope("example.com/v1", "Gadget")).isEqualTo(KindScope.NAMESPACED);
        assertThat(apis.notices()).isEmpty();
    }

    @Test
    void onlyADocumentThatHasChangedIsReadAgain() {
        once(INDEX, 200, index("one"));
        fromSecondPoll(INDEX, 200, index("two"));
        once(APPS, 200, DEPLOYMENTS);
        once(GADGETS + "two", 200, document("example.com", "Gadget", "gadgets"));
        startPolling();
        PublishedApis before = apis.current();

        secondPoll.complete(null);
        await(() -> scope("example.com/v1", "Gadget") == KindScope.CLUSTER);

        assertThat(apis.current()).isNotSameAs(before);
        assertThat(scope("apps/v1", "Deployment")).as("a refetch gets 404").isEqualTo(KindScope.NAMESPACED);
    }

    @Test
    void aDocumentThatCannotBeReadHidesNoOther() {
        server.expect().withPath(INDEX).andReturn(200, index("one")).always();
        once(APPS, 503, "{}");
        fromSecondPoll(APPS, 200, DEPLOYMENTS);

        startPolling();

        assertThat(scope("example.com/v1", "Gadget")).isEqualTo(KindScope.NAMESPACED);
        assertThat(scope("apps/v1", "Odd")).as("in the unreadable document").isEqualTo(KindScope.UNKNOWN);
        assertThat(apis.notices()).singleElement().asString().contains("apps/v1", "503");

        secondPoll.complete(null);
        await(() -> apis.notices().isEmpty());

        assertThat(scope("apps/v1", "Odd")).isEqualTo(KindScope.NOT_SERVED);
    }

    @Test
    void withoutAnIndexKindsAreUnknownAndNotMissing() {
        startPolling();

        assertThat(scope("apps/v1", "Odd")).isEqualTo(KindScope.UNKNOWN);
        assertThat(apis.notices())
                .singleElement()
                .asString()
                .contains("does not publish OpenAPI v3 schemas", "not validated");
    }

    @Test
    void schemasAreKeptWhileTheIndexIsUnavailable() {
        once(INDEX, 200, index("one"));
        fromSecondPoll(INDEX, 500, "{}");
        once(APPS, 200, DEPLOYMENTS);
        startPolling();

        secondPoll.complete(null);
        await(() -> !apis.notices().isEmpty());

        assertThat(scope("example.com/v1", "Gadget")).isEqualTo(KindScope.NAMESPACED);
    }

    private void startPolling() {
        Config config =
                new ConfigBuilder(Config.empty()).withMasterUrl(server.url("/")).build();
        apis = RefreshedApis.start(ClusterClient.create(config), Duration.ofMillis(10));
        await(() -> !apis.isStarting());
    }

    private KindScope scope(String apiVersion, String kind) {
        return apis.current().of(apiVersion, kind);
    }

    private void once(String path, int status, String body) {
        server.expect().withPath(path).andReturn(status, body).once();
    }

    /** Holds the response until the test has inspected the first poll. */
    private void fromSecondPoll(String path, int status, String body) {
        server.expect()
                .withPath(path)
                .andReply(status, _ -> secondPoll.thenApply(_ -> body).join())
                .always();
    }

    private static String index(String gadgetsHash) {
        return """
                {"paths": {"version": {"serverRelativeURL": "/openapi/v3/version?hash=x"},
                 "apis/example.com": {"serverRelativeURL": "/openapi/v3/apis/example.com?hash=x"},
                 "apis/example.com/v1": {"serverRelativeURL": "%s"},
                 "apis/apps/v1": {"serverRelativeURL": "%s"}}}
                """.formatted(GADGETS + gadgetsHash, APPS);
    }

    private static String document(String group, String kind, String path) {
        String name = "{\"group\": \"%s\", \"version\": \"v1\", \"kind\": \"%s\"}".formatted(group, kind);
        return """
                {"openapi": "3.0.0",
                 "paths": {"/apis/%s/v1/%s": {"post": {"x-kubernetes-group-version-kind": %s}}},
                 "components": {"schemas": {"%s": {"type": "object", "x-kubernetes-group-version-kind": [%s]}}}}
                """.formatted(group, path, name, kind, name);
    }
}
