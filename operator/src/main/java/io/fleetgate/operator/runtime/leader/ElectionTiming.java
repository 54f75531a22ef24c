package io.fleetgate.operator.runtime.leader;

import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElectionConfig;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.Lock;
import java.time.Duration;

/**
 * An elector configuration with two retry periods. A candidate polls the Lease more often than a leader renews it,
 * because reads are cheap and a released Lease should be acquired quickly.
 */
final class ElectionTiming extends LeaderElectionConfig {
    private static final int POLLS_PER_RENEWAL = 4;

    /** {@link FencedLock} sees every change before the callbacks would. */
    private static final LeaderCallbacks NO_CALLBACKS = new LeaderCallbacks(() -> {}, () -> {}, _ -> {});

    private final LeaderTerm term;

    ElectionTiming(LeaseConfig lease, Lock lock, LeaderTerm term) {
        super(lock, lease.duration(), lease.renewDeadline(), lease.retryPeriod(), NO_CALLBACKS, false, lease.name());
        this.term = term;
    }

    /** The elector calls this before each wait. */
    @Override
    public Duration getRetryPeriod() {
        Duration renewal = super.getRetryPeriod();
        return term.hasBegun() ? renewal : renewal.dividedBy(POLLS_PER_RENEWAL);
    }
}
