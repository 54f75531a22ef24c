package io.fleetgate.operator.runtime.gateway;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.List;

/** The result of a write, as far as it is known. Its messages quote no object content and are safe to log. */
public sealed interface Outcome {
    /** The error message for a write that was based on outdated state. */
    String CHANGED = "has changed since it was read; retrying";

    /** Why the write failed, to follow the name of the object. Call it only for a failure. */
    default String errorMessage() {
        return switch (this) {
            case Refused(int status, String _, String message) ->
                "the API server answered HTTP " + status + ": " + message;
            case NamespaceTerminating _ -> "its namespace does not exist, or is being deleted";
            case KindNotServed _ -> "the API server does not serve it; install its CRD";
            case Conflict _, Gone _, Replaced _ -> CHANGED;
            case Contended _ -> "other field managers own some of its fields";
            case Throttled _ -> "the API server is throttling requests";
            case Unknown(String cause) -> cause;
            case Postponed(String why, var _) -> why;
            case NotLeading _ -> "this replica is not the leader";
            case Written _, Deleted _ -> throw new IllegalStateException("the write did not fail");
        };
    }

    /**
     * The write succeeded.
     *
     * @param stored the object as it is stored now; after a delete, finalizers can still hold it
     */
    record Written(ObjectNode stored) implements Outcome {}

    /** The write removed the object, by deleting it or by removing its last finalizer. */
    record Deleted() implements Outcome {}

    /** Not applied: the object no longer exists. Another object may have its name. */
    record Gone() implements Outcome {}

    /**
     * A status was written to a newer object with the same name. Reconciling that object corrects it.
     *
     * @param stored the newer object as it is stored now
     */
    record Replaced(ObjectNode stored) implements Outcome {}

    /** Not applied: the write was based on outdated state. Reconciling again resolves it. */
    record Conflict(Why why) implements Outcome {
        /** The cause of the conflict. */
        public enum Why {
            /** The object has changed. */
            STALE,
            /** An object with that name exists. It may be terminating. */
            EXISTS,
            /** Other field managers own some of the fields. */
            OWNED,
            /** The conflict is on another object that the API server updates with this one, such as a ResourceQuota. */
            ELSEWHERE
        }
    }

    /**
     * Other field managers owned fields of the operator, so the write was repeated with force.
     *
     * @param contenders the other managers; at least one
     * @param then the outcome of the forced write
     */
    record Contended(List<Contender> contenders, Outcome then) implements Outcome {}

    /**
     * The API server rejected the write. A retry fails too, until something else changes.
     *
     * @param reason the API server's reason code; empty if it gave none
     * @param message one line, with field values redacted
     */
    record Refused(int status, String reason, String message) implements Outcome {
        /** The reason for a change to an immutable field, for which the API server has no code. */
        public static final String IMMUTABLE = "Immutable";
    }

    /** Not applied: the API server is overloaded and asks the client to wait. */
    record Throttled(Duration retryAfter) implements Outcome {}

    /** Not created: the namespace is terminating or does not exist. */
    record NamespaceTerminating() implements Outcome {}

    /** Not applied: the API server does not serve the kind. Its CRD is terminating or missing. */
    record KindNotServed() implements Outcome {}

    /** The write may or may not have been applied. Reconciling again later is safe. */
    record Unknown(String cause) implements Outcome {}

    /**
     * Not sent: the write waits for something else, such as a registry request.
     *
     * @param why a human-readable reason
     * @param retryAfter when to reconcile again
     */
    record Postponed(String why, Duration retryAfter) implements Outcome {}

    /** Not sent: this replica is not the leader. */
    record NotLeading() implements Outcome {}

    /**
     * A conflicting field manager.
     *
     * @param fields the field paths, in server-side apply notation
     */
    record Contender(String manager, List<String> fields) {}
}
