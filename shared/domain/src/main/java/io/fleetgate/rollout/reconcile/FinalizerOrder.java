package io.fleetgate.rollout.reconcile;

import io.fleetgate.api.solar.RenderArtifactSpec;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.rollout.binding.Referents;
import io.fleetgate.rollout.chart.artifact.RenderIndexes;
import io.fleetgate.rollout.desired.DesiredState;
import io.fleetgate.rollout.desired.Finalization;
import io.fleetgate.rollout.desired.state.ObjectState;
import io.fleetgate.rollout.reference.Finalizers;
import io.fleetgate.rollout.reference.Ownership;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides when an operator finalizer that is absent from the desired state may be removed. It stays while generated or
 * referring objects still exist. A terminating object first releases the object that it protects, then drops its own
 * finalizer. A Profile's binding drops only its own finalizer, because the Profile protects the Release for all
 * bindings.
 */
final class FinalizerOrder {
    private final DesiredState desiredState;
    private final Snapshot snapshot;

    FinalizerOrder(DesiredState desiredState) {
        this.desiredState = desiredState;
        this.snapshot = desiredState.snapshot();
    }

    /** The finalizers to write now: the desired ones, plus those whose removal has to wait. */
    List<String> towards(FleetObject<?> object, List<String> wanted) {
        List<String> stored = object.metadata().finalizers();
        if (stored.equals(wanted)) {
            return stored;
        }
        return Stream.concat(
                        stored.stream()
                                .filter(finalizer ->
                                        wanted.contains(finalizer) || hasToWait(object, finalizer, wanted)),
                        wanted.stream().filter(finalizer -> !stored.contains(finalizer)))
                .toList();
    }

    private boolean hasToWait(FleetObject<?> object, String finalizer, List<String> wanted) {
        if (Finalizers.protecting(object.kind()).filter(finalizer::equals).isPresent()) {
            return isReferredTo(object) || isNeededForATag(object);
        }
        return isUnprotectedAndReferredTo(object)
                || hasStillToProtect(object, wanted)
                || hasDependents(object)
                || isWaitedForByWhatItProtects(object);
    }

    /** Whether a Registry has an artifact whose tag still has to be deleted. */
    private boolean isNeededForATag(FleetObject<?> object) {
        return object.kind().equals(SolarKinds.REGISTRY)
                && RenderIndexes.artifactsOf(snapshot, SolarKinds.REGISTRY.cast(object))
                        .anyMatch(this::isDeletedWithItsTag);
    }

    private boolean isDeletedWithItsTag(FleetObject<RenderArtifactSpec> artifact) {
        ObjectId id = ObjectId.of(artifact);
        return (!artifact.isTerminating() || Finalizers.hasItsTag(artifact))
                && desiredState.of(id).get(id) instanceof ObjectState.Absent;
    }

    /** Whether the object still has a protection finalizer that has to be removed first. */
    private static boolean hasStillToProtect(FleetObject<?> object, List<String> wanted) {
        return Finalizers.protecting(object.kind())
                .filter(protecting ->
                        object.metadata().finalizers().contains(protecting) && !wanted.contains(protecting))
                .isPresent();
    }

    /** Whether objects generated for this one exist and have to be deleted first. */
    private boolean hasDependents(FleetObject<?> object) {
        Kind<?> kind = object.kind();
        if (kind.equals(SolarKinds.PROFILE)) {
            return Referents.stored(snapshot, object).findAny().isPresent();
        } else if (kind.equals(SolarKinds.TARGET)) {
            return WriteOrder.isCleanupPending(snapshot, object.key());
        } else if (kind.equals(SolarKinds.RENDER_ARTIFACT)) {
            return !snapshot.lookup(RenderIndexes.BINDINGS_BY_ARTIFACT, object.key())
                    .isEmpty();
        }
        return false;
    }

    private boolean isReferredTo(FleetObject<?> object) {
        return Referents.stored(snapshot, object).anyMatch(referent -> !isOnItsLastStep(referent));
    }

    /**
     * Whether a referenced object lacks its protection finalizer, so that its cleanup finalizer has to stay instead.
     */
    private boolean isUnprotectedAndReferredTo(FleetObject<?> object) {
        return Finalizers.protecting(object.kind()).isPresent()
                && !Finalizers.isProtected(object)
                && isReferredTo(object);
    }

    private boolean isWaitedForByWhatItProtects(FleetObject<?> object) {
        return isOnItsLastStep(object)
                && ProtectedObjects.by(object).stream()
                        .flatMap(id -> snapshot.find(id.kind(), id.key()).stream())
                        .filter(found -> isAboutToBeUnprotected(found) && !isNeededForATag(found))
                        .anyMatch(found -> Referents.stored(snapshot, found)
                                .anyMatch(referent -> ObjectId.of(referent).equals(ObjectId.of(object))));
    }

    private boolean isAboutToBeUnprotected(FleetObject<?> object) {
        Optional<String> protecting = Finalizers.protecting(object.kind());
        return protecting
                .filter(finalizer -> object.metadata().finalizers().contains(finalizer)
                        && !Finalization.of(snapshot, object).contains(finalizer))
                .isPresent();
    }

    /** Whether only the object's own cleanup finalizer still blocks its deletion. */
    private boolean isOnItsLastStep(FleetObject<?> object) {
        return object.isTerminating()
                && !Finalizers.isProtected(object)
                && !isUnprotectedAndReferredTo(object)
                && !hasDependents(object)
                && !(object.kind().equals(SolarKinds.RELEASE_BINDING)
                        && !Ownership.profileOf(SolarKinds.RELEASE_BINDING.cast(object))
                                .isEmpty());
    }
}
