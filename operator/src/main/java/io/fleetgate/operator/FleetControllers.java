package io.fleetgate.operator;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fleetgate.admission.Feature;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.cluster.informer.FleetStore;
import io.fleetgate.cluster.informer.WatchOptions;
import io.fleetgate.cluster.memory.Capacity;
import io.fleetgate.cluster.read.ApiServer;
import io.fleetgate.cluster.watch.ReadTimeouts;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.store.Completeness;
import io.fleetgate.core.store.Projection;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.operator.config.ControllerName;
import io.fleetgate.operator.config.RegistrySettings;
import io.fleetgate.operator.config.Scope;
import io.fleetgate.operator.oci.RegistryClient;
import io.fleetgate.operator.rollout.credentials.RegistrySecrets;
import io.fleetgate.operator.rollout.reconcile.FleetCounts;
import io.fleetgate.operator.rollout.reconcile.FleetEventHandler;
import io.fleetgate.operator.rollout.reconcile.FleetMetrics;
import io.fleetgate.operator.rollout.reconcile.FleetReconciler;
import io.fleetgate.operator.rollout.reconcile.ObjectReconciler;
import io.fleetgate.operator.rollout.reconcile.StepObserver;
import io.fleetgate.operator.rollout.renderer.ChartPublisher;
import io.fleetgate.operator.rollout.renderer.Renderer;
import io.fleetgate.operator.rollout.tag.AbandonedTags;
import io.fleetgate.operator.rollout.tag.GracePeriod;
import io.fleetgate.operator.rollout.tag.TagCleanup;
import io.fleetgate.operator.rollout.tag.TagDeletion;
import io.fleetgate.operator.runtime.controller.NamespaceGate;
import io.fleetgate.operator.runtime.controller.ReconcileMetrics;
import io.fleetgate.operator.runtime.gateway.Fence;
import io.fleetgate.operator.runtime.gateway.Outcome;
import io.fleetgate.operator.runtime.gateway.WriteGateway;
import io.fleetgate.operator.runtime.gateway.WriteThrough;
import io.fleetgate.operator.runtime.health.Metrics;
import io.fleetgate.operator.runtime.leader.ControllerGroup;
import io.fleetgate.operator.runtime.leader.LeadershipListener;
import io.fleetgate.operator.runtime.leader.Listeners;
import io.fleetgate.operator.tenancy.Handoffs;
import io.fleetgate.rollout.chart.helm.ChartNaming;
import io.fleetgate.rollout.desired.FleetIndexes;
import io.fleetgate.rollout.resolution.ResolvedFleet;
import io.fleetgate.rollout.resolution.RolloutPolicy;
import io.fleetgate.tenancy.Tenancy;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Wires the rollout controllers to the fleet cache. If the scope has none of them, nothing is watched and only the metrics remain. */
final class FleetControllers implements ControllerGroup {

    private final FleetStore store;
    private final KubernetesClient reader;
    private final WriteGateway gateway;
    private final RegistryClient registries;
    private final TagCleanup tags;
    private final Optional<Renderer> renderer;
    private final Optional<Handoffs> handoffs;
    private final FleetReconciler reconciler;

    /**
     * The settings of the rollout controllers.
     *
     * @param reads the timeouts and maximum staleness of the cache
     * @param resync the interval at which every object is reconciled even without changes
     */
    record Settings(
            ReadTimeouts reads,
            RolloutPolicy rollout,
            RegistrySettings registries,
            Scope scope,
            Tenancy tenancy,

            Duration resync) {}

    /**
     * Starts watching the fleet. Nothing is written until this replica is the leader.
     *
     * @param clients creates API clients, which are closed with the controllers
     * @param fence checked before every registry request
     * @param observer notified of every write
     */
    FleetControllers(
            Supplier<KubernetesClient> clients,
            Settings settings,
            Capacity capacity,
            WriteGateway gateway,
            Fence fence,
            StepObserver observer,
            MeterRegistry registry) {
        FleetEventHandler eventHandler = new FleetEventHandler(this::snapshot);
        boolean hasRollouts = settings.scope().runs(Feature.ROLLOUTS);
        this.store = FleetStore.start(
                clients.get(),
                emptyFleet(),
                hasRollouts ? WatchOptions.inAll(SolarKinds.ALL) : List.of(),
                settings.reads(),
                eventHandler,
                Optional.of(capacity));
        this.reader = clients.get();
        this.gateway = gateway;
        gateway.addObserver(new WriteThrough(store));
        this.registries = new RegistryClient(
                settings.registries().network(), settings.registries().tokenServers(), fence);
        this.tags = tagCleanup(settings.registries(), eventHandler, registry);
        this.renderer = settings.registries()
                .renderer()
                .map(naming -> renderer(naming, settings.rollout(), observer, registry));
        this.handoffs = hasRollouts && settings.tenancy() instanceof Tenancy.Multi multi
                ? Optional.of(new Handoffs(clients.get(), settings.reads(), multi, eventHandler::enqueue))
                : Optional.empty();
        this.reconciler = new FleetReconciler(
                eventHandler,
                new ObjectReconciler(
                        this::snapshot,
                        settings.rollout(),
                        settings.scope(),
                        handoffs.map(NamespaceGate.class::cast),
                        gateway,
                        tags,
                        observer),
                item -> render(item, settings.scope()));
        reconciler.start(gateway.atOnce(), settings.resync());
        ReconcileMetrics metrics = new ReconcileMetrics(registry);
        reconciler.measure(metrics, this::isQuiet);
        metrics.addCache(store);
        FleetMetrics.addTo(registry, this::snapshot);
        Gauge.builder(Metrics.MEMORY_USAGE, capacity::usage)
                .description("Used share of the memory for the cache. At 1 the operator stops reconciling.")
                .register(registry);
    }

