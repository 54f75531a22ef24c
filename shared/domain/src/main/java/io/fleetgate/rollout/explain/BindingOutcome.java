package io.fleetgate.rollout.explain;

import io.fleetgate.rollout.binding.EffectiveBinding;
import io.fleetgate.rollout.conflict.Candidate;
import io.fleetgate.rollout.resolution.Rejection;
import java.util.Optional;

/**
 * The outcome of a binding on its target.
 *
 * @param candidate empty if the binding could not compete because a dependency is missing
 * @param rejection empty if the binding is accepted
 * @param rule one sentence that states the deciding rule
 * @param suggestion the changes that would make the binding win; empty if not requested
 */
public record BindingOutcome(
        EffectiveBinding binding,
        Optional<Candidate> candidate,
        Optional<Rejection> rejection,
        String rule,
        Optional<SuggestedFix> suggestion) {

    public boolean isAccepted() {
        return rejection.isEmpty();
    }
}
