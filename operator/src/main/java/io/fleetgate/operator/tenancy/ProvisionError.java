package io.fleetgate.operator.tenancy;

import io.fleetgate.core.object.ObjectId;
import io.fleetgate.operator.runtime.gateway.Outcome;
import io.fleetgate.tenancy.provision.ClaimState;
import io.fleetgate.tenancy.provision.ClaimState.Cause;
import java.time.Duration;
import java.util.Optional;

/**
 * Why a provisioning step failed.
 *
 * @param state the state to report on the tenant; empty if reconciling again is enough
 * @param pause the minimum delay before the retry
 */
record ProvisionError(Optional<ClaimState> state, Duration pause) {

    /** The step was based on an outdated cache. */
    static final ProvisionError STALE = new ProvisionError(Optional.empty(), Duration.ZERO);

    private static final Duration QUOTA_RETRY = Duration.ofSeconds(30);

    /** Empty on success. */
    static Optional<ProvisionError> of(ObjectId id, Outcome outcome) {
        return switch (outcome) {
            case Outcome.Written _, Outcome.Deleted _ -> Optional.empty();
            case Outcome.Contended contended -> of(id, contended.then());
            case Outcome.Conflict _,
                    Outcome.Gone _,
                    Outcome.Replaced _,
                    Outcome.NamespaceTerminating _,
                    Outcome.NotLeading _ -> Optional.of(STALE);
            case Outcome.Throttled(Duration pause) -> Optional.of(new ProvisionError(Optional.empty(), pause));
            case Outcome.Refused refused
            when refused.message().contains("exceeded quota") ->
                Optional.of(
                        new ProvisionError(Optional.of(Cause.QUOTA_EXCEEDED.because(refused.message())), QUOTA_RETRY));
            case Outcome.Refused _, Outcome.KindNotServed _, Outcome.Unknown _, Outcome.Postponed _ ->
                Optional.of(failed(id + ": " + outcome.errorMessage()));
        };
    }

    static ProvisionError failed(String message) {
        return new ProvisionError(Optional.of(Cause.WRITE_FAILED.because(message)), Duration.ZERO);
    }
}