    private TagCleanup tagCleanup(RegistrySettings settings, FleetEventHandler eventHandler, MeterRegistry registry) {
        return new TagCleanup(
                settings.tagGracePeriod()
                        .map(_ -> new TagDeletion(reader, registries, eventHandler::enqueue, registry)),
                new GracePeriod(settings.tagGracePeriod().orElse(Duration.ZERO), eventHandler::enqueue),
                new AbandonedTags(new ApiServer(reader), registry));
    }

    private Renderer renderer(ChartNaming naming, RolloutPolicy policy, StepObserver observer, MeterRegistry registry) {
        Renderer started = new Renderer(
                () -> new ResolvedFleet(snapshot(), policy),
                new ChartPublisher(registries, new RegistrySecrets(new ApiServer(reader)), naming, registry),
                write -> {
                    Outcome outcome = gateway.perform(write);
                    observer.performed(write, outcome, snapshot());
                    return outcome;
                });
        Gauge.builder("fleetgate.operator.charts.failing", started::failing)
                .description("Charts whose last push failed and is retried.")
                .register(registry);
        return started;
    }

    private void render(ObjectId reconciled, Scope scope) {
        if (reconciled.kind().equals(SolarKinds.TARGET)
                && scope.contains(ControllerName.RENDERTASK, reconciled.key().namespace())) {
            renderer.ifPresent(running -> running.enqueue(reconciled.key()));
        }
    }

    /** The store marks each kind that it watches as not synced. An unwatched kind has nothing to reconcile. */
    private static Snapshot emptyFleet() {
        Snapshot empty = Snapshot.empty(SolarKinds.ALL, projections());
        for (Kind<?> kind : SolarKinds.ALL) {
            empty = empty.with(kind, Completeness.COMPLETE);
        }
        return empty;
    }

    private static List<Projection<?>> projections() {
        return Stream.concat(FleetIndexes.ALL.stream(), FleetCounts.all().stream())
                .toList();
    }

    @Override
    public LeadershipListener leadershipListener() {
        // The renderer comes first: it has to accept the keys that the reconciler's first reconciles enqueue.
        return new Listeners(Stream.<LeadershipListener>concat(renderer.stream(), Stream.of(reconciler))
                .toList());
    }

    @Override
    public void awaitRead() throws InterruptedException {
        store.awaitComplete();
    }

    @Override
    public List<String> missing() {
        return Stream.concat(store.missing().stream(), handoffs.stream().flatMap(gate -> gate.missing().stream()))
                .toList();
    }

    /**
     * Whether this replica is the leader, its cache is synced, no work is left, and the watches have delivered every
     * write. An empty queue proves nothing while the cache is not synced.
     */
    boolean isQuiet() {
        return isIdle()
                && store.missing().isEmpty()
                && store.status().stream().allMatch(status -> status.unobservedWrites() == 0)
                && isIdle();
    }

    /** Whether this replica leads and has no fleet object to reconcile. Charts may still be pending. */
    boolean isReconciled() {
        return reconciler.isQuiet();
    }

    private boolean isIdle() {
        return isReconciled() && renderer.map(Renderer::isIdle).orElse(true);
    }

    @Override
    public List<String> notices() {
        return Stream.concat(store.notices().stream(), handoffs.flatMap(Handoffs::notice).stream())
                .toList();
    }

    private Snapshot snapshot() {
        return store.snapshot();
    }

    @Override
    public void close() {
        reconciler.close();
        renderer.ifPresent(Renderer::close);
        tags.close();
        registries.close();

        store.close();
        handoffs.ifPresent(Handoffs::close);
        reader.close();
    }
}
