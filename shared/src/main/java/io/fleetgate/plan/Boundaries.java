package io.fleetgate.plan;

import io.fleetgate.object.ObjectId;
import io.fleetgate.object.ObjectKey;
import io.fleetgate.problem.Problem;
import io.fleetgate.problem.Reason;
import io.fleetgate.store.Allowance;
import io.fleetgate.store.ChangeSet;
import io.fleetgate.store.Completeness;
import io.fleetgate.store.Snapshot;
import io.fleetgate.tenancy.TenancyKinds;
import io.fleetgate.tenancy.TenantPolicy;
import io.fleetgate.tenancy.preview.BoundaryWarnings;
import io.fleetgate.tenancy.preview.TenantPlan;
import io.fleetgate.tenancy.preview.TenantPlanner;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a change set has to do with tenants.
 *
 * @param base with the namespaces that the set creates
 */
record Boundaries(TenantPlanner planner, Snapshot base, ChangeSet changes) {

    static Boundaries of(TenantPolicy policy, Snapshot stored, List<Proposal> proposals, ChangeSet changes) {
        Snapshot base = stored;
        boolean knowsNamespaces = stored.completeness(TenancyKinds.NAMESPACE).equals(Completeness.COMPLETE);
        for (Proposal proposal : proposals) {
            if (knowsNamespaces
                    && proposal instanceof Proposal.Apply apply
                    && apply.kind().equals(TenancyKinds.NAMESPACE)
                    && stored.find(TenancyKinds.NAMESPACE, apply.key()).isEmpty()) {
                base = base.with(apply.object());
            }
        }
        return new Boundaries(new TenantPlanner(policy), base, changes);
    }

    List<TenantPlan> plans(Allowance allowance) {
        return planner.plan(base, changes, allowance);
    }

    /** What keeps boundaries from being provisioned, and targets from being rendered because theirs is not; said of the namespaces. */
    List<PlanProblem> problems(List<TenantPlan> plans, Collection<ObjectKey> targets) {
        Problem notHandedOver = Problem.warning(
                "",
                Reason.RENDERING_BLOCKED,
                "is not handed over, so nothing is rendered for the targets in it",
                "create an OpenBaoTenant for it");
        return Stream.concat(
                        plans.stream()
                                .flatMap(plan -> BoundaryWarnings.obstacles(plan)
                                        .map(problem -> about(plan.namespace(), problem))),
                        targets.stream()
                                .map(ObjectKey::namespace)
                                .distinct()
                                .filter(namespace -> !planner.isHandedOver(base, changes, namespace))
                                .map(namespace -> about(namespace, notHandedOver)))
                .toList();
    }

    private static PlanProblem about(String namespace, Problem problem) {
        return new PlanProblem(new ObjectId(TenancyKinds.NAMESPACE, new ObjectKey("", namespace)), problem, 0, 0);
    }
}
