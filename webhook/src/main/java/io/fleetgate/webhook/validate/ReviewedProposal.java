package io.fleetgate.webhook.validate;

import io.fleetgate.core.document.Document;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.object.KindCatalog;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Change;
import io.fleetgate.dryrun.plan.Proposal;
import io.fleetgate.webhook.http.ErrorCode;

/** Converts an AdmissionReview in a dry-run request to a proposal, with the same parser as {@code /validate}. */
public final class ReviewedProposal {
    private static final ReviewReader READER = new ReviewReader(_ -> true);

    private ReviewedProposal() {}

    /**
     * Reads a review.
     *
     * @throws io.fleetgate.webhook.http.ProblemException if it is malformed, or is for a subresource or a connection
     */
    public static Proposal read(Document review, KindCatalog kinds) {
        AdmissionRequest request = READER.read(review.json());
        if (!request.concernsObject()) {
            throw ErrorCode.MALFORMED_REVIEW.refusal("the AdmissionReview is for "
                    + (request.subResource().isEmpty() ? "a connection" : "the subresource " + request.subResource())
                    + ", which a dry-run cannot plan; remove this review");
        }
        Kind<?> kind = kinds.find(request.groupKind())
                .filter(known -> known.version().equals(request.version()))
                .orElseGet(() -> Kind.unknown(request.groupKind(), request.version()));
        if (request.operation() == Operation.DELETE && request.oldObject() == null) {
            return delete(kind, new ObjectKey(request.namespace(), request.name()), review);
        }
        return switch (RequestedChange.of(kind, request)) {
            case Change.Create(FleetObject<?> after) -> apply(after, review);
            case Change.Update(FleetObject<?> _, FleetObject<?> after) -> apply(after, review);
            case Change.Delete(FleetObject<?> before) -> delete(kind, before.key(), review);
        };
    }

    private static Proposal apply(FleetObject<?> object, Document review) {
        requireIdentity(object.kind(), object.key());
        return Proposal.Apply.whole(object, review.part("request.object", object.document()));
    }

    private static Proposal delete(Kind<?> kind, ObjectKey key, Document review) {
        requireIdentity(kind, key);
        return new Proposal.Delete(kind, key, review.index(), review.line());
    }

    private static void requireIdentity(Kind<?> kind, ObjectKey key) {
        if (key.name().isEmpty() || (kind.isKnown() && key.namespace().isEmpty())) {
            throw ErrorCode.MALFORMED_REVIEW.refusal(
                    "the object has no name or no namespace; set request.name and request.namespace, or set both in its metadata");
        }
    }
}
