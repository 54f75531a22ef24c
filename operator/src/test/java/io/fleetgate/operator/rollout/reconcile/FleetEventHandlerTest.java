package io.fleetgate.operator.rollout.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.cluster.informer.StoreChange;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.store.Change;
import io.fleetgate.core.store.ChangeSet;
import io.fleetgate.core.store.Completeness;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.fixture.Fleet;
import io.fleetgate.fixture.Yaml;
import io.fleetgate.operator.runtime.queue.QueueDepth;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FleetEventHandlerTest {
    private static final String BERLIN = "Target fleet/berlin";
    private static final String OSLO = "Target fleet/oslo";
    private static final String BASE = "Profile fleet/base";
    private static final String RELEASE = "Release fleet/kyverno";

    private final FleetEventHandler handler = new FleetEventHandler(() -> this.fleet);
    private Snapshot fleet = Fleet.of(Yaml.release("fleet/kyverno", "uniqueName: kyverno")
            + Yaml.profile("fleet/base", "kyverno", "{matchLabels: {env: prod}}")
            + Yaml.target("fleet/berlin", "env: prod")
            + Yaml.target("fleet/oslo", "env: test"));

    @Test
    void turningOnEnqueuesEverything() throws InterruptedException {
        handler.backlog().resume();

        assertThat(enqueued()).containsExactly(BASE, RELEASE, BERLIN, OSLO);
        assertThat(handler.backlog().isQuiet()).isTrue();
    }

    @Test
    void changeEnqueuesOnlyAffectedObjects() throws InterruptedException {
        resume();

        relabel("berlin", "env: test");

        assertThat(enqueued()).contains(BERLIN, BASE).doesNotContain(OSLO);
    }

    @Test
    void changesAreBatched() throws InterruptedException {
        resume();

        relabel("berlin", "env: test");
        relabel("oslo", "env: prod");

        assertThat(enqueued()).contains(BERLIN, OSLO, BASE);
    }

    @Test
    void batchMayChangeAnObjectTwice() throws InterruptedException {
        resume();

        relabel("berlin", "env: test");
        relabel("oslo", "env: prod");
        relabel("berlin", "env: none");

        assertThat(enqueued()).contains(BERLIN, OSLO, BASE);
    }

    @Test
    void revertedChangeIsStillEnqueued() throws InterruptedException {
        resume();

        relabel("berlin", "env: test");
        relabel("berlin", "env: prod");

        assertThat(enqueued()).contains(BERLIN, BASE);
    }

    @Test
    void changesAreIgnoredWhileOff() throws InterruptedException {
        relabel("berlin", "env: test");
        resume();
        relabel("oslo", "env: prod");

        handler.backlog().pause();
        relabel("oslo", "env: test");

        assertThat(handler.backlog().isQuiet()).isTrue();
        assertThat(handler.queue().depth()).isEqualTo(new QueueDepth(0, 0, 0));
    }

    @Test
    void unsyncedKindPausesAndThenEnqueuesEverything() throws InterruptedException {
        resume();
        setSyncState(SolarKinds.PROFILE, new Completeness.ReadFailed("out of date"));

        relabel("berlin", "env: test");

        assertThat(enqueued()).isEmpty();
        assertThat(handler.backlog().isQuiet())
                .as("quiet with a resync pending")
                .isFalse();

        setSyncState(SolarKinds.PROFILE, Completeness.COMPLETE);

        assertThat(enqueued()).containsExactly(BASE, RELEASE, BERLIN, OSLO);
        assertThat(handler.backlog().isQuiet()).isTrue();
    }

    @Test
    void changeJustBeforeSyncEnqueuesEverything() throws InterruptedException {
        resume();
        setSyncState(SolarKinds.PROFILE, new Completeness.ReadFailed("out of date"));
        enqueued();

        relabel("berlin", "env: test");
        setSyncState(SolarKinds.PROFILE, Completeness.COMPLETE);

        assertThat(enqueued()).containsExactly(BASE, RELEASE, BERLIN, OSLO);
        assertThat(handler.backlog().isQuiet()).isTrue();
    }

    @Test
    void nothingIsEnqueuedUntilEveryKindIsSynced() throws InterruptedException {
        setSyncState(SolarKinds.PROFILE, Completeness.NOT_SYNCED);
        setSyncState(SolarKinds.RELEASE, Completeness.NOT_SYNCED);
        handler.backlog().resume();

        assertThat(enqueued()).isEmpty();
        setSyncState(SolarKinds.PROFILE, Completeness.COMPLETE);
        assertThat(enqueued()).isEmpty();
        setSyncState(SolarKinds.RELEASE, Completeness.COMPLETE);
        assertThat(enqueued()).hasSize(4);
    }

    @Test
    void fixedMalformedObjectEnqueuesEverything() throws InterruptedException {
        resume();
        Snapshot before = fleet.withUnreadable(Fleet.unreadable(Yaml.profile("fleet/odd", "kyverno", "[]")));

        handler.changed(new StoreChange.Objects(
                before, fleet, ChangeSet.of(), Set.of(new ObjectId(SolarKinds.PROFILE, Fleet.key("fleet/odd")))));

        assertThat(enqueued()).containsExactly(BASE, RELEASE, BERLIN, OSLO);
    }

    @Test
    void malformedObjectEnqueuesEverythingElse() throws InterruptedException {
        resume();
        Snapshot before = fleet;
        fleet = fleet.withUnreadable(Fleet.unreadable(Yaml.profile("fleet/odd", "kyverno", "[]")));
        handler.changed(new StoreChange.Objects(
                before, fleet, ChangeSet.of(), Set.of(new ObjectId(SolarKinds.PROFILE, Fleet.key("fleet/odd")))));

        relabel("berlin", "env: test");

        assertThat(enqueued()).containsExactly(BASE, RELEASE, BERLIN, OSLO);
        assertThat(handler.backlog().isQuiet()).isTrue();
    }

    @Test
    void resyncedKindEnqueuesEverything() throws InterruptedException {
        resume();
        setSyncState(SolarKinds.PROFILE, Completeness.NOT_SYNCED);
        setSyncState(SolarKinds.PROFILE, Completeness.COMPLETE);

        assertThat(enqueued()).containsExactly(BASE, RELEASE, BERLIN, OSLO);
    }

    @Test
    void objectAddedWhileTurningOnIsEnqueued() throws InterruptedException {
        handler.backlog().resume();
        fleet = fleet.with(Fleet.object(Yaml.target("fleet/rome", "env: prod")));

        assertThat(enqueued()).contains("Target fleet/rome");
    }

    @Test
    void backlogOverflowEnqueuesEverything() throws InterruptedException {
        resume();
        for (int i = 0; i <= 10_000; i++) {
            relabel("berlin", "env: test" + i);
        }

        assertThat(enqueued()).containsExactly(BASE, RELEASE, BERLIN, OSLO);
        assertThat(handler.backlog().isQuiet()).isTrue();
    }

    @Test
    void resyncIsIgnoredWhileOff() throws InterruptedException {
        resume();
        handler.backlog().pause();

        handler.backlog().requestResync();

        assertThat(handler.backlog().isQuiet()).isTrue();
    }

    @Test
    void closedHandlerEnqueuesNothing() throws InterruptedException {
        handler.backlog().resume();

        handler.backlog().close();

        assertThat(handler.enqueueNext()).isFalse();
    }

    @BeforeEach
    void open() {
        handler.queue().open();
    }

    private void resume() throws InterruptedException {
        handler.backlog().resume();
        enqueued();
    }

    private void relabel(String target, String labels) {
        Snapshot before = fleet;
        FleetObject<?> now = Fleet.object(Yaml.target("fleet/" + target, labels));
        FleetObject<?> was = ofTarget(target);
        fleet = fleet.with(now);
        handler.changed(new StoreChange.Objects(before, fleet, ChangeSet.of(new Change.Update(was, now)), Set.of()));
    }

    private FleetObject<?> ofTarget(String name) {
        return fleet.find(SolarKinds.TARGET, Fleet.key("fleet/" + name)).orElseThrow();
    }

    private void setSyncState(Kind<?> kind, Completeness known) {
        Snapshot before = fleet;
        fleet = fleet.with(kind, known);
        handler.changed(new StoreChange.SyncState(before, fleet, kind));
    }

    /** Processes the pending changes and drains the queue. */
    private Set<String> enqueued() throws InterruptedException {
        assertThat(handler.enqueueNext()).isTrue();
        Set<String> items = new TreeSet<>();
        while (handler.queue().depth().ready() > 0) {
            ObjectId item = handler.queue().take().orElseThrow();
            handler.queue().done(item);
            items.add(item.toString());
        }
        return items;
    }
}
