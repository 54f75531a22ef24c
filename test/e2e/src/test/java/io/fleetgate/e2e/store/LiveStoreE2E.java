package io.fleetgate.e2e.store;

import static io.fleetgate.e2e.installation.FleetgateProcess.NAMESPACE;
import static io.fleetgate.e2e.installation.FleetgateProcess.WEBHOOK;
import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.cluster.ClusterClient;
import io.fleetgate.cluster.informer.FleetStore;
import io.fleetgate.e2e.controlplane.ControlPlane;
import io.fleetgate.e2e.installation.Installation;
import io.fleetgate.e2e.installation.InstallationExtension;
import io.fleetgate.e2e.process.Poll;
import io.fleetgate.rollout.desired.FleetIndexes;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(InstallationExtension.class)
class LiveStoreE2E {
    private static final Duration STALE_AFTER = Duration.ofSeconds(10);

    private final Installation installation;
    private final ControlPlane controlPlane;

    LiveStoreE2E(Installation installation) {
        this.installation = installation;
        this.controlPlane = installation.controlPlane();
    }

    @Test
    void storeMatchesAFreshListAfterAnApiServerRestartDuringChanges() throws Exception {
        var namespace = installation.newUnregisteredNamespace("store");
        try (var store = completeStore();
                var changes = ChangeStream.startedIn(namespace)) {
            changes.awaitStored(5);
            controlPlane.restartApiServer();
            changes.awaitStored(5);
            var rounds = changes.end();
            assertThat(rounds).isGreaterThanOrEqualTo(10);
            assertThat(FreshList.of(controlPlane).keySet())
                    .filteredOn(object -> object.contains(namespace.name()))
                    .hasSizeGreaterThan(5);
            awaitFreshList(store);
        }
    }

    @Test
    void webhookIsUnreadyWhileTheApiServerIsFrozenAndThenRecovers() throws Exception {
        var namespace = installation.newUnregisteredNamespace("frozen");
        namespace.store(target("before"));
        try (var webhook =
                        installation.startWebhook("webhook-frozen", "--stale-after=" + STALE_AFTER.toSeconds() + "s");
                var store = completeStore()) {
            assertThat(webhook.get("/readyz").statusCode()).isEqualTo(200);

            controlPlane.freezeApiServer();
            try {
                webhook.await(() -> webhook.get("/readyz").statusCode() == 503);
                Poll.untilAsserted(() -> assertThat(webhook.get("/readyz").body())
                        .contains("Target: cache is stale: not synced for more than 10 s"));
                assertThat(store.snapshot().size()).isPositive();
            } finally {
                controlPlane.thawApiServer();
            }
            namespace.store(target("after"));

            webhook.await(() -> webhook.get("/readyz").statusCode() == 200
                    && webhook.get("/v1/explain/targets/" + namespace.name() + "/after")
                                    .statusCode()
                            == 200);
            awaitFreshList(store);
        }
    }

    private void awaitFreshList(FleetStore store) throws Exception {
        Poll.untilAsserted(() -> {
            assertThat(store.missing()).isEmpty();
            assertThat(FreshList.of(store.snapshot())).isEqualTo(FreshList.of(controlPlane));
        });
    }

    private static String target(String name) {
        return """
                apiVersion: solar.opendefense.cloud/v1alpha1
                kind: Target
                metadata: {name: %s}
                spec: {renderRegistryRef: {name: deploy}}
                """.formatted(name);
    }

    /** The store as the webhook starts it, with the webhook's own permissions. */
    private FleetStore completeStore() throws Exception {
        var kubeconfig = controlPlane.serviceAccountKubeconfig(NAMESPACE, WEBHOOK);
        var store = FleetStore.start(
                ClusterClient.create(Optional.of(kubeconfig)), SolarKinds.ALL, FleetIndexes.ALL, STALE_AFTER);
        store.awaitComplete();
        return store;
    }
}
