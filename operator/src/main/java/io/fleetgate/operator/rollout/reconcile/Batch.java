package io.fleetgate.operator.rollout.reconcile;

import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.cluster.informer.StoreChange;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.queue.Priority;
import io.fleetgate.core.store.Change;
import io.fleetgate.core.store.ChangeSet;
import io.fleetgate.core.store.Completeness;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.rollout.reconcile.Priorities;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Cache changes, in order, that are handled together.
 *
 * @param isResyncPending whether a full resync is needed regardless of the changes
 * @param now a snapshot that includes these changes and possibly later ones
 */
record Batch(List<StoreChange> changes, boolean isResyncPending, Snapshot now) {
    Batch {
        changes = List.copyOf(changes);
    }

    /**
     * Whether every key has to be reconciled. The impact of a malformed object is unknown, and so are the decisions
     * that were skipped while the cache was not synced.
     */
    boolean isForAll() {
        return isResyncPending || changes.stream().anyMatch(Batch::needsResync);
    }

    /**
     * The affected keys, in one map per run of changes.
     *
     * @throws io.fleetgate.core.store.UndecidableException if they cannot be determined
     */
    Stream<Map<ObjectId, Priority>> affected() {
        return ChangeRuns.of(changes).stream().map(Batch::affected);
    }

    /** Every key of the fleet; empty if the cache is not synced. */
    Optional<Map<ObjectId, Priority>> all() {
        return isSynced(now) ? Optional.of(Priorities.ofAll(now)) : Optional.empty();
    }

    private static boolean needsResync(StoreChange change) {
        return switch (change) {
            case StoreChange.SyncState _ -> true;
            case StoreChange.Objects objects -> !objects.unreadable().isEmpty();
        };
    }

    /** Treats changes to different objects as one change from the first snapshot to the last. */
    private static Map<ObjectId, Priority> affected(List<StoreChange> run) {
        List<Change> changes = new ArrayList<>();
        for (StoreChange change : run) {
            if (change instanceof StoreChange.Objects objects) {
                changes.addAll(objects.changes().changes());
            }
        }
        return changes.isEmpty()
                ? Map.of()
                : Priorities.of(
                        run.getFirst().before(),
                        new ChangeSet(changes),
                        run.getLast().after());
    }

    private static boolean isSynced(Snapshot snapshot) {
        return SolarKinds.ALL.stream().allMatch(kind -> snapshot.completeness(kind) instanceof Completeness.Complete);
    }
}
