package io.fleetgate.operator.runtime.gateway;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fleetgate.core.write.ObjectWrite;
import io.fleetgate.core.write.WriteIntent;
import io.fleetgate.operator.runtime.gateway.InFlightWrites.Rank;
import io.fleetgate.operator.runtime.gateway.Outcome.Contender;
import io.github.bucket4j.BlockingStrategy;
import io.github.bucket4j.TimeMeter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/**
 * Sends each write as one request. Thread-safe. A request never outlives the fence, and is repeated only to force a
 * server-side apply after a field manager conflict.
 */
public final class WriteGateway implements AutoCloseable {
    private static final Duration MAX_TIMEOUT = Duration.ofSeconds(10);

    /** The maximum time for in-flight writes to finish or time out. */
    public static final Duration DRAIN_TIMEOUT = MAX_TIMEOUT.plusSeconds(2);

    private static final Duration MIN_TIMEOUT = Duration.ofMillis(1);

    private final KubernetesClient client;
    private final Exchange exchange;
    private final Fence fence;
    private final Predicate<Permission> role;
    private final List<WriteObserver> observers = new CopyOnWriteArrayList<>();
    private final InstantSource clock;
    private final WriteMetrics metrics;
    private final InFlightWrites inFlight;
    private final WriteRateLimiter rateLimiter;

    private volatile boolean isClosed;

    /**
     * Creates a gateway.
     *
     * @param client must use one request per connection at a time and no retries; closed with the gateway
     * @param role whether the operator's role has a permission
     */
    public WriteGateway(
            KubernetesClient client,
            Fence fence,
            Predicate<Permission> role,
            WriteLimits limits,
            MeterRegistry registry) {
        this(
                client,
                fence,
                role,
                limits,
                registry,
                InstantSource.system(),
                TimeMeter.SYSTEM_NANOTIME,
                BlockingStrategy.PARKING);
    }

    WriteGateway(
            KubernetesClient client,
            Fence fence,
            Predicate<Permission> role,
            WriteLimits limits,
            MeterRegistry registry,
            InstantSource clock,
            TimeMeter monotonic,
            BlockingStrategy waiting) {
        this.client = client;
        this.exchange = new Exchange(client, fence);
        this.fence = fence;
        this.role = role;
        this.clock = clock;
        this.metrics = new WriteMetrics(registry);
        this.inFlight = new InFlightWrites(limits.atOnce());
        this.rateLimiter = new WriteRateLimiter(limits.perSecond(), monotonic, nanos -> {
            metrics.waited(nanos);
            waiting.park(nanos);
        });
    }

    /** Adds an observer of the responses to all later intents. */
    public void addObserver(WriteObserver observer) {
        observers.add(observer);
    }

    /**
     * Sends the write of an intent and waits for its outcome. Observers are notified before this method returns.
     *
     * @throws IllegalArgumentException if the operator's role does not permit the write
     * @throws InterruptedException if interrupted; a write that was already sent may have been applied
     */
    public Outcome perform(WriteIntent intent) throws InterruptedException {
        return perform(intent, rank(intent));
    }

    private Outcome perform(WriteIntent intent, Rank rank) throws InterruptedException {
        inFlight.take(rank);
        try {
            ObjectWrite write = intent.toWrite(clock.instant());
            Outcome outcome = sendObserved(write, intent);
            return outcome instanceof Outcome.Contended(List<Contender> contenders, Outcome _)
                    ? afterForce(contenders, sendObserved(write.forced(), intent))
                    : outcome;
        } finally {
            inFlight.leave();
        }
    }

    /**
     * Sends a write once and unchanged, without notifying observers. Permissions are not checked here, because
     * administrators grant the roles for what configs apply.
     *
     * @throws InterruptedException if interrupted; a write that was already sent may have been applied
     */
    public Outcome perform(ObjectWrite write) throws InterruptedException {
        return performAs("", write);
    }

