package io.fleetgate.operator.runtime.gateway;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fleetgate.cluster.ClusterClient;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.write.Step;
import io.fleetgate.operator.access.OperatorAccess;
import io.fleetgate.operator.time.HandMovedNanos;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/** A gateway connected to a mock API server. By default, the fence reports five seconds of remaining lease time. */
final class TestedGateway implements AutoCloseable, WriteObserver {
    static final WriteLimits LIMITS = new WriteLimits(16, 500);

    final MockApiServer server = new MockApiServer();
    final SimpleMeterRegistry registry = new SimpleMeterRegistry();

    /** A fake clock. The rate limiter advances it instead of sleeping. */
    final HandMovedNanos time = new HandMovedNanos();

    /** The calls that the {@link WriteObserver} received. */
    final List<String> observed = new CopyOnWriteArrayList<>();

    private final AtomicReference<Duration> waited = new AtomicReference<>(Duration.ZERO);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final KubernetesClient client;
    final WriteGateway gateway;

    volatile Duration left = Duration.ofSeconds(5);
    private final AtomicInteger checksLeft = new AtomicInteger(Integer.MAX_VALUE);
    private volatile int closesAt = Integer.MAX_VALUE;

    TestedGateway() {
        this(LIMITS);
    }

    TestedGateway(WriteLimits limits) {
        this(limits, null);
    }

    /** Writes to {@code url} instead of the mock server. */
    TestedGateway(WriteLimits limits, String url) {
        Config config = new ConfigBuilder(Config.empty())
                .withMasterUrl(url == null ? server.url() : url)
                .withAutoOAuthToken("token-1")
                .build();
        client = ClusterClient.create(config);
        InstantSource clock = InstantSource.fixed(Instant.parse("2026-11-30T12:00:00.987Z"));
        gateway = new WriteGateway(
                client, this::left, OperatorAccess::isDeclaredWrite, limits, registry, clock, time, this::park);
        gateway.addObserver(this);
    }

    /** Closes the fence once the server has received one more request. */
    void closesAfterOneWrite() {
        closesAt = server.received().size() + 1;
    }

    /** Closes the fence after it has been checked this many more times. */
    void closesWhenAsked(int times) {
        checksLeft.set(times);
    }

    Outcome perform(Step.Write step) throws InterruptedException {
        return gateway.perform(step);
    }

    /** The total time spent in the rate limiter. */
    Duration waited() {
        return waited.get();
    }

    /** Performs the write on another thread. */
    Future<Outcome> begin(Step.Write step) {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        threads.execute(() -> {
            try {
                outcome.complete(gateway.perform(step));
            } catch (InterruptedException | RuntimeException e) {
                outcome.completeExceptionally(e);
            }
        });
        return outcome;
    }

    @Override
    public void stored(Kind<?> kind, ObjectNode document) {
        observed.add(
                "stored " + kind.name() + " " + document.at("/metadata/uid").asText() + " "
                        + document.at("/metadata/resourceVersion").asText());
    }

    @Override
    public void gone(FleetObject<?> last) {
        observed.add("gone " + last.metadata().uid());
    }

    private void park(long nanos) {
        time.pass(Duration.ofNanos(nanos));
        waited.accumulateAndGet(Duration.ofNanos(nanos), Duration::plus);
    }

    private Duration left() {
        boolean isOpen = checksLeft.getAndDecrement() > 0 && server.received().size() < closesAt;
        return isOpen ? left : Duration.ZERO;
    }

    @Override
    public void close() {
        threads.shutdownNow();
        client.close();
        server.close();
    }
}
