package io.fleetgate.operator.tenancy;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fleetgate.cluster.informer.FleetStore;
import io.fleetgate.cluster.read.ApiServer;
import io.fleetgate.cluster.tenancy.TenancyWatchOptions;
import io.fleetgate.cluster.watch.ReadTimeouts;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.operator.config.ControllerName;
import io.fleetgate.operator.config.Scope;
import io.fleetgate.operator.runtime.controller.Controller;
import io.fleetgate.operator.runtime.controller.ReconcileMetrics;
import io.fleetgate.operator.runtime.controller.ReconcileResult;
import io.fleetgate.operator.runtime.controller.Resync;
import io.fleetgate.operator.runtime.events.EventRecorder;
import io.fleetgate.operator.runtime.gateway.WriteGateway;
import io.fleetgate.operator.runtime.gateway.WriteThrough;
import io.fleetgate.operator.runtime.leader.ControllerGroup;
import io.fleetgate.operator.runtime.leader.LeadershipListener;
import io.fleetgate.operator.runtime.queue.WorkQueue;
import io.fleetgate.tenancy.TenancyKinds;
import io.fleetgate.tenancy.TenantPolicy;
import io.fleetgate.tenancy.claim.Claims;
import io.fleetgate.tenancy.provision.AdmissionDependencies;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The controller that provisions tenant boundaries. The reconcile key is the claimed namespace. */
public final class Provisioner implements ControllerGroup, LeadershipListener {

    private final WorkQueue<String> queue = new WorkQueue<>();
    private final Controller<String> controller = new Controller<>("provisioner", queue, this::reconcile);
    private final Resync resync = new Resync();
    private final Settings settings;
    private final ForceDeletedClaims forceDeleted;
    private final FleetStore store;

    private final NamespaceReconciler reconciler;

    /**
     * The settings of the provisioner.
     *
     * @param scope the claimed namespaces that this process manages
     */
    public record Settings(TenantPolicy policy, Scope scope, ReadTimeouts reads, Duration resync) {}

    /** Starts the watches. Closes the client when closed. */
    public Provisioner(
            KubernetesClient client,
            Settings settings,
            WriteGateway gateway,
            EventRecorder events,
            MeterRegistry registry) {
        this.settings = settings;
        this.forceDeleted = new ForceDeletedClaims(settings.policy());
        this.store = FleetStore.start(
                client,
                Snapshot.empty(TenancyKinds.ALL, List.of(Claims.BY_NAMESPACE)),
                TenancyWatchOptions.ofProvisioner(),
                settings.reads(),
                change -> {
                    forceDeleted.changed(change);
                    enqueue(TenantEventHandler.of(change));
                });
        gateway.addObserver(new WriteThrough(store));
        this.reconciler = new NamespaceReconciler(
                store::snapshot,
                forceDeleted,
                settings.policy(),
                new BoundaryWriter(
                        gateway, store, new ApiServer(client), settings.policy().delegateUser()),
                new ClaimWriter(gateway, store::snapshot, events));

        measure(registry);
        resync.start(this::enqueueAll, settings.resync());
        controller.start(gateway.atOnce(), Thread.ofVirtual());
    }

    @Override
    public LeadershipListener leadershipListener() {
        return this;
    }

    @Override
    public void onStarted() {
        controller.resume();
        enqueueAll();
    }

    @Override
    public void onStopped() {
        controller.pause();
    }

    @Override
    public void awaitRead() throws InterruptedException {
        store.awaitComplete();
    }

    @Override
    public List<String> missing() {
        return store.missing();
    }

    @Override
    public List<String> notices() {
        try {
            return new AdmissionDependencies(store.snapshot(), settings.policy()).missing();
        } catch (UndecidableException e) {
            return List.of("cannot determine whether the admission policies are in force");
        }
    }

    @Override
    public void close() {
        resync.close();
        controller.pause();
        controller.close();
        store.close();
    }

    private void measure(MeterRegistry registry) {
        new ReconcileMetrics(registry).addCache(store);
        Gauge.builder("fleetgate.operator.tenants.failing", controller::failing)
                .description("Tenant namespaces whose last reconcile failed.")
                .register(registry);
        Gauge.builder("fleetgate.operator.tenants.guarded", () -> notices().isEmpty() ? 1 : 0)
                .description("1 while all admission policies for tenants are in force.")
                .register(registry);
        Gauge.builder("fleetgate.operator.tenants.settled", reconciler::settled)
                .description("Tenant namespaces that are fully reconciled.")
                .register(registry);
    }

    private void enqueueAll() {
        enqueue(Stream.concat(TenantEventHandler.all(store.snapshot()), forceDeleted.namespaces()));
    }

    private void enqueue(Stream<String> namespaces) {
        queue.addAll(namespaces
                .filter(namespace -> settings.scope().contains(ControllerName.TENANTS, namespace))
                .toList());
    }

    private ReconcileResult reconcile(String namespace) throws InterruptedException {
        return reconciler
                .reconcile(namespace)
                .<ReconcileResult>map(error -> new ReconcileResult.Failed(error.pause()))
                .orElse(ReconcileResult.DONE);
    }
}
