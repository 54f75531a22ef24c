package io.fleetgate.dryrun.plan;

import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.store.ChangeSet;
import io.fleetgate.core.store.Completeness;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.tenancy.TenancyKinds;
import io.fleetgate.tenancy.TenantPolicy;
import io.fleetgate.tenancy.boundary.StoredBoundary;
import io.fleetgate.tenancy.preview.BoundaryWarnings;
import io.fleetgate.tenancy.preview.TenantPlan;
import io.fleetgate.tenancy.preview.TenantPlanner;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Plans the effect of a change set on tenant boundaries.
 *
 * @param base the stored objects, with the proposed Namespaces, Roles, bindings, quotas and limits applied
 */
record Boundaries(TenantPlanner planner, Snapshot base, ChangeSet changes) {

    /**
     * The part of a plan that belongs to tenancy.
     *
     * @param awaitingHandoff the namespaces of affected targets that are not handed over after the changes
     */
    record Part(List<TenantPlan> tenants, List<String> awaitingHandoff, List<PlanProblem> problems) {}

    static Boundaries of(TenantPolicy policy, Snapshot stored, List<Proposal> proposals, ChangeSet changes) {
        Snapshot base = stored;
        for (Proposal proposal : proposals) {
            if (TenancyKinds.OF_BOUNDARIES.contains(proposal.kind())
                    && stored.completeness(proposal.kind()).equals(Completeness.COMPLETE)) {
                base = after(proposal, base);
            }
        }
        return new Boundaries(new TenantPlanner(policy), base, changes);
    }

    Part plan(Collection<ObjectKey> affectedTargets, PlanSize size, Deadline deadline) {
        List<TenantPlan> tenants = planner.plan(base, changes, deadline);
        tenants.forEach(tenant -> size.addObjects(tenant.objects().size()));
        List<String> awaitingHandoff = awaitingHandoff(affectedTargets);
        return new Part(tenants, awaitingHandoff, problems(tenants, awaitingHandoff));
    }

    private List<String> awaitingHandoff(Collection<ObjectKey> targets) {
        return targets.stream()
                .map(ObjectKey::namespace)
                .distinct()
                .filter(namespace -> !planner.isHandedOver(base, changes, namespace))
                .toList();
    }

    /**
     * Warnings, reported on the Namespace, about boundaries that cannot be provisioned and targets that therefore
     * cannot be rendered.
     */
    private List<PlanProblem> problems(List<TenantPlan> plans, List<String> awaitingHandoff) {
        return Stream.concat(
                        plans.stream()
                                .flatMap(plan -> BoundaryWarnings.obstacles(plan)
                                        .map(problem -> about(plan.namespace(), problem))),
                        awaitingHandoff.stream().map(namespace -> about(namespace, notHandedOver(namespace))))
                .toList();
    }

    private Problem notHandedOver(String namespace) {
        return Problem.warning(
                "",
                Reason.RENDERING_BLOCKED,
                "is not handed over to a tenant, so no charts are rendered for its targets",
                planner.policy().protects(namespace)
                        ? "move the targets to a namespace that has a tenant; this namespace is protected and cannot have one"
                        : "create an OpenBaoTenant for it");
    }

    /**
     * Applying over a Namespace or an object that the operator manages keeps the operator's fields and field manager.
     */
    private static Snapshot after(Proposal proposal, Snapshot snapshot) {
        boolean isNamespace = proposal.kind().equals(TenancyKinds.NAMESPACE);
        boolean stays = snapshot.find(proposal.kind(), proposal.key())
                .filter(stored -> isNamespace || StoredBoundary.isOurs(stored))
                .isPresent();
        return switch (proposal) {
            case Proposal.Apply apply -> stays ? snapshot : snapshot.with(apply.object());
            case Proposal.Delete delete -> snapshot.without(delete.kind(), delete.key());
        };
    }

    private static PlanProblem about(String namespace, Problem problem) {
        return new PlanProblem(new ObjectId(TenancyKinds.NAMESPACE, new ObjectKey("", namespace)), problem, 0, 0);
    }
}
