package io.fleetgate.dryrun.plan;

import io.fleetgate.dryrun.plan.rendered.RenderedPlan;
import io.fleetgate.rollout.resolution.ResolvedTarget;
import io.fleetgate.rollout.resolution.TargetResolution;
import java.util.List;

/**
 * Estimates the memory of a plan. The constants are rounded up from heap measurements of fleet-wide plans. A typical
 * amount per target is reserved up front, so that if two plans do not fit together, one is refused at the start instead
 * of both failing midway.
 */
final class PlanSize {
    private static final long ORDINARY_TARGET = 9_000;
    private static final long TARGET = 1_500;
    private static final long CANDIDATE = 300;
    private static final long REJECTION = 500;
    private static final long OBJECT = 2_000;

    private final PlanBudget budget;
    private int targets;
    private long taken;
    private long needed;

    PlanSize(PlanBudget budget) {
        this.budget = budget;
    }

    /**
     * Reserves the typical amount for this many targets.
     *
     * @throws PlanTooLargeException if the budget is too small
     */
    void reserve(int count) {
        targets = count;
        require(count * ORDINARY_TARGET);
    }

    void add(ResolvedTarget target) {
        TargetResolution resolution = target.resolution();
        add(TARGET
                + resolution.accepted().size() * CANDIDATE
                + resolution.rejected().size() * REJECTION);
    }

    void addObjects(int more) {
        add(more * OBJECT);
    }

    void addRendered(List<RenderedPlan> plans) {
        plans.forEach(plan -> add(plan.characters()));
    }

    private void add(long bytes) {
        needed += bytes;
        require(needed);
    }

    private void require(long bytes) {
        if (bytes > taken) {
            if (!budget.tryTake(bytes - taken)) {
                throw new PlanTooLargeException(targets);
            }
            taken = bytes;
        }
    }
}
