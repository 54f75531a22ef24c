package io.fleetgate.dryrun.plan;

import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.condition.ConditionReason;
import io.fleetgate.core.condition.ConditionState;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.rollout.desired.DesiredState;
import java.util.List;
import java.util.Set;

/** The conditions that keep a target from being rendered, before and after a change. They do not affect which Release wins. */
record Blockers(ObjectKey target, List<ConditionState> before, List<ConditionState> after) {

    /** Reasons that are transient or intended, or mean that there is nothing to render. */
    private static final Set<String> NOT_BLOCKING = Set.of(
            ConditionReason.PENDING.wireName(),
            ConditionReason.NO_RELEASE_BINDINGS.wireName(),
            ConditionReason.PAUSED.wireName());

    static Blockers of(DesiredState before, DesiredState after, ObjectKey target) {
        return new Blockers(target, blocking(before, target), blocking(after, target));
    }

    /** A warning for each new blocker. */
    List<PlanProblem> introduced() {
        return after.stream()
                .filter(condition -> !before.contains(condition))
                .map(this::warning)
                .toList();
    }

    /** A warning for each blocker after the change. */
    List<PlanProblem> all() {
        return after.stream().map(this::warning).toList();
    }

    PlanProblem warning(String message) {
        return new PlanProblem(
                new ObjectId(SolarKinds.TARGET, target), Problem.warning("", Reason.RENDERING_BLOCKED, message), 0, 0);
    }

    private PlanProblem warning(ConditionState condition) {
        return warning(condition.type() + " will be False, " + condition.reason() + ": " + condition.message()
                + "; the target receives no updates");
    }

    private static List<ConditionState> blocking(DesiredState desiredState, ObjectKey target) {
        return desiredState
                .rendering(target)
                .map(rendering -> rendering.conditions().stream()
                        .filter(condition -> condition.status() == ConditionState.Status.FALSE)
                        .filter(condition -> !NOT_BLOCKING.contains(condition.reason()))
                        .toList())
                .orElse(List.of());
    }
}
