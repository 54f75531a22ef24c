package io.fleetgate.rollout.explain;

import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.rollout.conflict.Candidate;
import io.fleetgate.rollout.resolution.Rejection;
import io.fleetgate.rollout.resolution.TargetResolution;
import java.util.Optional;

/**
 * The outcome of a binding on one target.
 *
 * @param runnerUp the candidate that an accepted binding displaces, if any
 * @param isPaused whether the target keeps its charts, whatever the outcome is
 */
public record Placement(ObjectKey target, BindingOutcome outcome, Optional<Candidate> runnerUp, boolean isPaused) {

    /** Looks up the runner-up in the target's resolution. */
    public static Placement of(TargetResolution resolution, BindingOutcome outcome, boolean isPaused) {
        return new Placement(
                resolution.target(),
                outcome,
                outcome.candidate()
                        .filter(_ -> outcome.isAccepted())
                        .flatMap(winner -> resolution.runnerUp(winner.uniqueName()))
                        .flatMap(Rejection::candidate),
                isPaused);
    }
}
