package io.fleetgate.dryrun.plan;

import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.api.solar.status.TargetStatus;
import io.fleetgate.core.condition.ConditionType;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.rollout.change.TargetChange;
import io.fleetgate.rollout.chart.DeliveryChange;
import io.fleetgate.rollout.chart.PausedCharts;
import io.fleetgate.rollout.chart.RenderBlockers;
import io.fleetgate.rollout.chart.TargetRendering;
import io.fleetgate.rollout.chart.task.Conditions;
import io.fleetgate.rollout.conflict.Candidate;
import io.fleetgate.rollout.desired.DesiredState;
import io.fleetgate.rollout.reference.References;
import io.fleetgate.rollout.resolution.ResolvedFleet;
import io.fleetgate.rollout.resolution.TargetResolution;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Plans one target at a time, and warns where a change will not reach it.
 *
 * <p>A new blocker always gets a warning. The other warnings need a target that an operator manages. Any other comes from
 * files, which often leave out Registries and charts.
 */
final class TargetPlanner {
    private final DesiredState before;
    private final DesiredState after;
    private final RenderBlockers blockersBefore;
    private final RenderBlockers blockersAfter;

    private final List<PlanProblem> warnings = new ArrayList<>();

    TargetPlanner(DesiredState before, DesiredState after) {
        this.before = before;
        this.after = after;
        blockersBefore = new RenderBlockers(before.snapshot());
        blockersAfter = new RenderBlockers(after.snapshot());
    }

    TargetPlan plan(TargetResolution old, TargetResolution next) {
        ObjectKey target = next.target();
        Blockers blockers = Blockers.of(before, after, target);
        if (after.fleet().target(target).isPaused()) {
            warnings.addAll(blockers.introduced());
            return paused(
                    before.fleet(),
                    TargetPlan.between(old, next, DeliveryChange.between(before.fleet(), after.fleet(), target)));
        }
        boolean isLive = isLive(target);
        List<String> failures = isLive
                ? after.rendering(target)
                        .flatMap(TargetRendering::rendered)
                        .map(blockersAfter::failures)
                        .orElse(List.of())
                : List.of();
        boolean isRendered = blockers.after().isEmpty() && failures.isEmpty();
        TargetPlan plan;
        if (before.fleet().target(target).isPaused()) {
            plan = unpaused(old, next, isRendered);
        } else {
            boolean resumes =
                    isRendered && (isLive ? resumes(blockers, old, next) : resumesInFiles(blockers, old, next));
            plan = TargetPlan.between(
                    old,
                    next,
                    resumes
                            ? List.of(DeliveryChange.RESUMED)
                            : DeliveryChange.between(before.fleet(), after.fleet(), target));
        }
        boolean isListed = isLive && plan.change() != TargetChange.UNCHANGED;
        warnings.addAll(isListed ? blockers.all() : blockers.introduced());
        failures.forEach(failure -> warnings.add(blockers.warning(failure + "; the target receives no updates")));
        if (isListed) {
            for (Candidate release : next.accepted()) {
                blockersAfter
                        .deletion(release)
                        .ifPresent(why -> warnings.add(blockers.warning(
                                "Release " + release.release() + " gets no new chart, because " + why)));
            }
        }
        return plan;
    }

    /** Turns the changes of a target that stays paused into changes that wait. */
    static TargetPlan paused(ResolvedFleet before, TargetPlan plan) {
        return plan.paused(PausedCharts.of(before, plan.target())
                .map(PausedCharts::running)
                .orElse(plan.before()));
    }

    /** Compares with the charts that the target has kept. If their tasks are missing, the plan can only say that it resumes. */
    private TargetPlan unpaused(TargetResolution old, TargetResolution next, boolean isRendered) {
        Optional<PausedCharts> kept = PausedCharts.of(before.fleet(), next.target());
        if (kept.filter(PausedCharts::isComplete).isPresent()) {
            return TargetPlan.between(kept.get().running(), next, DeliveryChange.since(kept.get(), after.fleet()));
        }
        boolean resumes = isRendered
                && after.snapshot()
                        .find(SolarKinds.TARGET, next.target())
                        .filter(target -> !target.isTerminating())
                        .isPresent();
        return TargetPlan.between(
                kept.map(PausedCharts::running).orElse(old),
                next,
                resumes ? List.of(DeliveryChange.RESUMED) : List.of());
    }

    /** The warnings about all targets that were planned. */
    List<PlanProblem> warnings() {
        return warnings;
    }

    /** Whether an operator has written the status of the Target, or that of the Registry of a new one. */
    private boolean isLive(ObjectKey key) {
        Snapshot snapshot = after.snapshot().readable();
        return snapshot.find(SolarKinds.TARGET, key)
                .filter(target -> !target.status().isEmpty()
                        || snapshot.find(SolarKinds.REGISTRY, References.registry(target))
                                .filter(registry -> !registry.status().isEmpty())
                                .isPresent())
                .isPresent();
    }

    private static boolean resumesInFiles(Blockers blockers, TargetResolution old, TargetResolution next) {
        return !blockers.before().isEmpty()
                && !old.accepted().isEmpty()
                && !next.accepted().isEmpty();
    }

    /** Whether a target that nothing blocks after the change catches up on what it has missed. */
    private boolean resumes(Blockers blockers, TargetResolution old, TargetResolution next) {
        boolean wasBlocked = !blockers.before().isEmpty();
        return after.snapshot()
                .find(SolarKinds.TARGET, next.target())
                .filter(target -> !target.isTerminating())
                .filter(target -> !old.accepted().isEmpty() || hasBootstrap(TargetStatus.of(target.status())))
                .filter(_ -> wasBlocked || isReleasedFromDeletion(old, next))
                .filter(_ -> !waitsForDeletion(next))
                .isPresent();
    }

    /** Whether a release that kept its chart because of a deletion is rendered again, or no longer holds the others up. */
    private boolean isReleasedFromDeletion(TargetResolution old, TargetResolution next) {
        return old.accepted().stream()
                .filter(release -> blockersBefore.deletion(release).isPresent())
                .anyMatch(release -> next.accepted().stream()
                        .filter(now -> now.release().equals(release.release()))
                        .findFirst()
                        .map(now -> blockersAfter.deletion(now).isEmpty())
                        .orElseGet(() -> blockersBefore.hasNoChart(release, old.target())));
    }

    /** A release that is being deleted and has no chart holds up the whole target. */
    private boolean waitsForDeletion(TargetResolution next) {
        return next.accepted().stream()
                .anyMatch(release -> blockersAfter.deletion(release).isPresent()
                        && blockersAfter.hasNoChart(release, next.target()));
    }

    private static boolean hasBootstrap(TargetStatus status) {
        return status.conditions().stream()
                .anyMatch(condition -> Conditions.isOf(condition, ConditionType.BOOTSTRAP_READY));
    }
}
