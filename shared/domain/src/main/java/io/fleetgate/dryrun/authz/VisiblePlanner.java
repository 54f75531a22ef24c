package io.fleetgate.dryrun.authz;

import io.fleetgate.api.catalog.FleetgateKinds;
import io.fleetgate.api.haptic.HapticKinds;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.kinds.KindScope;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.store.Completeness;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.dryrun.plan.Plan;
import io.fleetgate.dryrun.plan.PlanBudget;
import io.fleetgate.dryrun.plan.PlanProblem;
import io.fleetgate.dryrun.plan.Planner;
import io.fleetgate.dryrun.plan.Proposal;
import io.fleetgate.dryrun.plan.TargetScope;
import io.fleetgate.dryrun.plan.UnknownKinds;
import io.fleetgate.dryrun.plan.UnredactedPlan;
import io.fleetgate.dryrun.plan.rendered.WatchedConfigs;
import io.fleetgate.rollout.reference.References;
import io.fleetgate.templates.watched.watch.GroupVersionResource;
import io.fleetgate.templates.watched.watch.ResourceNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans twice, over all objects and over those that the caller may read, and shows what both plans agree on. The
 * verdict comes from the full plan.
 */
public record VisiblePlanner(
        Planner planner,
        Snapshot whole,
        WatchedConfigs watched,
        CallerPermissions permissions,
        Deadline time,
        PlanBudget budget) {
    /**
     * Rejects proposals for fleet objects that the caller may not read.
     *
     * @throws ForbiddenException regardless of whether the objects exist
     */
    public void authorize(List<Proposal> proposals) {
        proposals.stream()
                .filter(proposal -> proposal.kind().isKnown())
                .forEach(proposal ->
                        permissions.require(proposal.kind(), proposal.key().namespace()));
    }

    /**
     * Plans a non-empty list of proposals.
     *
     * @throws ForbiddenException if the caller may not read an object that affects the plan, or the resources that a
     *     proposed config watches
     */
    public Plan plan(List<Proposal> proposals, TargetScope scope) {
        if (permissions.isUnlimited()) {
            return planner.plan(whole, withProposedConfigs(proposals), proposals, scope, time, budget);
        }
        authorize(proposals);
        Map<Boolean, List<Proposal>> byPermission =
                proposals.stream().collect(Collectors.partitioningBy(readable(proposals)));
        byPermission.getOrDefault(false, List.of()).forEach(this::refuseIfWatched);
        List<PlanProblem> misspelt = new ArrayList<>();
        List<Proposal> unread = new ArrayList<>();
        for (Proposal proposal : byPermission.getOrDefault(false, List.of())) {
            UnknownKinds.problem(proposal, watched.apis())
                    .ifPresentOrElse(
                            problem -> misspelt.add(PlanProblem.at(proposal, problem)), () -> unread.add(proposal));
        }
        return shown(byPermission.getOrDefault(true, List.of()), scope, proposals.getFirst())
                .with(misspelt)
                .withNotes(UnknownKinds.note(unread, "you may not list the kind, and no config watches it"));
    }

    /** A proposed CRD may map a kind to another resource. The caller then needs permission for both. */
    private Predicate<Proposal> readable(List<Proposal> proposals) {
        ResourceNames renamed = names(proposals.stream()
                .filter(proposal -> isReadable(proposal, watched.names()))
                .toList());
        return proposal -> isReadable(proposal, watched.names()) && isReadable(proposal, renamed);
    }

    /**
     * Ignoring a watched object could change the verdict. The watched namespaces are not checked, so that they are not
     * revealed.
     */
    private void refuseIfWatched(Proposal unread) {
        GroupVersionResource resource = resource(unread, watched.names());
        if (!watched.completeness().equals(Completeness.COMPLETE)) {
            throw UndecidableException.notKnown(HapticKinds.TEMPLATE_CONFIG.name(), watched.completeness());
        }
        if (new VisibleConfigs(watched, permissions)
                .watchers(Set.of(resource))
                .findAny()
                .isPresent()) {
            throw new ForbiddenException(resource.resource(), unread.key().namespace());
        }
    }

    private boolean isReadable(Proposal proposal, ResourceNames names) {
        boolean isInNamespace =
                watched.apis().of(proposal.kind().apiVersion(), proposal.kind().name()) != KindScope.CLUSTER;
        return proposal.kind().isKnown()
                || permissions.mayList(
                        resource(proposal, names),
                        isInNamespace ? proposal.key().namespace() : CallerPermissions.CLUSTER_WIDE);
    }

    private Plan shown(List<Proposal> proposals, TargetScope scope, Proposal first) {
        versions(proposals, HapticKinds.TEMPLATE_CONFIG).forEach(new VisibleConfigs(watched, permissions)::require);
        WatchedConfigs read = withProposedConfigs(proposals);
        VisibleConfigs configs = new VisibleConfigs(read, permissions);
        ResourceNames names = names(proposals);
        Set<GroupVersionResource> resources = proposals.stream()
                .filter(proposal -> !proposal.kind().isKnown())
                .map(proposal -> resource(proposal, names))
                .collect(Collectors.toSet());
        WatchedConfigs visibleConfigs = configs.watching(resources);
        Snapshot visible = new VisibleFleet(whole, permissions, time, budget)
                .around(proposals.stream()
                        .map(proposal -> proposal.key().namespace())
                        .distinct()
                        .toList());

        UnredactedPlan derivable = planner.unredacted(visible, visibleConfigs, proposals, scope, time, budget);
        boolean isAll = visible.equals(whole)
                && visibleConfigs.configs().size()
                        == configs.watchers(resources).count();
        Plan all = isAll
                ? derivable.plan()
                : planner.unredacted(whole, read.with(read.configs(), Optional.empty()), proposals, scope, time, budget)
                        .plan();

        FilteredPlan filtered = new FilteredPlan(all, derivable.plan(), permissions);
        boolean grantsToHidden = grantsToHiddenObjects(proposals);
        Plan shown = grantsToHidden ? filtered.plan(scope).withoutOperatorWrites() : filtered.plan(scope);
        List<PlanProblem> notes = new ArrayList<>(filtered.denials(shown, proposals));
        if (grantsToHidden || filtered.lacksSomething(shown) || refersToHiddenTarget(proposals)) {
            notes.add(PlanProblem.at(first, Problem.warning("", Reason.HIDDEN, CallerPermissions.HIDDEN)));
        }
        return new UnredactedPlan(shown.with(notes), derivable.secrets()).redacted();
    }

    /**
     * A binding can name a target without a grant. The note must not depend on whether the target exists, or callers
     * could probe for it.
     */
    private boolean refersToHiddenTarget(List<Proposal> proposals) {
        return !Stream.concat(
                        versions(proposals, SolarKinds.RELEASE_BINDING).map(References::target),
                        versions(proposals, SolarKinds.REGISTRY_BINDING).map(References::boundTarget))
                .allMatch(new VisibleResolutions(permissions)::shows);
    }

    /**
     * A grant needs no consent from the namespaces that it names. The operator's writes would reveal whether they have
     * referring objects.
     */
    private boolean grantsToHiddenObjects(List<Proposal> proposals) {
        return versions(proposals, SolarKinds.REFERENCE_GRANT)
                .filter(grant -> whole.find(SolarKinds.REFERENCE_GRANT, grant.key())
                        .filter(stored -> stored.spec().equals(grant.spec()))
                        .isEmpty())
                .flatMap(grant -> grant.spec().from().stream())
                .anyMatch(from -> FleetgateKinds.CATALOG
                        .find(from.kind())
                        .filter(kind -> !permissions.mayList(kind, from.namespace()))
                        .isPresent());
    }

    /** The proposed objects of a kind, and the stored objects that they replace or delete. */
    private <S> Stream<FleetObject<S>> versions(List<Proposal> proposals, Kind<S> kind) {
        return proposals.stream()
                .filter(proposal -> proposal.kind().isKnown() && proposal.kind().equals(kind))
                .flatMap(proposal ->
                        Stream.concat(given(proposal).map(kind::cast), whole.find(kind, proposal.key()).stream()));
    }

    private WatchedConfigs withProposedConfigs(List<Proposal> proposals) {
        return watched.proposing(
                proposals.stream().flatMap(VisiblePlanner::given).toList());
    }

    private ResourceNames names(List<Proposal> proposals) {
        return watched.names()
                .with(proposals.stream()
                        .flatMap(VisiblePlanner::given)
                        .map(FleetObject::document)
                        .toList());
    }

    private static Stream<FleetObject<?>> given(Proposal proposal) {
        return proposal instanceof Proposal.Apply apply ? Stream.of(apply.object()) : Stream.empty();
    }

    private static GroupVersionResource resource(Proposal proposal, ResourceNames names) {
        return names.of(proposal.kind().groupKind(), proposal.kind().version());
    }
}
