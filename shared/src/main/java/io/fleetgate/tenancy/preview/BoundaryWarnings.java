package io.fleetgate.tenancy.preview;

import io.fleetgate.problem.Problem;
import io.fleetgate.problem.Reason;
import io.fleetgate.tenancy.provision.ClaimState;
import io.fleetgate.tenancy.provision.Ruling;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Stream;

/** A plan of a boundary for who stores a change with {@code kubectl}: what is in the way, who loses, and then every difference. */
public final class BoundaryWarnings {

    private static final Set<ClaimState.Cause> OBSTACLES = EnumSet.of(
            ClaimState.Cause.NAME_TAKEN,
            ClaimState.Cause.DELETION_BLOCKED,
            ClaimState.Cause.NAMESPACE_TERMINATING,
            ClaimState.Cause.OBJECT_TERMINATING);

    private BoundaryWarnings() {}

    /** What keeps a boundary from becoming what is asked for. */
    public static Stream<Problem> obstacles(TenantPlan plan) {
        return Stream.concat(
                plan.waitsFor().stream()
                        .map(what -> Problem.warning(
                                "", Reason.NOT_PROVISIONED, what, "the provisioner waits until that changes")),
                plan.claims().stream()
                        .map(Ruling::state)
                        .filter(state -> OBSTACLES.contains(state.cause()))
                        .map(BoundaryWarnings::obstacle));
    }

    /** Who loses what, and each object with what appears in it or vanishes; of one that goes as a whole, only that. */
    public static Stream<Problem> changes(TenantPlan plan) {
        return Stream.concat(
                        Stream.concat(
                                succession(plan),
                                plan.losses().stream().map(loss -> loss.occupant() + " loses " + loss.what())),
                        plan.objects().stream()
                                .flatMap(object -> Stream.concat(
                                        Stream.of(object.action() + "s " + object.id()),
                                        object.after().isEmpty() ? Stream.empty() : Facts.lines(object))))
                .map(line -> Problem.warning("", Reason.BOUNDARY_CHANGES, line, ""));
    }

    private static Stream<String> succession(TenantPlan plan) {
        return plan.claims().stream()
                        .anyMatch(ruling -> ruling.state().equals(ClaimState.RELEASED)
                                && ruling.claim().hasBegun())
                ? plan.claims().stream()
                        .filter(ruling -> ruling.isHeld() && ruling.claim().isAuthorized())
                        .map(heir -> "tenant " + heir.claim().key() + " holds namespace " + plan.namespace()
                                + " from now on")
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
