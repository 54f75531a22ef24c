package io.fleetgate.operator.templates.applier;

import io.fleetgate.operator.runtime.gateway.Outcome;
import io.fleetgate.templates.apply.Address;
import io.fleetgate.templates.apply.ApplyError;
import io.fleetgate.templates.apply.ApplyError.Cause;
import io.fleetgate.templates.apply.FieldConflict;
import io.fleetgate.templates.apply.decision.ApplyDecisions;
import java.util.List;

/** Explains a failed write to the owner of a config. */
final class ApplyErrors {
    private ApplyErrors() {}

    /** The outcome must be a failure. */
    static ApplyError of(Address address, Outcome outcome) {
        return switch (outcome) {
            case Outcome.Contended _ -> Cause.CONFLICT.at(address, FieldConflict.managed(conflicts(outcome)));
            case Outcome.Refused(int _, String reason, String message)
            when reason.equals(Outcome.Refused.IMMUTABLE) -> ApplyDecisions.immutable(address, message);
            case Outcome.Refused _ -> Cause.REFUSED.at(address, outcome.errorMessage());
            case Outcome.NamespaceTerminating _ -> Cause.NAMESPACE_UNAVAILABLE.at(address, outcome.errorMessage());
            case Outcome.KindNotServed _ -> Cause.KIND_NOT_SERVED.at(address, outcome.errorMessage());
            case Outcome.Gone()
            when address.isStatus() ->
                Cause.UNKNOWN.at(address, "the object was just deleted, or its kind has no status subresource");
            default -> Cause.UNKNOWN.at(address, outcome.errorMessage());
        };
    }

    /** The field manager conflicts of an outcome; empty for any other failure. */
    static List<FieldConflict> conflicts(Outcome outcome) {
        return outcome instanceof Outcome.Contended contended
                ? contended.contenders().stream()
                        .map(other -> new FieldConflict(other.manager(), other.fields()))
                        .toList()
                : List.of();
    }
}
