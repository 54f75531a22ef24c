package io.fleetgate.rollout.desired.affected;

import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Change;
import io.fleetgate.core.store.ChangeSet;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.rollout.resolution.TargetsToResolve;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The objects whose desired state a change set can affect. All other objects keep their desired state.
 *
 * @param targets each stands for a target, its bindings and its rendered objects
 * @param objects the objects that belong to no single target
 */
public record AffectedObjects(SortedSet<ObjectKey> targets, SortedSet<ObjectId> objects) {

    /**
     * Finds the objects that depend on the changed objects, before or after the change.
     *
     * @param after {@code before} with the changes applied
     */
    public static AffectedObjects of(Snapshot before, ChangeSet changes, Snapshot after, Deadline deadline) {
        AffectedObjects affected = new AffectedObjects(
                new TreeSet<>(TargetsToResolve.of(before, changes, after, deadline)), new TreeSet<>());
        AffectedObjectsCollector was = new AffectedObjectsCollector(before, affected, deadline);
        AffectedObjectsCollector is = new AffectedObjectsCollector(after, affected, deadline);
        for (Change change : changes.changes()) {
            switch (change) {
                case Change.Create(FleetObject<?> created) -> is.ofChanged(created);
                case Change.Update(FleetObject<?> old, FleetObject<?> updated) -> {
                    was.ofChanged(old);
                    is.ofChanged(updated);
                }
                case Change.Delete(FleetObject<?> deleted) -> was.ofChanged(deleted);
            }
        }
        for (ObjectKey target : List.copyOf(affected.targets())) {
            was.ofClaims(target);
            is.ofClaims(target);
        }
        return affected;
    }
}
