package io.fleetgate.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.Config;
import io.fleetgate.cluster.ClusterClient;
import io.fleetgate.cluster.memory.Capacity;
import io.fleetgate.cluster.memory.FakeHeap;
import io.fleetgate.cluster.watch.ReadTimeouts;
import io.fleetgate.operator.access.OperatorAccess;
import io.fleetgate.operator.apiserver.InMemoryApiServer;
import io.fleetgate.operator.config.ControllerName;
import io.fleetgate.operator.config.RegistrySettings;
import io.fleetgate.operator.config.Scope;
import io.fleetgate.operator.oci.TokenServers;
import io.fleetgate.operator.oci.http.Network;
import io.fleetgate.operator.rollout.events.RolloutEvents;
import io.fleetgate.operator.rollout.reconcile.StepObserver;
import io.fleetgate.operator.runtime.events.EventRecorder;
import io.fleetgate.operator.runtime.gateway.Fence;
import io.fleetgate.operator.runtime.gateway.WriteGateway;
import io.fleetgate.operator.runtime.gateway.WriteLimits;
import io.fleetgate.operator.runtime.leader.Leadership;
import io.fleetgate.operator.runtime.leader.LeaseConfig;
import io.fleetgate.operator.runtime.leader.LeaseElection;
import io.fleetgate.operator.runtime.leader.OnlyReplica;
import io.fleetgate.operator.runtime.leader.ReplicaIdentity;
import io.fleetgate.rollout.chart.helm.ChartNaming;
import io.fleetgate.rollout.resolution.RolloutPolicy;
import io.fleetgate.tenancy.Tenancy;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * The fleet controllers of one replica, running against the in-memory API server. They lead from the start unless
 * created with {@link #byElection}.
 */
public final class RunningControllers implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration STALE_AFTER = Duration.ofMinutes(1);
    private static final long POLL_NANOS = 1_000_000;
    private static final LightHttp HTTP = new LightHttp();
    private static final LeaseConfig LEASE = new LeaseConfig(
            Optional.empty(), "operator", Duration.ofSeconds(2), Duration.ofMillis(1500), Duration.ofMillis(50));

    /** Disables pushes and tag deletion, because most tests name registries that do not exist. */
    private static final RegistrySettings NO_REGISTRY = withoutRenderer(Optional.empty());

    private final InMemoryApiServer server;
    private final Leadership leadership;
    private final SimpleMeterRegistry metrics = new SimpleMeterRegistry();
    private final WriteGateway gateway;
    private final FleetControllers controllers;

    public RunningControllers(InMemoryApiServer server) {
        this(server, TIMEOUT);
    }

    public RunningControllers(InMemoryApiServer server, Duration requestTimeout) {
        this(server, new OnlyReplica(), requestTimeout, readTimeouts(requestTimeout), NO_REGISTRY, (_, _, _) -> {});
    }

    /**
     * Controllers with an observer.
     *
     * @param staleAfter the maximum cache staleness
     * @param observer called for every write
     */
    RunningControllers(InMemoryApiServer server, Duration staleAfter, StepObserver observer) {
        this(server, new OnlyReplica(), TIMEOUT, ReadTimeouts.within(staleAfter), NO_REGISTRY, observer);
    }

    /** Controllers that must acquire a Lease before they write. */
    public static RunningControllers byElection(InMemoryApiServer server, Duration requestTimeout) {
        Config config = server.clientConfig();
        int millis = Math.toIntExact(LeaseElection.requestTimeout(LEASE).toMillis());
        config.setConnectionTimeout(millis);
        config.setRequestTimeout(millis);
        Leadership election = new LeaseElection(
                ClusterClient.create(config, HTTP), LEASE, config.getNamespace(), ReplicaIdentity.create());
        return new RunningControllers(
                server, election, requestTimeout, readTimeouts(requestTimeout), NO_REGISTRY, (_, _, _) -> {});
    }

    /** Controllers that emit Kubernetes events. */
    static RunningControllers withEvents(InMemoryApiServer server) {
        return withEvents(server, NO_REGISTRY);
    }

    /** Controllers that emit events and delete registry tags without a grace period. */
    static RunningControllers withRegistries(InMemoryApiServer server) {
        return withEvents(server, withoutRenderer(Optional.of(Duration.ZERO)));
    }

    /** Controllers that also push charts, and delete tags after a grace period. */
    public static RunningControllers withRenderer(
            InMemoryApiServer server, Duration gracePeriod, Duration requestTimeout, Network network) {
        RegistrySettings registries = new RegistrySettings(
                Optional.of(ChartNaming.CONSTANT), Optional.of(gracePeriod), TokenServers.OWN, network);
        return new RunningControllers(
                server, new OnlyReplica(), requestTimeout, readTimeouts(requestTimeout), registries, (_, _, _) -> {});
    }

    private static RegistrySettings withoutRenderer(Optional<Duration> gracePeriod) {
        return new RegistrySettings(Optional.empty(), gracePeriod, TokenServers.OWN, Network.DIRECT);
    }

    private static RunningControllers withEvents(InMemoryApiServer server, RegistrySettings registries) {
        EventRecorder events = new EventRecorder("test", new SimpleMeterRegistry());
        RunningControllers running = new RunningControllers(
                server,
                new OnlyReplica(),
                TIMEOUT,
                ReadTimeouts.within(STALE_AFTER),
                registries,
                RolloutEvents.recordedBy(events));
        events.start(running.gateway::perform);
        return running;
    }

    private RunningControllers(
            InMemoryApiServer server,
            Leadership leadership,
            Duration requestTimeout,
            ReadTimeouts reads,
            RegistrySettings registries,
            StepObserver observer) {
        this(server, leadership, requestTimeout, reads, registries, observer, new Tenancy.Single());
    }

    /** Controllers in the given tenancy mode. */
    RunningControllers(InMemoryApiServer server, Tenancy tenancy) {
        this(server, new OnlyReplica(), TIMEOUT, readTimeouts(TIMEOUT), NO_REGISTRY, (_, _, _) -> {}, tenancy);
    }

    private RunningControllers(
            InMemoryApiServer server,
            Leadership leadership,
            Duration requestTimeout,
            ReadTimeouts reads,
            RegistrySettings registries,
            StepObserver observer,
            Tenancy tenancy) {
        this.server = server;
        this.leadership = leadership;
        Fence fence = () -> Collections.min(List.of(leadership.left(), requestTimeout));
        gateway = new WriteGateway(
                ClusterClient.create(server.clientConfig(), HTTP),
                fence,
                OperatorAccess::isDeclaredWrite,
                new WriteLimits(16, 100_000),
                metrics);
        controllers = new FleetControllers(
                () -> ClusterClient.create(server.clientConfig(), HTTP),
                new FleetControllers.Settings(
                        reads,
                        RolloutPolicy.DEFAULT,
                        registries,
                        new Scope(EnumSet.allOf(ControllerName.class), Set.of()),
                        tenancy,
                        Duration.ofHours(1)),
                // Many controllers share this JVM, and none may pause the others to measure its heap.
                new Capacity(new FakeHeap(), System::nanoTime, "operator"),
                gateway,
                fence,
                observer,
                metrics);
        leadership.start(controllers.leadershipListener());
    }

    /** Waits until the caches have caught up with the server and no work is left. */
    public void awaitQuiet() {
        awaitQuiet(() -> true);
    }

    /** Also waits for a condition. */
    public void awaitQuiet(BooleanSupplier isReached) {
        long version = server.bookmark();
        await("the fleet has converged", () -> isReached.getAsBoolean() && isQuiet(version));
    }

    /** Waits until the stored objects are cached and reconciled. Charts may still wait for a retry. */
    public void awaitReconciled() {
        long version = server.bookmark();
        await("the fleet is reconciled", () -> hasObserved(version) && controllers.isReconciled());
    }

    /** The value of a counter for one outcome. */
    public double count(String counter, String outcome) {
        return metrics.get(counter).tag("outcome", outcome).counter().count();
    }

    /** The reasons why reconciling is paused, one message each. */
    List<String> missing() {
        return controllers.missing();
    }

    /** Problems that do not pause reconciling, one message each. */
    List<String> notices() {
        return controllers.notices();
    }

    /** Gives up leadership until {@link #lead} is called. */
    void standBy() {
        leadership.close();
    }

    void lead() {
        leadership.start(controllers.leadershipListener());
    }

    /** Polls until the condition holds, for at most 20 seconds. */
    public static void await(String what, BooleanSupplier condition) {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as(what).isLessThan(end);
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    /** Whether the caches have reached the resourceVersion and no work is left. */
    public boolean isQuiet(long version) {
        return controllers.isQuiet() && hasObserved(version) && controllers.isQuiet();
    }

    /** Describes unsynced caches and all non-zero gauges, for failure messages. */
    public String unsettled() {
        return metrics.getMeters().stream()
                .filter(Gauge.class::isInstance)
                .map(Gauge.class::cast)
                .filter(gauge -> gauge.value() != 0)
                .map(gauge -> gauge.getId().getName() + gauge.getId().getTags() + "=" + gauge.value())
                .collect(Collectors.joining(", ", missing() + " ", ""));
    }

    @Override
    public void close() {
        leadership.close();
        gateway.close();
        controllers.close();
    }

    private static ReadTimeouts readTimeouts(Duration requestTimeout) {
        return new ReadTimeouts(STALE_AFTER, requestTimeout, STALE_AFTER, STALE_AFTER);
    }

    private boolean hasObserved(long version) {
        return metrics.find("fleetgate.operator.store.resource.version").gauges().stream()
                .allMatch(kind -> kind.value() >= version);
    }
}
