package io.fleetgate.rollout.desired;

import static io.fleetgate.core.condition.ConditionType.ACCEPTED;

import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.condition.ConditionReason;
import io.fleetgate.core.condition.ConditionState;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.core.text.PrintableText;
import io.fleetgate.rollout.conflict.Candidate;
import io.fleetgate.rollout.grant.Grants;
import io.fleetgate.rollout.resolution.Rejection;
import io.fleetgate.rollout.resolution.TargetResolution;
import java.util.HashMap;
import java.util.Map;

/** Computes the {@code Accepted} condition of every binding of one target. */
final class BindingAcceptance {
    private final Map<ObjectKey, ConditionState> byBinding = new HashMap<>();
    private final Snapshot snapshot;
    private final ObjectKey target;

    BindingAcceptance(DesiredState desiredState, TargetResolution resolution) {
        this.snapshot = desiredState.snapshot();
        this.target = resolution.target();
        resolution.accepted().forEach(winner -> byBinding.put(winner.binding(), desiredState.accepted(winner)));
        for (Rejection loser : resolution.rejected()) {
            byBinding.put(
                    loser.binding(),
                    new ConditionState(
                            ACCEPTED.wireName(),
                            ConditionState.Status.FALSE,
                            loser.reason().wireName(),
                            loser.rule()));
        }
    }

    static ConditionState accepted(Candidate winner) {
        return ConditionState.holds(
                ACCEPTED,
                ConditionReason.ACCEPTED,
                "Release " + winner.release() + " is accepted as " + PrintableText.plain(winner.uniqueName()));
    }

    ConditionState of(ObjectKey binding) {
        ConditionState resolved = byBinding.get(binding);
        return resolved == null ? unresolved(binding) : resolved;
    }

    /**
     * The condition of a binding whose target does not exist. The grant is checked first, so that a namespace without
     * one cannot learn whether the target exists.
     */
    private ConditionState unresolved(ObjectKey binding) {
        return Grants.denial(
                        snapshot,
                        SolarKinds.RELEASE_BINDING,
                        binding.namespace(),
                        SolarKinds.TARGET,
                        target.namespace())
                .map(denial -> ConditionState.fails(ACCEPTED, ConditionReason.NOT_GRANTED, denial))
                .orElseGet(() -> ConditionState.fails(
                        ACCEPTED, ConditionReason.TARGET_NOT_FOUND, "Target " + target + " does not exist"));
    }
}
