package io.fleetgate.rollout.desired;

import io.fleetgate.api.solar.RenderArtifactSpec;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.condition.ConditionReason;
import io.fleetgate.core.condition.ConditionState;
import io.fleetgate.core.condition.ConditionType;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.rollout.chart.artifact.TagCredentials;
import io.fleetgate.rollout.desired.state.DesiredStatus;
import io.fleetgate.rollout.desired.state.ObjectState;
import io.fleetgate.rollout.reference.Finalizers;
import java.util.List;
import java.util.Optional;

/**
 * Computes the desired state of a RenderArtifact that is no longer needed. Its tag is deleted first. If the credentials
 * for that are refused, the artifact stays and reports the reason. Otherwise the deletion is assumed to succeed. Only
 * the operator sees a registry's errors, so this class neither predicts them nor clears their conditions before the
 * next attempt.
 */
final class ArtifactDeletion {
    private final DesiredState desiredState;
    private final StoredClaims claims;

    ArtifactDeletion(DesiredState desiredState) {
        this.desiredState = desiredState;
        this.claims = new StoredClaims(desiredState);
    }

    /** The desired state of an artifact without bindings. */
    ObjectState ofUnclaimed(FleetObject<RenderArtifactSpec> artifact) {
        return refusal(artifact)
                .map(refusal -> ObjectState.held(
                        artifact,
                        DesiredStatus.finalizers(ownKept(artifact))
                                .with(List.of(ConditionState.fails(
                                        ConditionType.OCI_CLEANUP, ConditionReason.AUTH_FAILED, refusal)))))
                .orElseGet(() -> withoutCleanupError(artifact));
    }

    /** Clears the cleanup error of an artifact that only a foreign finalizer still holds. */
    private static ObjectState withoutCleanupError(FleetObject<RenderArtifactSpec> artifact) {
        return TagFailure.isReported(artifact) && Finalizers.hasForeign(artifact)
                ? ObjectState.held(
                        artifact,
                        DesiredStatus.finalizers(Finalizers.foreign(artifact).toList())
                                .with(List.of(ConditionState.holds(
                                        ConditionType.OCI_CLEANUP,
                                        ConditionReason.FINISHED,
                                        "no further tag cleanup is attempted"))))
                : ObjectState.deleted(artifact);
    }

    /**
     * Whether an artifact is terminating and its deletion is blocked. Its tag will be deleted eventually, so it must
     * not get new bindings. An artifact whose deletion is not blocked disappears and can be recreated.
     */
    boolean isHeld(ObjectKey artifact) {
        return desiredState
                .snapshot()
                .find(SolarKinds.RENDER_ARTIFACT, artifact)
                .filter(FleetObject::isTerminating)
                .filter(stored -> Finalizers.hasForeign(stored)
                        || claims.on(artifact).findAny().isPresent()
                        || refusal(stored).isPresent())
                .isPresent();
    }

    /** The finalizers of an artifact whose tag still exists. */
    static List<String> ownKept(FleetObject<RenderArtifactSpec> artifact) {
        return Finalizers.desired(artifact, List.of(Finalizers.TAG_CLEANUP));
    }

    /**
     * The reason why the tag cannot be deleted. Empty once the cleanup finalizer is gone, because no deletion follows.
     */
    private Optional<String> refusal(FleetObject<RenderArtifactSpec> artifact) {
        if (artifact.isTerminating() && !Finalizers.hasItsTag(artifact)) {
            return Optional.empty();
        }
        return switch (TagCredentials.of(desiredState.snapshot(), artifact)) {
            case TagCredentials.Refused(var reason, String message) -> Optional.of(message);
            case TagCredentials.Given _ -> Optional.empty();
        };
    }
}
