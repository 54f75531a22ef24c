package io.fleetgate.rollout.reconcile;

import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.rollout.chart.artifact.RenderIndexes;
import java.util.stream.Stream;

/**
 * Finds the generated objects that must be deleted before their terminating target. Terminating dependents are not
 * waited for, because their deletion no longer needs the target.
 */
final class TargetCleanup {
    private TargetCleanup() {}

    static boolean isPending(Snapshot snapshot, ObjectKey target) {
        return hasTasks(snapshot, target)
                || isAnyWaitedFor(snapshot.lookup(RenderIndexes.BINDINGS_BY_TARGET, target).stream());
    }

    static boolean hasTasks(Snapshot snapshot, ObjectKey target) {
        return isAnyWaitedFor(snapshot.lookup(RenderIndexes.TASKS_BY_TARGET, target).stream());
    }

    private static boolean isAnyWaitedFor(Stream<? extends FleetObject<?>> made) {
        return made.anyMatch(object -> !object.isTerminating());
    }
}
