package io.fleetgate.rollout.impact;

import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.rollout.change.Aspect;
import io.fleetgate.rollout.change.ReleaseChange;
import io.fleetgate.rollout.change.Rollout;
import io.fleetgate.rollout.change.TargetChange;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Warns about the targets that lose, switch and gain releases, and about paused targets, with at most one warning for each of the four. */
public final class Deployments {

    private static final int MAX_SWITCHES = 2;

    private final List<Rollout> rollouts;

    private Deployments(ChangeImpact impact) {
        this.rollouts = Rollout.of(
                impact.transitions().stream().collect(Collectors.toMap(Transition::target, Transition::changes)));
    }

    /** The warnings of the rule {@code target-changes}. */
    public static List<Problem> of(ChangeImpact impact) {
        Deployments deployments = new Deployments(impact);
        return Stream.of(deployments.losses(impact), deployments.switches(), deployments.gains(), waiting(impact))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Problem> losses(ChangeImpact impact) {
        return summary(TargetChange.LOSE)
                .map(lost -> Problem.warning(
                        "", Reason.TARGETS_LOSE, "undeploys " + lost.names() + " " + lost.where(), keepingIt(impact)));
    }

    private Optional<Problem> switches() {
        return summary(TargetChange.SWITCH)
                .map(switched -> Problem.warning(
                        "",
                        Reason.TARGETS_SWITCH,
                        "switches " + Rollout.switches(rollouts, MAX_SWITCHES) + ": " + switched.targetNames()
                                + successor()));
    }

    private Optional<Problem> gains() {
        return summary(TargetChange.GAIN)
                .map(gained ->
                        Problem.warning("", Reason.TARGETS_GAIN, "deploys " + gained.names() + " " + gained.where()));
    }

    private static Optional<Problem> waiting(ChangeImpact impact) {
        TargetSummary paused = new TargetSummary();
        for (Transition transition : impact.transitions()) {
            transition.waiting().forEach(change -> paused.add(change.uniqueName(), transition.target()));
        }
        return paused.isEmpty()
                ? Optional.empty()
                : Optional.of(Problem.warning(
                        "",
                        Reason.TARGETS_PAUSED,
                        "changes " + paused.names() + " only after unpausing " + paused.where()));
    }

    private Optional<TargetSummary> summary(TargetChange type) {
        TargetSummary summary = new TargetSummary();
        rollouts.stream()
                .filter(rollout -> rollout.description().type() == type)
                .forEach(rollout ->
                        rollout.changes().forEach((target, change) -> summary.add(change.uniqueName(), target)));
        return summary.isEmpty() ? Optional.empty() : Optional.of(summary);
    }

    /** Names the Release that takes over, if there is exactly one. */
    private String successor() {
        List<ObjectKey> successors = rollouts.stream()
                .flatMap(rollout -> rollout.changes().values().stream())
                .flatMap(change -> change instanceof ReleaseChange.Switch each
                                && each.aspects().contains(Aspect.RELEASE)
                        ? Stream.of(each.to().release())
                        : Stream.empty())
                .distinct()
                .toList();
        return successors.size() == 1 ? "; to Release " + successors.getFirst() : "";
    }

    private static String keepingIt(ChangeImpact impact) {
        Kind<?> changed = impact.change().kind();
        if (changed.equals(SolarKinds.REFERENCE_GRANT)) {
            return "keep the grant until no release depends on it";
        }
        return changed.equals(SolarKinds.TARGET)
                        && !impact.base().target(impact.change().key()).isPaused()
                ? "keep the labels that Profiles select it by"
                : "first bind another release with the same unique name";
    }
}
