package io.fleetgate.e2e.reconcile;

import static io.fleetgate.e2e.reconcile.Documents.componentVersion;
import static io.fleetgate.e2e.reconcile.Documents.profile;
import static io.fleetgate.e2e.reconcile.Documents.registry;
import static io.fleetgate.e2e.reconcile.Documents.release;
import static io.fleetgate.e2e.reconcile.Documents.target;
import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.e2e.installation.Installation;
import io.fleetgate.e2e.installation.InstallationExtension;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The leader of two replicas fails in the middle of a thousand writes. */
@ExtendWith(InstallationExtension.class)
class TakeoverE2E {
    private static final int PROFILES = 10;
    private static final int TARGETS = 100;

    private final Installation installation;
    private Replicas replicas;
    private Fleet fleet;

    TakeoverE2E(Installation installation) {
        this.installation = installation;
    }

    @BeforeEach
    void twoReplicasAndAHundredTargets() throws IOException, InterruptedException {
        replicas = new Replicas(installation);
        fleet = replicas.fleet();
        replicas.start();
        fleet.store(registry("charts"), componentVersion("web"), release("web"));
        for (var i = 0; i < TARGETS; i++) {
            fleet.store(target("t" + i, "prod"));
        }
        replicas.awaitReconciled();
    }

    @AfterEach
    void end() throws IOException, InterruptedException {
        replicas.close();
    }

    @Test
    void failoverAfterAKillConvergesAndAGracefulStopHandsOverAtOnce() throws Exception {
        storeProfiles();
        replicas.await(() -> fleet.names("releasebinding").size() > PROFILES * TARGETS / 4);
        replicas.killLeader();
        replicas.awaitReconciled();

        assertThat(replicas.pauses()).hasSize(1);
        var failover = replicas.handovers().getFirst();
        assertThat(failover.gap()).isBetween(Replicas.LEASE_DURATION, Replicas.LEASE_DURATION.multipliedBy(3));
        assertThat(failover.leaseReads()).isBetween(1L, 2 * Replicas.READS_UNTIL_EXPIRY);
        everythingIsBoundOnceAndAccepted();

        replicas.startOneMore();
        replicas.stopLeader();
        fleet.delete("profile/p0");
        replicas.awaitReconciled();

        assertThat(replicas.handovers()).hasSize(2);
        assertThat(replicas.handovers().getLast().gap()).isLessThan(Replicas.LEASE_DURATION);
        assertThat(replicas.handovers().getLast().leaseReads())
                .as("a released Lease need not expire")
                .isLessThan(Replicas.READS_UNTIL_EXPIRY / 4);
        assertThat(fleet.names("releasebinding")).hasSize((PROFILES - 1) * TARGETS);
    }

    @Test
    void aLeaderFrozenBeyondItsLeaseWritesNothingAfterAFailover() throws Exception {
        storeProfiles();
        replicas.await(() -> fleet.names("releasebinding").size() > PROFILES * TARGETS / 4);
        replicas.freezeLeader();
        replicas.await(() -> fleet.names("releasebinding").size() > PROFILES * TARGETS / 2);
        replicas.thaw();
        replicas.awaitReconciled();

        assertThat(replicas.pauses()).hasSize(1);
        everythingIsBoundOnceAndAccepted();
    }

    private void storeProfiles() throws IOException {
        for (var i = 0; i < PROFILES; i++) {
            fleet.store(profile("p" + i, "web", "{matchLabels: {env: prod}}"));
        }
    }

    private void everythingIsBoundOnceAndAccepted() {
        var bindings = fleet.stored("releasebinding");
        Set<String> pairs = new HashSet<>();
        for (var binding : bindings) {
            pairs.add(binding.at("/metadata/ownerReferences/0/uid").asText() + " "
                    + binding.at("/spec/targetRef/name").asText());
            assertThat(binding.at("/metadata/finalizers")).hasSize(1);
            assertThat(binding.at("/status/conditions").findValuesAsText("type"))
                    .containsExactly("Ready", "Accepted");
        }
        Set<String> expected = new HashSet<>();
        for (var profile : fleet.stored("profile")) {
            assertThat(profile.at("/status/matchedTargets").asInt()).isEqualTo(TARGETS);
            for (var i = 0; i < TARGETS; i++) {
                expected.add(profile.at("/metadata/uid").asText() + " t" + i);
            }
        }
        assertThat(bindings).hasSize(PROFILES * TARGETS);
        assertThat(pairs).isEqualTo(expected);
    }
}
