package io.fleetgate.cluster.resource;

import static io.fleetgate.cluster.informer.WatchedFleet.await;
import static io.fleetgate.cluster.resource.FollowedResources.CORE;
import static io.fleetgate.cluster.resource.FollowedResources.ingress;
import static io.fleetgate.cluster.resource.FollowedResources.ingresses;
import static io.fleetgate.cluster.resource.FollowedResources.watches;
import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.cluster.watch.ScriptedKind;
import io.fleetgate.templates.watched.watch.Watches;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A watched resource that cannot be read is reported as unsynced, never as empty. */
@Timeout(60)
@Execution(ExecutionMode.CONCURRENT)
class ResourceFaultsIT {
    private static final Watches ALL = ingresses("ingresses", "");
    private static final Watches ROUTES = watches("""
            "routes": {"apiVersion": "example.com/v1", "resources": "routes", "indexBy": ["metadata.name"]}
            """);
    private static final String EXAMPLE = "/apis/example.com/v1";

    private FollowedResources resources;

    @AfterEach
    void stop() {
        resources.close();
    }

    @Test
    void aCrdThatIsInstalledLaterIsFoundAndUntilThenTheStoreIsUnknown() throws Exception {
        resources = new FollowedResources();
        resources.ingresses();
        resources.follow(ROUTES, ALL);
        await(() -> resources.cause(ROUTES).contains("HTTP 404") && resources.isKnown(ALL));
        assertThat(resources.informers.notices())
                .singleElement()
                .asString()
                .startsWith("watched resource routes.example.com/v1: ")
                .contains("check that the CRDs are installed");
        assertThat(resources.informers.isStarting()).isFalse();

        resources.server.install(EXAMPLE, "routes", "Route", "true").put(ingress("shop", "r", "web"));

        await(() -> resources.names(ROUTES).equals(List.of("shop/r")));
        assertThat(resources.informers.notices()).isEmpty();
    }

    @Test
    void aVersionThatIsServedWithoutTheResourceSaysWhichIsMissing() throws Exception {
        resources = new FollowedResources();
        resources.server.install(EXAMPLE, "gateways", "Gateway", "true");

        resources.follow(ROUTES);

        await(() -> resources.cause(ROUTES).contains("does not serve routes.example.com/v1"));
    }

    @Test
    void aRemovedCrdUnsyncsTheStoreAndAReinstalledOneIsRelisted() throws Exception {
        resources = new FollowedResources();
        resources.server.install(EXAMPLE, "routes", "Route", "true").put(ingress("shop", "old", "web"));
        resources.follow(ROUTES);
        await(() -> resources.isKnown(ROUTES));

        resources.server.uninstall(EXAMPLE, "routes");
        await(() -> !resources.cause(ROUTES).isEmpty());

        resources.server.install(EXAMPLE, "routes", "Route", "true").put(ingress("shop", "new", "web"));
        await(() -> resources.names(ROUTES).equals(List.of("shop/new")));
    }

    @Test
    void aForbiddenResourceIsUnsyncedUntilAccessIsGranted() throws Exception {
        resources = new FollowedResources();
        resources.ingresses().put(ingress("shop", "a", "web"));
        resources.server.refuse("/ingresses", 403);
        resources.follow(ALL);
        await(() -> resources.cause(ALL).contains("HTTP 403; access denied, check the RBAC roles of this process"));

        resources.server.refuseNothing();

        await(() -> resources.names(ALL).equals(List.of("shop/a")));
    }

    @Test
    void anUnavailableGroupDoesNotAffectOthers() throws Exception {
        resources = new FollowedResources();
        resources.ingresses();
        resources.server.install(EXAMPLE, "routes", "Route", "true");
        resources.server.refuse(EXAMPLE, 503);

        resources.follow(ALL, ROUTES);

        await(() -> resources.isKnown(ALL) && resources.cause(ROUTES).contains("HTTP 503"));
    }

    @Test
    void aNamespacedConfigCannotWatchClusterScopedResources() throws Exception {
        resources = new FollowedResources();
        resources.server.install(EXAMPLE, "routes", "Route", "false");
        Watches limited = ROUTES.within(Set.of("shop"));

        resources.follow(limited);

        await(() -> resources.cause(limited).contains("Route is cluster-scoped"));
    }

    @Test
    void aNamespaceSelectorNeedsSyncedNamespaces() throws Exception {
        resources = new FollowedResources();
        resources.ingresses();
        resources.server.install(CORE, "namespaces", "Namespace", "false");
        resources.server.refuse("/namespaces", 403);
        Watches team = ingresses("team", ", \"namespaceSelector\": \"team=web\"");

        resources.follow(ALL, team);

        await(() -> resources.isKnown(ALL) && resources.cause(team).contains("HTTP 403"));
        assertThat(resources.informers.notices()).singleElement().asString().contains("namespaces/v1");
    }

    @Test
    void anExpiredVersionCausesARelistThatSeesDeletions() throws Exception {
        resources = new FollowedResources();
        ScriptedKind ingresses = resources.ingresses();
        ingresses.put(ingress("shop", "a", "web"));
        ingresses.put(ingress("shop", "gone", "web"));
        resources.follow(ALL);
        await(() -> resources.isKnown(ALL));

        ingresses.delete("shop/gone");
        ingresses.expire();

        await(() -> resources.names(ALL).equals(List.of("shop/a")));
    }

    @Test
    void aFrozenServerMakesTheStoreUnknownUntilItAnswersAgain() throws Exception {
        resources = new FollowedResources(Duration.ofSeconds(2), FollowedResources.ROOMY);
        ScriptedKind ingresses = resources.ingresses();
        ingresses.put(ingress("shop", "gone", "web"));
        resources.follow(ALL);
        await(() -> resources.isKnown(ALL));

        resources.server.freeze();
        await(() -> resources.cause(ALL).startsWith("cache is stale: not synced for more than 2 s"));
        ingresses.delete("shop/gone");
        resources.server.thaw();

        await(() -> resources.isKnown(ALL) && resources.names(ALL).isEmpty());
    }

    @Test
    void aTooDeeplyNestedObjectUnsyncsItsStoreUntilFixed() throws Exception {
        resources = new FollowedResources();
        ScriptedKind ingresses = resources.ingresses();
        ingresses.put("{\"metadata\":{\"namespace\":\"shop\",\"name\":\"deep\"},\"spec\":" + "[".repeat(600)
                + "]".repeat(600) + "}");
        resources.follow(ALL);
        await(() -> resources.cause(ALL).startsWith("shop/deep is nested deeper than 500 levels"));

        ingresses.put(ingress("shop", "deep", "web"));

        await(() -> resources.names(ALL).equals(List.of("shop/deep")));
    }
}
