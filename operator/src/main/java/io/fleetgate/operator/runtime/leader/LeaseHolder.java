package io.fleetgate.operator.runtime.leader;

import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaderElectionRecord;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks another replica that holds the Lease. The Lease has expired once this replica has seen it unchanged for a full
 * lease duration. Its timestamps come from another machine's clock, so they only serve to detect changes. This state
 * outlives an election, so that the next one does not restart the wait.
 */
final class LeaseHolder {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseHolder.class);

    private final Supplier<Moment> clock;
    private final Duration minDuration;

    private @Nullable LeaderElectionRecord seen;
    private Moment since;

    /**
     * Creates a tracker that has seen no holder.
     *
     * @param minDuration the lower bound for the lease duration, because a Lease can be edited while its holder still
     *     writes
     */
    LeaseHolder(Supplier<Moment> clock, Duration minDuration) {
        this.clock = clock;
        this.minDuration = minDuration;
        this.since = clock.get();
    }

    /** Records that another replica holds the Lease, and returns whether it has expired. */
    synchronized boolean hasRunOut(LeaderElectionRecord held) {
        if (seen == null || !seen.getHolderIdentity().equals(held.getHolderIdentity())) {
            LOG.atInfo().addKeyValue("leader", held.getHolderIdentity()).log("another replica is the leader");
        }
        if (!held.equals(seen)) {
            seen = held;
            since = clock.get();
        }
        return hasRunOut(held, since);
    }

    /**
     * Returns the last seen record unless it has expired. It still counts after someone deletes the Lease or clears its
     * holder, because the holder may not have noticed yet.
     */
    synchronized Optional<LeaderElectionRecord> remembered() {
        return Optional.ofNullable(seen).filter(record -> !hasRunOut(record, since));
    }

    /** Called when the Lease was released or is held by this replica. */
    synchronized void forget() {
        seen = null;
    }

    private boolean hasRunOut(LeaderElectionRecord record, Moment start) {
        return clock.get().leastSince(start).compareTo(duration(record)) > 0;
    }

    private Duration duration(LeaderElectionRecord record) {
        Duration stated = record.getLeaseDuration();
        if (stated.compareTo(minDuration) < 0) {
            return minDuration;
        }
        return stated.compareTo(LeaseConfig.LONGEST) > 0 ? LeaseConfig.LONGEST : stated;
    }
}
