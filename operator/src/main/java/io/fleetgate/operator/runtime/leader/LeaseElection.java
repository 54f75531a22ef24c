package io.fleetgate.operator.runtime.leader;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElector;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leader election with a Lease. One thread runs successive elections, because an elector cannot be reused. That thread
 * ends a term by the local clocks, even while the elector is blocked.
 */
public final class LeaseElection implements Leadership {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseElection.class);
    private static final Executor REQUESTS =
            task -> Thread.ofVirtual().name("elector").start(task);

    private final KubernetesClient client;
    private final LeaseConfig lease;
    private final String identity;
    private final Supplier<Moment> clock;
    private final StoredLease stored;
    private final LeaseHolder otherHolder;
    private final AtomicLong terms = new AtomicLong();

    private volatile LeaderTerm term;
    private volatile boolean isListenerStarted;
    private volatile boolean isClosing;
    private volatile @Nullable Thread thread;

    /**
     * Creates an election that this replica joins with {@link #start}.
     *
     * @param client must not retry and must time out after {@link #requestTimeout}; closed with the election
     * @param namespace the namespace of the Lease
     */
    public LeaseElection(KubernetesClient client, LeaseConfig lease, String namespace, ReplicaIdentity identity) {
        this(client, lease, namespace, identity, Moment::now);
    }

    LeaseElection(
            KubernetesClient client,
            LeaseConfig lease,
            String namespace,
            ReplicaIdentity identity,
            Supplier<Moment> clock) {
        this.client = client;
        this.lease = lease;
        this.identity = identity.text();
        this.clock = clock;
        this.stored = new StoredLease(client, namespace, lease.name(), lease.duration());
        this.otherHolder = new LeaseHolder(clock, lease.duration());
        this.term = new LeaderTerm(lease.duration(), clock);
    }

    /** The timeout for Lease requests. It leaves time for a second request if one is lost. */
    public static Duration requestTimeout(LeaseConfig lease) {
        return lease.duration().dividedBy(5);
    }

    @Override
    public void start(LeadershipListener listener) {
        thread = Thread.ofPlatform().daemon().name("leader-election").start(() -> runElections(listener));
    }

    @Override
    public boolean isLeading() {
        return isListenerStarted && left().isPositive();
    }

    @Override
    public long terms() {
        return terms.get();
    }

    @Override
    public List<String> missing() {
        return stored.errors();
    }

    @Override
    public Duration left() {
        return term.left();
    }

    @Override
    public void close() {
        isClosing = true;
        term.end("the process is shutting down");
        try {
            Thread started = thread;
            if (started != null) {
                started.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            client.close();
        }
    }

    private void runElections(LeadershipListener listener) {
        try {
            while (!isClosing) {
                LeaderTerm next = new LeaderTerm(lease.duration(), clock);
                term = next;
                // Check again: close() may have ended the previous term instead of this one.
                if (!isClosing) {
                    holdElection(next, listener);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            release();
        }
    }

    /**
     * Returns after one lease duration without success, because a long-lived elector replays every attempt it was late
     * for.
     */
    private void holdElection(LeaderTerm next, LeadershipListener listener) throws InterruptedException {
        FencedLock lock = new FencedLock(stored, identity, otherHolder, next, clock);
        CompletableFuture<?> election =
                new LeaderElector(client, new ElectionTiming(lease, lock, next), REQUESTS).start();
        CompletableFuture<?> _ = election.whenComplete((_, _) -> next.end("the lease was not renewed in time"));
        try {
            if (next.awaitBegin(lease.duration())) {
                lead(next, listener);
            }
        } finally {
            next.end("the election is over");
            lock.retire();
            election.cancel(true);
        }
    }

    private void lead(LeaderTerm current, LeadershipListener listener) throws InterruptedException {
        terms.incrementAndGet();
        isListenerStarted = true;
        LOG.atInfo()
                .addKeyValue("identity", identity)
                .addKeyValue("lease", stored)
                .log("became the leader");
        try {
            listener.onStarted();
            String reason = current.awaitEnd();
            LOG.atInfo()
                    .addKeyValue("identity", identity)
                    .addKeyValue("reason", reason)
                    .log("stopped leading");
        } finally {
            current.end("the election is over");
            isListenerStarted = false;
            listener.onStopped();
        }
    }

    private void release() {
        try {
            stored.release(identity);
        } catch (KubernetesClientException e) {
            LOG.warn(
                    "the Lease {} could not be released; if this replica holds it, another takes over when it expires",
                    stored);
        }
    }
}
