package io.fleetgate.rollout.reconcile;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.api.solar.RenderArtifactSpec;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.object.Part;
import io.fleetgate.core.store.Change;
import io.fleetgate.core.store.ChangeSet;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.rollout.binding.RolloutIndexes;
import io.fleetgate.rollout.chart.artifact.RenderIndexes;
import io.fleetgate.rollout.desired.affected.AffectedObjects;
import io.fleetgate.rollout.reference.Ownership;
import io.fleetgate.rollout.reference.References;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Maps a change to the {@linkplain WorkItems reconcile keys} that it affects: those whose desired state may change, and
 * those whose writes wait for it.
 */
public final class KeysToReconcile {
    private final Snapshot before;
    private final Snapshot after;
    private final Set<ObjectId> keys = new LinkedHashSet<>();

    private KeysToReconcile(Snapshot before, Snapshot after) {
        this.before = before;
        this.after = after;
    }

    /**
     * Returns the keys to reconcile: first the changed objects, then targets, then objects that mostly need a status
     * update. References through malformed objects are not followed. Keys behind them are reconciled by the next full
     * resync, which runs periodically and when the object becomes valid.
     *
     * @param after {@code before} with the changes applied
     * @throws io.fleetgate.core.store.UndecidableException if a kind is not synced
     */
    public static Set<ObjectId> of(Snapshot before, ChangeSet changes, Snapshot after) {
        KeysToReconcile found = new KeysToReconcile(before.readable(), after.readable());
        List<Change> relevant = new ArrayList<>();
        for (Change change : changes.changes()) {
            found.keys.add(WorkItems.of(change.after()));
            if (!isStatusOnly(change)) {
                relevant.add(change);
            }
        }
        found.addAffected(new ChangeSet(relevant));
        relevant.forEach(change -> found.addWaiting(change.after()));
        return found.keys;
    }

    private void addAffected(ChangeSet relevant) {
        AffectedObjects affected = AffectedObjects.of(before, relevant, after, Deadline.UNLIMITED);
        for (ObjectKey target : affected.targets()) {
            keys.add(WorkItems.ofTarget(target));
            addCharts(before, target);
            addCharts(after, target);
        }
        for (ObjectId id : affected.objects()) {
            if (!WorkItems.mayBelongToTarget(id.kind())) {
                keys.add(id); // the other kinds are reconciled with their target
            }
        }
    }

    /** Adds the artifacts of a target, which may gain or lose a binding. */
    private void addCharts(Snapshot snapshot, ObjectKey target) {
        for (FleetObject<?> task : snapshot.lookup(RenderIndexes.TASKS_BY_TARGET, target)) {
            WorkItems.charts(task).forEach(keys::add);
        }
        for (FleetObject<?> binding : snapshot.lookup(RenderIndexes.BINDINGS_BY_TARGET, target)) {
            WorkItems.charts(binding).forEach(keys::add);
        }
    }

    /**
     * Adds the objects whose desired state is unchanged but whose writes wait for this object to be written or deleted.
     */
    private void addWaiting(FleetObject<?> object) {
        if (object.kind().equals(SolarKinds.COMPONENT)) {
            for (FleetObject<?> version : after.lookup(RolloutIndexes.COMPONENT_VERSIONS_BY_COMPONENT, object.key())) {
                keys.add(WorkItems.of(version));
            }
        }
        if (object.kind().equals(SolarKinds.RENDER_ARTIFACT)) {
            addRegistries(SolarKinds.RENDER_ARTIFACT.cast(object));
        }
        owner(object).flatMap(ProtectedObjects::by).ifPresent(keys::add);
    }

    /** Adds the Registries that may be waiting for the artifact's tag to be deleted. */
    private void addRegistries(FleetObject<RenderArtifactSpec> artifact) {
        ObjectKey named = References.artifactRegistry(artifact);
        if (!named.name().isEmpty()) {
            keys.add(new ObjectId(SolarKinds.REGISTRY, named));
        } else {
            after.inNamespace(SolarKinds.REGISTRY, artifact.namespace())
                    .forEach(registry -> keys.add(ObjectId.of(registry)));
        }
    }

    /** The owner of a generated object: the Profile of a ReleaseBinding, otherwise the target. */
    private Optional<FleetObject<?>> owner(FleetObject<?> object) {
        Snapshot owners = after.requiring(Part.METADATA); // the spec may be malformed
        if (object.kind().equals(SolarKinds.RELEASE_BINDING)) {
            return Ownership.profileOf(SolarKinds.RELEASE_BINDING.cast(object)).stream()
                    .findFirst()
                    .flatMap(profile -> owners.find(SolarKinds.PROFILE, profile));
        }
        return WorkItems.target(object).flatMap(target -> owners.find(SolarKinds.TARGET, target));
    }

    /**
     * No decision depends on the status that the operator reports, so an update of only the status affects no other
     * object, whoever made it. RenderTasks are the exception, because their status holds the render result.
     */
    private static boolean isStatusOnly(Change change) {
        return change instanceof Change.Update(FleetObject<?> before, FleetObject<?> after)
                && !after.kind().equals(SolarKinds.RENDER_TASK)
                && withoutStatus(before).equals(withoutStatus(after));
    }

    private static ObjectNode withoutStatus(FleetObject<?> object) {
        ObjectNode document = object.document().objectNode().setAll(object.document());
        if (document.path("metadata") instanceof ObjectNode metadata) {
            ObjectNode copy = metadata.objectNode().setAll(metadata);
            document.set("metadata", copy.without("resourceVersion"));
        }
        return document.without("status");
    }
}
