package io.fleetgate.tenancy.provision;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.text.FirstFew;
import io.fleetgate.tenancy.boundary.Allowlist;
import io.fleetgate.tenancy.boundary.Boundary;
import io.fleetgate.tenancy.boundary.BoundaryObject;
import io.fleetgate.tenancy.boundary.StoredBoundary;
import io.fleetgate.tenancy.claim.Claim;
import io.fleetgate.tenancy.claim.Targeting;
import io.fleetgate.tenancy.provision.ClaimState.Cause;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Plans the writes that create or repair a boundary. A blocked namespace is not handed over. If it already was, all
 * unaffected objects are still reconciled, so that a tenant cannot escape its quota by causing an error.
 */
final class BoundaryUpdate {

    private static final List<String> IMMUTABLE = List.of("/roleRef", "/spec/scopes");

    private final Claim holder;
    private final StoredBoundary stored;
    private final Boundary wanted;
    private final List<Problem> problems;

    BoundaryUpdate(Claim holder, StoredBoundary stored) {
        this.holder = holder;
        this.stored = stored;
        this.wanted = Boundary.of(holder, Allowlist.of(stored.occupants()));
        this.problems = problems(holder);
    }

    ProvisioningWork work() {
        Optional<ClaimState> blocker = blocker();
        if (!problems.isEmpty() && stored.isEmpty()) {
            return ProvisioningWork.waiting(holder, blocker.orElseThrow());
        }
        boolean grants = blocker.isEmpty()
                || stored.find(BoundaryObject.MARKER)
                        .filter(StoredBoundary::hasOurLabel)
                        .isPresent();
        List<BoundaryObject> pieces = Stream.of(BoundaryObject.values())
                .filter(piece -> !isInvalid(piece))
                .toList();
        List<BoundaryStep> steps = new ArrayList<>(label().stream().toList());
        pieces.reversed().forEach(piece -> removal(piece).ifPresent(steps::add));
        pieces.stream()
                .filter(piece -> grants
                        || piece.isCeiling()
                        || (piece != BoundaryObject.MARKER && stored.ours(piece).isPresent()))
                .forEach(piece -> write(piece).ifPresent(steps::add));
        return new ProvisioningWork(new ClaimDecision(holder, blocker.orElseGet(this::provisioned), true), steps);
    }

    private static List<Problem> problems(Claim holder) {
        List<Problem> problems = new ArrayList<>(holder.problems());
        holder.tenant().defects().stream().filter(Problem::isError).forEach(problems::add);
        if (!holder.namespace().equals(holder.tenant().spec().targetNamespace())) {
            problems.add(Targeting.immutable(holder.namespace()));
        }
        return problems;
    }

    private Optional<ClaimState> blocker() {
        if (!problems.isEmpty()) {
            return Optional.of(ClaimState.refused(problems));
        }
        return wanted.pieces().keySet().stream()
                .filter(this::isForeign)
                .findFirst()
                .map(this::nameTaken)
                .or(() -> Stream.of(BoundaryObject.values())
                        .flatMap(piece -> stored.ours(piece).stream())
                        .filter(FleetObject::isTerminating)
                        .findFirst()
                        .map(ClaimState::waitingFor));
    }

    private ClaimState nameTaken(BoundaryObject piece) {
        return Cause.NAME_TAKEN.because(
                piece.in(stored.name()) + " exists and is not managed by the provisioner",
                "delete it, or label it to have it overwritten: kubectl label "
                        + piece.kind().name().toLowerCase(Locale.ROOT) + " " + piece.objectName() + " --namespace "
                        + stored.name() + " --overwrite "
                        + Boundary.MANAGED_BY + "=" + Boundary.OPERATOR);
    }

    private ClaimState provisioned() {
        return holder.tenant().isTerminating()
                ? Cause.DELETION_BLOCKED.because(
                        "the namespace stays provisioned because it contains "
                                + FirstFew.of(stored.occupants().stream().map(ObjectId::of)),
                        "delete these objects first")
                : Cause.PROVISIONED.because("namespace " + stored.name() + " is handed over");
    }

    private Optional<BoundaryStep> label() {
        return stored.labels().entrySet().containsAll(wanted.labels().entrySet())
                ? Optional.empty()
                : stored.namespace().map(namespace -> new BoundaryStep.Label(namespace, wanted.labels()));
    }

    private Optional<BoundaryStep> removal(BoundaryObject piece) {
        return stored.ours(piece)
                .filter(object -> !wanted.pieces().containsKey(piece) && !object.isTerminating())
                .map(BoundaryStep.Delete::new);
    }

    /** Never binds a Role that the provisioner does not manage. */
    private Optional<BoundaryStep> write(BoundaryObject piece) {
        ObjectNode document = wanted.pieces().get(piece);
        if (document == null
                || isForeign(piece)
                || piece.role().filter(this::isForeign).isPresent()) {
            return Optional.empty();
        }
        Optional<FleetObject<JsonNode>> object = stored.find(piece);
        return object.isEmpty()
                ? Optional.of(new BoundaryStep.Create(piece.in(stored.name()), piece, document))
                : repair(piece, object.get(), document);
    }

    private static Optional<BoundaryStep> repair(BoundaryObject piece, FleetObject<?> object, ObjectNode document) {
        if (StoredBoundary.ourPart(object).equals(document)) {
            return Optional.empty();
        }
        if (IMMUTABLE.stream().allMatch(field -> object.document().at(field).equals(document.at(field)))) {
            return Optional.of(new BoundaryStep.Update(ObjectId.of(object), piece, object, document));
        }
        return object.isTerminating()
                ? Optional.empty()
                : Optional.of(new BoundaryStep.Replace(ObjectId.of(object), piece, object, document));
    }

    private boolean isForeign(BoundaryObject piece) {
        return stored.find(piece).isPresent() && stored.ours(piece).isEmpty();
    }

    /** The quota or limit range is left unchanged while its spec is invalid. */
    private boolean isInvalid(BoundaryObject piece) {
        String field = piece == BoundaryObject.QUOTA ? "spec.quota" : "spec.limitRange";
        return piece.isCeiling()
                && problems.stream()
                        .anyMatch(problem -> problem.path().startsWith(field)
                                || Set.of("spec", Targeting.PATH).contains(problem.path()));
    }
}
