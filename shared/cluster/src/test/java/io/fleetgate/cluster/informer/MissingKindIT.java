package io.fleetgate.cluster.informer;

import static io.fleetgate.cluster.informer.WatchedFleet.await;
import static io.fleetgate.cluster.informer.WatchedFleet.target;
import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.cluster.watch.ScriptedKind;
import io.fleetgate.core.store.Completeness;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** CRDs that are installed or removed while the store runs. */
@Timeout(60)
@Execution(ExecutionMode.CONCURRENT)
class MissingKindIT {
    private static final Duration LONG = Duration.ofMinutes(1);

    private WatchedFleet fleet;

    @BeforeEach
    void start() throws Exception {
        fleet = new WatchedFleet();
    }

    @AfterEach
    void stop() {
        fleet.close();
    }

    @Test
    void kindsAreUnsyncedUntilTheirCrdsAreInstalled() throws Exception {
        FleetStore store = fleet.connect(LONG);
        await(() -> store.missing().size() == SolarKinds.ALL.size()
                && store.missing().stream()
                        .allMatch(sentence -> sentence.contains("check that the CRDs are installed")));
        assertThat(store.snapshot().completeness(SolarKinds.TARGET)).isEqualTo(Completeness.NOT_SYNCED);

        fleet.installed();
        store.awaitComplete();

        assertThat(store.missing()).isEmpty();
    }

    @Test
    void aMissingKindIsReportedAndTheOthersSync() throws Exception {
        fleet.installed();
        fleet.server.uninstall(SolarKinds.REFERENCE_GRANT);

        FleetStore store = fleet.connect(LONG);

        await(() -> fleet.isComplete(SolarKinds.TARGET)
                && store.missing().size() == 1
                && store.missing()
                        .getFirst()
                        .startsWith("ReferenceGrant: not synced yet, the API server returned HTTP 404"));
    }

    @Test
    void aRemovedKindIsUnsyncedUntilItIsReinstalled() throws Exception {
        fleet.installed().put(target("edge", "x"));
        FleetStore store = fleet.follow(LONG);

        fleet.server.uninstall(SolarKinds.TARGET);
        await(() -> !store.missing().isEmpty());
        assertThat(store.missing())
                .singleElement()
                .asString()
                .contains("Target")
                .contains("check that the CRDs are installed");
        assertThat(store.snapshot().completeness(SolarKinds.TARGET)).isInstanceOf(Completeness.ReadFailed.class);

        ScriptedKind again = fleet.server.install(SolarKinds.TARGET);
        again.put(target("other", "x"));
        fleet.awaitEqual(again);
        assertThat(store.missing()).isEmpty();
    }
}
