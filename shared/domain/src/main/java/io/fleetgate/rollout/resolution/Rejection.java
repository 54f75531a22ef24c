package io.fleetgate.rollout.resolution;

import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.rollout.conflict.Candidate;
import java.util.Optional;

/**
 * A binding that does not take effect on its target.
 *
 * @param candidate empty if the binding could not compete because a dependency is missing
 * @param by the binding that won or excluded it, if any
 * @param rule one sentence that states the deciding rule and its values
 */
public record Rejection(
        ObjectKey binding,
        ObjectKey release,
        Optional<Candidate> candidate,
        RejectionReason reason,
        Optional<ObjectKey> by,
        String rule) {

    /** Whether another candidate of the same unique name came first. */
    boolean isLostToOwnName() {
        return reason == RejectionReason.LOWER_PRIORITY || reason == RejectionReason.TIE_BROKEN_BY_NAME;
    }
}
