package io.fleetgate.operator.oci;

import io.fleetgate.rollout.chart.artifact.RegistryOptions;
import java.util.Optional;

/** Checks or deletes one tag. It is deleted by name, or by digest if the registry requires that. */
record TagRequests(RegistryTag tag, Session session) {
    private static final String OR_KEEP_TAGS = ", or keep the tags: annotate the Registry with "
            + RegistryOptions.DELETE_TAGS + "=false, or run the operator with --delete-tags=false";

    TagResponse delete() throws RegistryException, InterruptedException {
        Reply byName = session.exchange("DELETE", tag.manifest(tag.name()));
        if (byName.status() != 400 && byName.status() != 405) {
            return interpret(byName);
        }
        Reply head = session.exchange("HEAD", tag.manifest(tag.name()));
        if (!head.isSuccess()) {
            return head.status() == 404 ? absent() : failed(head);
        }
        Optional<String> digest = head.digest();
        return digest.isPresent() ? interpret(session.exchange("DELETE", tag.manifest(digest.get()))) : failed(byName);
    }

    /** Checks whether the tag exists. It is absent only if a registry confirms that. A 429 or 5xx is a failure. */
    TagResponse check() throws RegistryException, InterruptedException {
        Reply head = session.exchange("HEAD", tag.manifest(tag.name()));
        if (head.status() == 404) {
            return absent();
        }
        return head.status() == 429 || head.status() >= 500 ? failed(head, "when checking") : new TagResponse.Present();
    }

    private static boolean isAuthorization(Reply reply) {
        return reply.status() == 401 || reply.status() == 403;
    }

    /** Interprets the response to a delete. If a proxy could have sent it, checks whether the tag still exists. */
    private TagResponse interpret(Reply deletion) throws RegistryException, InterruptedException {
        if (deletion.isAccepted()) {
            return new TagResponse.Deleted();
        }
        if (deletion.isUnknownError()) {
            return new TagResponse.Absent();
        }
        boolean isAmbiguous = deletion.isSuccess() || deletion.status() == 404;
        if (!isAmbiguous) {
            return failed(deletion);
        }
        Reply head = session.exchange("HEAD", tag.manifest(tag.name()));
        if (head.status() != 404) {
            return head.isSuccess() ? failed(deletion) : failed(head, "when checking");
        }
        TagResponse absent = absent();
        return deletion.isSuccess() && absent instanceof TagResponse.Absent ? new TagResponse.Deleted() : absent;
    }

    /** Confirms that a bare 404 came from a registry. */
    private TagResponse absent() throws RegistryException, InterruptedException {
        Reply version = session.exchange("GET", tag.root());
        if (version.isOfRegistry()) {
            return new TagResponse.Absent();
        }
        String message =
                tag.host() + " returned HTTP 404 for " + tag.phrase() + " and " + version.phrase() + " for /v2/";
        if (isAuthorization(version)) {
            return new TagResponse.Failed(
                    TagResponse.Fault.CREDENTIALS,
                    message + ", so it may be hiding the tag: " + session.loginAdvice() + OR_KEEP_TAGS);
        }
        return new TagResponse.Failed(
                TagResponse.Fault.REGISTRY,
                message + ", so it does not look like a registry; correct spec.hostname of the Registry,"
                        + " or check the proxy in front of it");
    }

    private TagResponse failed(Reply reply) {
        return failed(reply, "when deleting");
    }

    /** {@code request} completes the message between the status and the tag, such as "when deleting". */
    private TagResponse failed(Reply reply, String request) {
        String message = tag.host() + " returned HTTP " + reply.phrase() + " " + request + " " + tag.phrase() + ": ";
        if (isAuthorization(reply)) {
            return new TagResponse.Failed(
                    TagResponse.Fault.CREDENTIALS, message + session.loginAdvice() + OR_KEEP_TAGS);
        }
        return new TagResponse.Failed(TagResponse.Fault.REGISTRY, message + advice(reply));
    }

    private static String advice(Reply reply) {
        if (reply.isRedirect()) {
            return "it redirects to " + reply.destination()
                    + ", and redirects are not followed; correct spec.hostname or spec.plainHTTP of the Registry";
        }
        return switch (reply.status()) {
            case 400, 405 -> "it does not allow deleting manifests; enable deletion in the registry" + OR_KEEP_TAGS;
            case 404 -> "the tag still exists; enable deletion in the registry" + OR_KEEP_TAGS;
            default -> "retrying; check the registry's health if the error persists";
        };
    }
}
