package io.fleetgate.rollout.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.api.solar.ReleaseBindingSpec;
import io.fleetgate.api.solar.RenderBindingSpec;
import io.fleetgate.api.solar.RenderTaskSpec;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.object.Part;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.core.write.Step;
import io.fleetgate.rollout.binding.EffectiveBinding;
import io.fleetgate.rollout.chart.artifact.RenderIndexes;
import io.fleetgate.rollout.chart.name.RenderNames;
import io.fleetgate.rollout.desired.Finalization;
import io.fleetgate.rollout.reference.Ownership;
import io.fleetgate.rollout.reference.References;
import io.fleetgate.rollout.resolution.ResolvedFleet;
import java.util.Collection;
import java.util.List;

/**
 * Orders creations and deletions so that the operator can crash between any two writes. No object is left unprotected,
 * and no target loses a release that it has both before and after.
 */
final class WriteOrder {
    private static final String BOOTSTRAP_VERSION = "bootstrapVersion";

    private final ResolvedFleet fleet;
    private final Snapshot snapshot;

    WriteOrder(ResolvedFleet fleet) {
        this.fleet = fleet;
        this.snapshot = fleet.snapshot();
    }

    /**
     * An object is created only after everything it depends on is protected. A task also waits for its ReleaseBinding,
     * and an artifact for a RenderBinding. A RenderBinding waits while its artifact is terminating, because it would
     * block that deletion.
     */
    boolean mayCreate(ObjectId id, ObjectNode document) {
        Kind<?> kind = id.kind();
        if (kind.equals(SolarKinds.RELEASE_BINDING)) {
            FleetObject<ReleaseBindingSpec> binding = FleetObject.read(SolarKinds.RELEASE_BINDING, document);
            return Ownership.profileOf(binding).stream().allMatch(profile -> isProtected(SolarKinds.PROFILE, profile))
                    && isProtected(SolarKinds.RELEASE, References.release(binding));
        } else if (kind.equals(SolarKinds.RENDER_TASK)) {
            FleetObject<RenderTaskSpec> task = FleetObject.read(SolarKinds.RENDER_TASK, document);
            return RenderIndexes.owningTarget(task).stream()
                    .allMatch(target -> isTargetProtected(target) && hasBinding(target, task));
        } else if (kind.equals(SolarKinds.RENDER_BINDING)) {
            FleetObject<RenderBindingSpec> binding = FleetObject.read(SolarKinds.RENDER_BINDING, document);
            return RenderIndexes.boundFor(binding).stream().allMatch(this::isTargetProtected)
                    && !isTerminating(SolarKinds.RENDER_ARTIFACT, RenderIndexes.artifact(binding));
        }
        return !kind.equals(SolarKinds.RENDER_ARTIFACT) || isBound(id.key());
    }

    /**
     * A ReleaseBinding is deleted only after its replacement exists. The RenderBindings of a terminating target are
     * deleted after its tasks. An artifact is deleted after its last RenderBinding.
     */
    boolean mayDelete(FleetObject<?> object) {
        Kind<?> kind = object.kind();
        if (kind.equals(SolarKinds.RELEASE_BINDING)) {
            return !isAwaitingSuccessor(SolarKinds.RELEASE_BINDING.cast(object));
        } else if (kind.equals(SolarKinds.RENDER_BINDING)) {
            return RenderIndexes.boundFor(SolarKinds.RENDER_BINDING.cast(object)).stream()
                    .noneMatch(this::isTerminatingWithTasks);
        }
        return !kind.equals(SolarKinds.RENDER_ARTIFACT) || !isBound(object.key());
    }

    /**
     * A bootstrap version is reported only after its task exists, because a reported version without a task counts as
     * used.
     */
    boolean mayReport(Step.SetStatus report) {
        FleetObject<?> object = report.object();
        JsonNode version = report.status().path(BOOTSTRAP_VERSION);
        return !object.kind().equals(SolarKinds.TARGET)
                || version.equals(object.status().path(BOOTSTRAP_VERSION))
                || snapshot.find(
                                SolarKinds.RENDER_TASK,
                                new ObjectKey(
                                        object.namespace(), RenderNames.bootstrapTask(object.name(), version.asLong())))
                        .isPresent();
    }

    /** Whether the ReleaseBinding for which a task renders is stored. True for a bootstrap, which follows the other tasks. */
    private boolean hasBinding(ObjectKey target, FleetObject<RenderTaskSpec> task) {
        return fleet.target(target).resolution().accepted().stream()
                .filter(release -> snapshot.find(SolarKinds.RELEASE_BINDING, release.binding())
                        .isEmpty())
                .noneMatch(release -> RenderNames.releaseRepository(target.namespace(), release.release())
                        .equals(task.spec().repository()));
    }

    private boolean isAwaitingSuccessor(FleetObject<ReleaseBindingSpec> binding) {
        List<ObjectKey> owner = Ownership.profileOf(binding);
        return !owner.isEmpty()
                && fleet.target(References.target(binding)).bindings().stream()
                        .anyMatch(effective -> effective instanceof EffectiveBinding.Created created
                                && created.profile().key().equals(owner.getFirst())
                                && !created.key().equals(binding.key()));
    }

    private boolean isTargetProtected(ObjectKey target) {
        return isProtected(SolarKinds.TARGET, target)
                && snapshot.find(SolarKinds.TARGET, target)
                        .map(References::registry)
                        .filter(registry -> !isProtected(SolarKinds.REGISTRY, registry))
                        .isEmpty();
    }

    private boolean isProtected(Kind<?> kind, ObjectKey key) {
        return isProtected(snapshot, kind, key);
    }

    /** Whether an object has all finalizers that it needs. True for an object that does not exist. */
    static boolean isProtected(Snapshot snapshot, Kind<?> kind, ObjectKey key) {
        return snapshot.requiring(Part.METADATA)
                .find(kind, key)
                .filter(object -> !object.metadata().finalizers().containsAll(Finalization.of(snapshot, object)))
                .isEmpty();
    }

    private boolean isTerminatingWithTasks(ObjectKey target) {
        return isTerminating(SolarKinds.TARGET, target)
                && isAnyLeft(snapshot.lookup(RenderIndexes.TASKS_BY_TARGET, target));
    }

    private boolean isTerminating(Kind<?> kind, ObjectKey key) {
        return snapshot.find(kind, key).filter(FleetObject::isTerminating).isPresent();
    }

    private boolean isBound(ObjectKey artifact) {
        return !snapshot.lookup(RenderIndexes.BINDINGS_BY_ARTIFACT, artifact).isEmpty();
    }

    /**
     * Whether generated objects must still be deleted before their terminating target. Terminating ones are not waited
     * for, because their deletion no longer needs the target.
     */
    static boolean isCleanupPending(Snapshot snapshot, ObjectKey target) {
        return isAnyLeft(snapshot.lookup(RenderIndexes.TASKS_BY_TARGET, target))
                || isAnyLeft(snapshot.lookup(RenderIndexes.BINDINGS_BY_TARGET, target));
    }

    private static boolean isAnyLeft(Collection<? extends FleetObject<?>> generated) {
        return generated.stream().anyMatch(object -> !object.isTerminating());
    }
}
