package io.fleetgate.cluster.resource;

import static io.fleetgate.cluster.resource.FollowedResources.CORE;
import static io.fleetgate.cluster.resource.FollowedResources.NETWORKING;
import static io.fleetgate.cluster.resource.FollowedResources.ingress;
import static io.fleetgate.cluster.resource.FollowedResources.ingresses;
import static io.fleetgate.cluster.resource.FollowedResources.namespace;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.templates.watched.ResourceReader;
import io.fleetgate.templates.watched.ResourceStore;
import io.fleetgate.templates.watched.WatchedResources;
import io.fleetgate.templates.watched.watch.Watch;
import io.fleetgate.templates.watched.watch.Watches;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ListedResourcesIT {
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final String FIRST_PAGE = "?limit=500";
    private static final ObjectKey CONFIG = new ObjectKey("platform", "edge");
    private static final Watches ALL = ingresses("all", "");

    @AutoClose("destroy")
    private static final KubernetesMockServer SERVER = new KubernetesMockServer(false);

    @AutoClose
    private ResourceInformers informers;

    @BeforeAll
    static void startServer() {
        SERVER.init(InetAddress.ofLiteral("127.0.0.1"), 0);
    }

    @BeforeEach
    void start() {
        SERVER.reset();
        informers = FollowedResources.informers(SERVER.url("/"), LONG, new WatchLimits(8, 8, 8, 600_000, 0, 0));
    }

    @Test
    void listsOnlyTheConfigsNamespacesAndStartsNoWatch() {
        serveIngresses("/namespaces/shop/ingresses", ingress("shop", "a", "web"), ingress("bank", "b", "web"));

        assertThat(names(read(ALL.within(Set.of("shop")), LONG))).containsExactly("shop/a");
        assertThat(SERVER.getRequestCount()).as("discovery and one list").isEqualTo(2);
        assertThat(informers.current().keys()).isEmpty();
    }

    @Test
    void doesNotListACachedResourceAgain() {
        serveIngresses("/ingresses");

        try (ResourceReader reader = informers.reader(LONG)) {
            WatchedResources known = reader.read(WatchedResources.NONE, CONFIG, ALL);

            assertThat(reader.read(known, CONFIG, ALL)).isSameAs(known);
        }
        assertThat(SERVER.getRequestCount()).as("discovery and one list").isEqualTo(2);
    }

    @Test
    void listsNamespacesForANamespaceSelector() {
        discover(CORE, "namespaces", "Namespace", false);
        serve(CORE + "/namespaces", namespace("shop", "red"), namespace("bank", "blue"));
        serveIngresses("/ingresses", ingress("shop", "a", "web"), ingress("bank", "b", "web"));

        assertThat(names(read(ingresses("red", ", \"namespaceSelector\": \"team=red\""), LONG)))
                .containsExactly("shop/a");
    }

    @Test
    void aForbiddenListNamesTheHelmValue() {
        discover(NETWORKING, "ingresses", "Ingress", true);
        SERVER.expect()
                .withPath(NETWORKING + "/ingresses" + FIRST_PAGE)
                .andReturn(403, "{}")
                .always();

        assertUnknown(read(ALL, LONG), "may not list ingresses cluster-wide; add the resource to templates.watch");
    }

    @Test
    void aResourceThatIsNotServedIsNotEmpty() {
        assertUnknown(read(ALL, LONG), "check that the CRDs are installed");
    }

    @Test
    void aListThatHangsEndsAtTheDeadline() {
        discover(NETWORKING, "ingresses", "Ingress", true);
        SERVER.expect()
                .delay(1, TimeUnit.HOURS)
                .withPath(NETWORKING + "/ingresses" + FIRST_PAGE)
                .andReturn(504, "{}")
                .always();

        assertUnknown(read(ALL, Duration.ofMillis(200)), "did not finish in time");
    }

    @Test
    void requestsShareOneMemoryBudgetAndGiveItBack() {
        serveIngresses(
                "/ingresses", ingress("shop", "a", "web").replace("\"web\"}}\n", "\"" + "x".repeat(200_000) + "\"}}"));

        try (ResourceReader first = informers.reader(LONG)) {
            assertThat(names(first.read(WatchedResources.NONE, CONFIG, ALL)
                            .of(ALL.entries().getFirst())))
                    .containsExactly("shop/a");
            assertUnknown(read(ALL, LONG), "memory budget for previews");
        }
        assertThat(names(read(ALL, LONG))).containsExactly("shop/a");
    }

    private static void serveIngresses(String path, String... items) {
        discover(NETWORKING, "ingresses", "Ingress", true);
        serve(NETWORKING + path, items);
    }

    private static void discover(String path, String plural, String kind, boolean isNamespaced) {
        var resource = Map.of("name", plural, "kind", kind, "namespaced", isNamespaced);
        SERVER.expect()
                .withPath(path)
                .andReturn(200, Map.of("kind", "APIResourceList", "resources", List.of(resource)))
                .always();
    }

    private static void serve(String path, String... items) {
        String list = "{\"metadata\":{\"resourceVersion\":\"1\"},\"items\":[" + String.join(",", items) + "]}";
        SERVER.expect().withPath(path + FIRST_PAGE).andReturn(200, list).always();
    }

    private ResourceStore read(Watches watches, Duration timeout) {
        try (ResourceReader reader = informers.reader(timeout)) {
            return reader.read(WatchedResources.NONE, CONFIG, watches)
                    .of(watches.entries().getFirst());
        }
    }

    private static List<String> names(ResourceStore store) {
        return store.list().stream().map(each -> Watch.key(each).toString()).toList();
    }

    private static void assertUnknown(ResourceStore store, String cause) {
        assertThatThrownBy(store::list).isInstanceOf(UndecidableException.class).hasMessageContaining(cause);
    }
}
