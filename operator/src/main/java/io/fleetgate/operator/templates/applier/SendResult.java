package io.fleetgate.operator.templates.applier;

import io.fleetgate.templates.apply.ApplyError;
import io.fleetgate.templates.apply.ApplyError.Cause;
import io.fleetgate.templates.apply.FieldConflict;
import io.fleetgate.templates.apply.live.LiveObject;
import java.util.List;
import java.util.Optional;

/** The result of one write, reduced to the cases that the applier distinguishes. */
sealed interface SendResult {
    /** The write succeeded. After a delete, the stored object is terminating. */
    record Stored(LiveObject live) implements SendResult {}

    /** The write removed the object. */
    record Deleted() implements SendResult {}

    /**
     * The write failed, or its outcome is unknown.
     *
     * @param conflicts empty unless other field managers own fields that the write changes
     */
    record Failed(ApplyError error, List<FieldConflict> conflicts) implements SendResult {
        public Failed(ApplyError error) {
            this(error, List.of());
        }
    }

    default Optional<ApplyError> failure() {
        return this instanceof Failed failed ? Optional.of(failed.error()) : Optional.empty();
    }

    default boolean failedFor(Cause cause) {
        return failure().filter(error -> error.cause() == cause).isPresent();
    }
}
