package io.fleetgate.tenancy.preview;

import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.tenancy.TenancyKinds;
import io.fleetgate.tenancy.provision.ClaimDecision;
import io.fleetgate.tenancy.provision.ClaimState;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The admission warnings for a tenant's plan: blocking errors, and a one-line summary. The dry-run has the details. */
public final class BoundaryWarnings {

    private static final Set<ClaimState.Cause> OBSTACLES = EnumSet.of(
            ClaimState.Cause.NAME_TAKEN,
            ClaimState.Cause.DELETION_BLOCKED,
            ClaimState.Cause.NAMESPACE_TERMINATING,
            ClaimState.Cause.OBJECT_TERMINATING);

    private static final int LOSSES_SHOWN = 3;

    private BoundaryWarnings() {}

    /** Returns a warning for everything that blocks provisioning. */
    public static Stream<Problem> obstacles(TenantPlan plan) {
        return Stream.concat(
                plan.waitsFor().stream()
                        .map(what -> Problem.warning("", Reason.NOT_PROVISIONED, "provisioning is on hold: " + what)),
                plan.claims().stream()
                        .map(ClaimDecision::state)
                        .filter(state -> OBSTACLES.contains(state.cause()))
                        .map(BoundaryWarnings::obstacle));
    }

    /** At most one warning: who takes the namespace over, who loses what, and which kinds of objects change. */
    public static Stream<Problem> changes(TenantPlan plan) {
        String summary = Stream.of(succession(plan), losses(plan), objects(plan))
                .flatMap(Function.identity())
                .collect(Collectors.joining("; "));
        return summary.isEmpty() ? Stream.empty() : Stream.of(Problem.warning("", Reason.BOUNDARY_CHANGES, summary));
    }

    private static Stream<String> losses(TenantPlan plan) {
        int more = plan.losses().size() - LOSSES_SHOWN;
        return Stream.concat(
                plan.losses().stream().limit(LOSSES_SHOWN).map(loss -> loss.occupant() + " loses " + loss.what()),
                more > 0 ? Stream.of(more + (more == 1 ? " more loss" : " more losses")) : Stream.empty());
    }

    /** For example {@code in namespace shop, this creates 2 Roles and updates the namespace's labels}. */
    private static Stream<String> objects(TenantPlan plan) {
        List<String> actions = Stream.of("create", "update", "delete")
                .flatMap(action -> kinds(plan, action).map(kinds -> action + "s " + kinds).stream())
                .toList();
        return actions.isEmpty()
                ? Stream.empty()
                : Stream.of("in namespace " + plan.namespace() + ", this " + String.join(" and ", actions));
    }

    private static Optional<String> kinds(TenantPlan plan, String action) {
        return plan.objects().stream()
                .filter(object -> object.action().equals(action))
                .collect(Collectors.groupingBy(
                        object -> object.id().kind().name(), LinkedHashMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(kind -> counted(kind.getKey(), kind.getValue()))
                .reduce((first, next) -> first + ", " + next);
    }

    private static String counted(String kind, long count) {
        return kind.equals(TenancyKinds.NAMESPACE.name())
                ? "the namespace's labels"
                : count + " " + kind + (count == 1 ? "" : "s");
    }

    private static Stream<String> succession(TenantPlan plan) {
        return plan.claims().stream()
                        .anyMatch(claimDecision -> claimDecision.state().equals(ClaimState.RELEASED)
                                && claimDecision.claim().hasBegun())
                ? plan.claims().stream()
                        .filter(claimDecision ->
                                claimDecision.isHeld() && claimDecision.claim().isAuthorized())
                        .map(successor ->
                                "tenant " + successor.claim().key() + " takes over namespace " + plan.namespace())
                : Stream.empty();
    }

    private static Problem obstacle(ClaimState state) {

        return Problem.warning(
                "",
                state.isProvisioned() ? Reason.STAYS_TERMINATING : Reason.NOT_PROVISIONED,
                state.statement(),
                state.fix());
    }
}
