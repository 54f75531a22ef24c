package io.fleetgate.operator.runtime.controller;

import io.fleetgate.cluster.informer.FleetStore;
import io.fleetgate.cluster.informer.KindStatus;
import io.fleetgate.core.object.Kind;
import io.fleetgate.operator.runtime.queue.WorkQueue;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** Gauges for a work queue and a cache. */
public record ReconcileMetrics(MeterRegistry registry) {
    private static final String PREFIX = "fleetgate.operator.";

    /**
     * Registers the gauges of a controller's work queue. They have no labels, so only one controller of a process can have them.
     *
     * @param isQuiet whether this replica is the leader, is synced, has no work left, and has observed all of its writes
     */
    public void addQueue(WorkQueue<?> queue, Controller<?> controller, BooleanSupplier isQuiet) {
        add(
                "quiet",
                "1 while this replica is the leader, is synced, has no work left and has observed all of its writes",
                () -> isQuiet.getAsBoolean() ? 1 : 0);
        add("queue.ready", "Keys waiting for a worker", () -> queue.depth().ready());
        add("queue.active", "Keys being reconciled", () -> queue.depth().active());
        add("queue.delayed", "Keys requeued with a delay", () -> queue.depth().delayed());
        add("failing", "Keys whose last reconcile failed", controller::failing);
    }

    /** Registers the gauges of each kind in a cache. */
    public void addCache(FleetStore store) {
        add(store, "objects", "Objects in the cache", KindStatus::objects);
        add(store, "unreadable", "Malformed objects in the cache", KindStatus::unreadable);
        add(
                store,
                "resource.version",
                "The resourceVersion that the cache is synced to",
                status -> status.resourceVersion().orElse(0));
        add(
                store,
                "age.seconds",
                "Time since the cache was last confirmed to be up to date",
                status -> status.age().toMillis() / 1e3);
        add(store, "lists", "Lists started", KindStatus::lists);
        add(store, "complete", "1 while the cache is synced", status -> status.complete() ? 1 : 0);
    }

    private void add(String name, String help, Supplier<Number> value) {
        Gauge.builder(PREFIX + name, value).description(help).register(registry);
    }

    private void add(FleetStore store, String name, String help, ToDoubleFunction<KindStatus> value) {
        for (KindStatus watched : store.status()) {
            Kind<?> kind = watched.kind();
            ToDoubleFunction<FleetStore> ofKind = cache -> cache.status().stream()
                    .filter(status -> status.kind().equals(kind))
                    .mapToDouble(value)
                    .sum();
            Gauge.builder(PREFIX + "store." + name, store, ofKind)
                    .description(help)
                    .tag("kind", kind.name())
                    .register(registry);
        }
    }
}