    /** Sends the write of an intent ahead of all other waiting writes. */
    public Outcome performUrgent(WriteIntent intent) throws InterruptedException {
        return perform(intent, rank(intent).urgent());
    }

    /** Sends a write while impersonating a user. An empty user means no impersonation. */
    public Outcome performAs(String user, ObjectWrite write) throws InterruptedException {
        inFlight.take(write.isStatus() ? Rank.STATUS : Rank.CHANGE);
        try {
            return send(new WriteRequest(write, user), Optional.empty());
        } finally {
            inFlight.leave();
        }
    }

    /** The maximum number of concurrent writes. */
    public int atOnce() {
        return inFlight.all();
    }

    /** Rejects further writes and waits for those in flight. Returns false on timeout. */
    public boolean drain(Duration atMost) throws InterruptedException {
        isClosed = true;
        return inFlight.awaitEmpty(atMost);
    }

    /** Finishes in-flight writes. */
    @Override
    public void close() {
        try {
            boolean _ = drain(DRAIN_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        client.close();
    }

    private static Rank rank(WriteIntent intent) {
        return intent.isReport() ? Rank.STATUS : Rank.CHANGE;
    }

    /**
     * Ignores conflicts with the operator itself: the API server treats its patches and its applies as different
     * managers.
     */
    private static Outcome afterForce(List<Contender> contenders, Outcome forced) {
        List<Contender> others = contenders.stream()
                .filter(contender -> !contender.manager().equals(ObjectWrite.OPERATOR))
                .toList();
        return others.isEmpty() ? forced : new Outcome.Contended(others, forced);
    }

    private Outcome sendObserved(ObjectWrite write, WriteIntent intent) throws InterruptedException {
        WriteRequest request = new WriteRequest(write, "");
        Permission permission = Permission.ofWrite(request.method(), request.path());
        if (!role.test(permission)) {
            throw new IllegalArgumentException("the operator's role does not include " + permission);
        }
        Outcome outcome = send(request, Optional.of(intent));
        observers.forEach(observer -> report(observer, write, intent, outcome));
        return outcome;
    }

    private static void report(WriteObserver observer, ObjectWrite write, WriteIntent intent, Outcome outcome) {
        if (outcome instanceof Outcome.Written(var stored)) {
            observer.stored(write.id().kind(), stored);
        } else if (outcome instanceof Outcome.Replaced(var stored)) {
            intent.basis().ifPresent(observer::gone);
            observer.stored(write.id().kind(), stored);
        } else if (outcome instanceof Outcome.Deleted || outcome instanceof Outcome.Gone) {
            intent.basis().ifPresent(observer::gone);
        }
    }

    /** Checks the fence again after the rate limiter, which may have blocked for a while. */
    private Outcome send(WriteRequest request, Optional<WriteIntent> intent) throws InterruptedException {
        ObjectWrite write = request.write();
        Duration left = left();
        if (isEnough(left)) {
            rateLimiter.await();
            left = left();
        }
        Outcome outcome = isEnough(left)
                ? exchange(request, new Outcomes(write, intent), left.compareTo(MAX_TIMEOUT) < 0 ? left : MAX_TIMEOUT)
                : new Outcome.NotLeading();
        String verb = intent.map(WriteIntent::label).orElse(write.verb().name().toLowerCase(Locale.ROOT));
        metrics.count(verb, write.id().kind().name(), outcome);
        return outcome;
    }

    private Duration left() {
        return isClosed ? Duration.ZERO : fence.left();
    }

    private static boolean isEnough(Duration left) {
        return left.compareTo(MIN_TIMEOUT) >= 0;
    }

    private Outcome exchange(WriteRequest request, Outcomes outcomes, Duration timeout) throws InterruptedException {
        long start = System.nanoTime();
        metrics.sent();
        try {
            return outcomes.of(exchange.send(request, timeout));
        } catch (NoResponseException e) {
            return new Outcome.Unknown(e.why());
        } finally {
            metrics.answered(System.nanoTime() - start);
        }
    }
}
