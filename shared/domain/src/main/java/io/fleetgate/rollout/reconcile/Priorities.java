package io.fleetgate.rollout.reconcile;

import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.queue.Priority;
import io.fleetgate.core.store.Change;
import io.fleetgate.core.store.ChangeSet;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.core.write.StepType;
import io.fleetgate.rollout.reference.Ownership;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Gives each {@linkplain KeysToReconcile affected key} a priority, so that a small change does not wait for a large
 * rollout.
 */
public final class Priorities {
    /** A change that affects more targets is a rollout. */
    static final int FEW_TARGETS = 20;

    private final Snapshot after;
    private final Map<ObjectId, Priority> items = new LinkedHashMap<>();

    private Priorities(Snapshot after) {
        this.after = after.readable();
    }

    /**
     * The keys of {@link KeysToReconcile#of}, with their priorities.
     *
     * @throws io.fleetgate.core.store.UndecidableException if a kind is not synced
     */
    public static Map<ObjectId, Priority> of(Snapshot before, ChangeSet changes, Snapshot after) {
        Priorities priorities = new Priorities(after);
        Map<Boolean, List<Change>> byUser =
                changes.changes().stream().collect(Collectors.partitioningBy(Priorities::isByUser));
        for (Change change : byUser.getOrDefault(true, List.of())) {
            priorities.add(before, List.of(change), Priority.URGENT);
        }
        priorities.add(before, byUser.getOrDefault(false, List.of()), Priority.STARTED);
        return priorities.items;
    }

    /**
     * The keys of {@link WorkItems#all}, with their priorities.
     *
     * @throws io.fleetgate.core.store.UndecidableException if a kind is not synced
     */
    public static Map<ObjectId, Priority> ofAll(Snapshot snapshot) {
        Priorities priorities = new Priorities(snapshot);
        WorkItems.all(snapshot).forEach(item -> priorities.put(item, priorities.ofUnchanged(item)));
        return priorities.items;
    }

    private void add(Snapshot before, List<Change> changes, Priority priority) {
        Set<ObjectId> affected = KeysToReconcile.of(before, new ChangeSet(changes), after);
        boolean isRollout = affected.stream().filter(Priorities::isTarget).count() > FEW_TARGETS;
        for (Change change : changes) {
            put(WorkItems.of(change.after()), priority);
            missingArtifact(change.after()).ifPresent(artifact -> put(artifact, Priority.STARTED));
        }
        affected.forEach(item -> put(item, isTarget(item) && !isRollout ? priority : ofUnchanged(item)));
    }

    /** Bindings and tasks are not created before the objects that they refer to have their finalizers. */
    private Priority ofUnchanged(ObjectId item) {
        boolean isAwaited = !isTarget(item)
                && !item.kind().equals(SolarKinds.RENDER_ARTIFACT)
                && !WriteOrder.isProtected(after, item.kind(), item.key());
        return isAwaited ? Priority.STARTED : Priority.NORMAL;
    }

    /** Until a pushed chart has its RenderArtifact, nothing would delete its tag. */
    private Optional<ObjectId> missingArtifact(FleetObject<?> changed) {
        return WorkItems.charts(changed)
                .filter(artifact -> changed.kind().equals(SolarKinds.RENDER_BINDING)
                        && after.find(SolarKinds.RENDER_ARTIFACT, artifact.key())
                                .isEmpty())
                .findAny();
    }

    private void put(ObjectId item, Priority priority) {
        items.merge(item, priority, Priority::or);
    }

    private static boolean isTarget(ObjectId item) {
        return item.kind().equals(SolarKinds.TARGET);
    }

    /** False for generated objects, finalizers and status, which the operator writes. */
    private static boolean isByUser(Change change) {
        if (isGenerated(change.after())) {
            return false;
        }
        return !(change instanceof Change.Update(FleetObject<?> before, FleetObject<?> after))
                || before.isTerminating() != after.isTerminating()
                || !before.labels().equals(after.labels())
                || !before.metadata().annotations().equals(after.metadata().annotations())
                || !before.spec().equals(after.spec());
    }

    private static boolean isGenerated(FleetObject<?> object) {
        return object.kind().equals(SolarKinds.RELEASE_BINDING)
                ? !Ownership.profileOf(SolarKinds.RELEASE_BINDING.cast(object)).isEmpty()
                : WritableKinds.allows(StepType.CREATE, object.kind());
    }
}
