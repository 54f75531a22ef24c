package io.fleetgate.rollout.desired;

import io.fleetgate.api.solar.RenderArtifactSpec;
import io.fleetgate.api.solar.status.RenderArtifactStatus;
import io.fleetgate.core.condition.ConditionReason;
import io.fleetgate.core.condition.ConditionState;
import io.fleetgate.core.condition.ConditionType;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.rollout.chart.task.Conditions;
import io.fleetgate.rollout.desired.state.DesiredStatus;
import io.fleetgate.rollout.desired.state.ObjectState;
import io.fleetgate.rollout.reference.Finalizers;
import java.util.List;

/** The state of an artifact after the registry failed to delete its tag. The failure blocks the artifact's deletion. */
public final class TagFailure {
    private TagFailure() {}

    /**
     * Adds the conditions that report the failure.
     *
     * @param message the cause and the fix
     */
    public static ObjectState.Stored of(
            FleetObject<RenderArtifactSpec> artifact, ConditionReason reason, String message) {
        return new ObjectState.Stored(
                artifact,
                DesiredStatus.unchanged(artifact)
                        .with(List.of(
                                ConditionState.fails(ConditionType.OCI_CLEANUP, reason, message),
                                ConditionState.holds(
                                        ConditionType.DELETION_BLOCKED,
                                        ConditionReason.HELD_BY_FINALIZER,
                                        DeletionBlock.untilTheTagIsDeleted(List.of(Finalizers.TAG_CLEANUP))))));
    }

    /** Whether the status of an artifact reports that its tag could not be deleted. */
    public static boolean isReported(FleetObject<RenderArtifactSpec> artifact) {
        return RenderArtifactStatus.of(artifact.status()).conditions().stream()
                .anyMatch(condition ->
                        Conditions.isOf(condition, ConditionType.OCI_CLEANUP) && Conditions.fails(condition));
    }
}
