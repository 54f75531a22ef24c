package io.fleetgate.dryrun.plan;

import io.fleetgate.admission.AdmissionRules;
import io.fleetgate.admission.Feature;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.dryrun.plan.rendered.WatchedConfigs;
import io.fleetgate.rollout.resolution.ResolvedFleet;
import io.fleetgate.rollout.resolution.RolloutPolicy;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Computes the effect of a set of proposals on a fleet. A pure function that validates the set as one final state. */
public final class Planner {
    private final AdmissionRules rules;
    private final RolloutPolicy policy;
    private final Set<Feature> disabled;

    public Planner(AdmissionRules rules, RolloutPolicy policy) {
        this(rules, policy, Set.of());
    }

    public Planner(AdmissionRules rules, RolloutPolicy policy, Set<Feature> disabled) {
        this.rules = rules;
        this.policy = policy;
        this.disabled = disabled;
    }

    /** The features whose objects a dry-run reports instead of planning them. */
    public Set<Feature> disabled() {
        return disabled;
    }

    /**
     * Plans proposals that name each object at most once.
     *
     * @throws io.fleetgate.core.store.UndecidableException if a needed kind is not synced
     */
    public Plan plan(Snapshot base, List<Proposal> proposals, TargetScope scope) {
        return plan(base, WatchedConfigs.NONE, proposals, scope, Deadline.UNLIMITED, PlanBudget.UNLIMITED);
    }

    /**
     * Also plans the objects that configs watch, within a deadline and a memory budget.
     *
     * @throws io.fleetgate.core.store.UndecidableException also if watched objects are not synced, or on timeout
     * @throws PlanTooLargeException if the plan exceeds the budget
     */
    public Plan plan(
            Snapshot base,
            WatchedConfigs watched,
            List<Proposal> proposals,
            TargetScope scope,
            Deadline deadline,
            PlanBudget budget) {
        return unredacted(base, watched, proposals, scope, deadline, budget).redacted();
    }

    /** Plans without redacting Secret values. */
    public UnredactedPlan unredacted(
            Snapshot base,
            WatchedConfigs watched,
            List<Proposal> proposals,
            TargetScope scope,
            Deadline deadline,
            PlanBudget budget) {
        WatchedProposals configs = WatchedProposals.of(watched, proposals);
        Proposed proposed = Proposed.compare(base, configs.rest());
        ResolvedFleet before = new ResolvedFleet(base, policy, deadline);
        PlanSize size = new PlanSize(budget);

        RolloutPlanner rollout = RolloutPlanner.plan(before, proposed, scope, size, deadline);
        WatchedProposals.Part templates = configs.plan(base, proposed, size, deadline);
        Boundaries.Part tenancy = Boundaries.of(rules.tenantPolicy(), base, proposals, proposed.changeSet())
                .plan(rollout.affectedTargets(), size, deadline);

        List<ObjectPlan> objects = sorted(rollout.writes(tenancy.awaitingHandoff()), templates.writes());
        List<PlanProblem> featureProblems = Stream.of(rollout.problems(), templates.problems(), tenancy.problems())
                .flatMap(List::stream)
                .toList();
        List<PlanProblem> problems = new PlanValidator(rules, before, rollout.after(), proposed)
                .validate(rollout.affectedTargets(), featureProblems);
        deadline.check();
        Plan plan = new Plan(
                problems,
                rollout.targets(),
                rollout.stages(),
                objects,
                templates.rendered().plans(),
                templates.applied(),
                tenancy.tenants(),
                proposed.notes());
        return new UnredactedPlan(plan, templates.rendered().secrets());
    }

    private static List<ObjectPlan> sorted(List<ObjectPlan> fleet, List<ObjectPlan> watched) {
        return Stream.concat(fleet.stream(), watched.stream())
                .sorted(Comparator.comparing(ObjectPlan::id))
                .toList();
    }
}
