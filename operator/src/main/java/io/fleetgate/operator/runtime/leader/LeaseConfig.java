package io.fleetgate.operator.runtime.leader;

import java.time.Duration;
import java.util.Optional;

/**
 * The leader election settings.
 *
 * @param namespace empty for the namespace of the pod
 * @param duration in whole seconds, the unit of a Lease
 * @param renewDeadline how long the leader tries to renew before it gives up
 * @param retryPeriod the interval between renewals
 */
public record LeaseConfig(
        Optional<String> namespace, String name, Duration duration, Duration renewDeadline, Duration retryPeriod) {

    /** The maximum lease duration. It also caps the wait for a Lease that was edited to last longer. */
    public static final Duration LONGEST = Duration.ofMinutes(5);
}
