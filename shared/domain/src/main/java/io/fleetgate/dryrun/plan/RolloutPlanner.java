package io.fleetgate.dryrun.plan;

import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.api.solar.TargetSpec;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.rollout.desired.DesiredState;
import io.fleetgate.rollout.desired.DesiredStateDiff;
import io.fleetgate.rollout.desired.affected.AffectedObjects;
import io.fleetgate.rollout.resolution.ResolvedFleet;
import io.fleetgate.rollout.resolution.ResolvedTarget;
import io.fleetgate.rollout.resolution.TargetResolution;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Plans what a change set does to the targets, and what the operator writes for them. */
final class RolloutPlanner {
    private final ResolvedFleet after;
    private final Proposed proposed;
    private final TargetScope scope;
    private final PlanSize size;
    private final AffectedObjects affected;
    private final DesiredStateDiff diff;
    private final TargetPlanner targetPlanner;
    private final List<TargetPlan> changed = new ArrayList<>();

    private RolloutPlanner(
            ResolvedFleet before, Proposed proposed, TargetScope scope, PlanSize size, Deadline deadline) {
        this.after = before.with(proposed.changeSet());
        this.proposed = proposed;
        this.scope = scope;
        this.size = size;
        this.affected = AffectedObjects.of(before.snapshot(), proposed.changeSet(), after.snapshot(), deadline);
        size.reserve(
                scope == TargetScope.ALL
                        ? after.snapshot().list(SolarKinds.TARGET).size()
                        : affected.targets().size());
        DesiredState desiredBefore = new DesiredState(before);
        DesiredState desiredAfter = new DesiredState(after);
        this.diff = new DesiredStateDiff(desiredBefore, desiredAfter, affected);
        this.targetPlanner = new TargetPlanner(desiredBefore, desiredAfter);
    }

    /** Plans every affected target. */
    static RolloutPlanner plan(
            ResolvedFleet before, Proposed proposed, TargetScope scope, PlanSize size, Deadline deadline) {
        RolloutPlanner planner = new RolloutPlanner(before, proposed, scope, size, deadline);
        planner.affectedTargets().forEach(target -> planner.add(before, target));
        return planner;
    }

    /** The fleet with the changes applied. */
    ResolvedFleet after() {
        return after;
    }

    Collection<ObjectKey> affectedTargets() {
        return affected.targets();
    }

    List<PlanProblem> problems() {
        return targetPlanner.warnings();
    }

    /** The changed targets, or all targets if the scope asks for them. */
    List<TargetPlan> targets() {
        return scope == TargetScope.ALL ? everyTarget() : List.copyOf(changed);
    }

    List<StagePlan> stages() {
        return new StagePlanner(after, size).plan(proposed.changeSet());
    }

    /**
     * The proposed writes and the operator's writes.
     *
     * @param awaitingHandoff the namespaces in which the operator does not render yet
     */
    List<ObjectPlan> writes(List<String> awaitingHandoff) {
        return new HeldWrites(Set.copyOf(awaitingHandoff), after.snapshot())
                .removedFrom(Writes.of(proposed, diff.objects()));
    }

    private void add(ResolvedFleet before, ObjectKey target) {
        ResolvedTarget resolved = after.target(target);
        TargetPlan plan = targetPlanner.plan(before.target(target).resolution(), resolved.resolution());
        size.add(resolved);
        if (plan.isChanged()) {
            changed.add(plan);
        }
        size.addObjects(diff.add(target));
    }

    private List<TargetPlan> everyTarget() {
        Map<ObjectKey, TargetPlan> plans = new TreeMap<>();
        for (FleetObject<TargetSpec> target : after.snapshot().list(SolarKinds.TARGET)) {
            ResolvedTarget resolved = after.target(target.key());
            size.add(resolved);
            TargetResolution resolution = resolved.resolution();
            TargetPlan same = TargetPlan.between(resolution, resolution, List.of());
            plans.put(target.key(), resolved.isPaused() ? TargetPlanner.paused(after, same) : same);
        }
        changed.forEach(plan -> plans.put(plan.target(), plan));
        return List.copyOf(plans.values());
    }
}
