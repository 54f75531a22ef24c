package io.fleetgate.operator.tenancy;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fleetgate.cluster.informer.FleetStore;
import io.fleetgate.cluster.informer.StoreChange;
import io.fleetgate.cluster.tenancy.TenancyWatchOptions;
import io.fleetgate.cluster.watch.ReadTimeouts;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.store.Completeness;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.core.text.FirstFew;
import io.fleetgate.operator.runtime.controller.NamespaceGate;
import io.fleetgate.tenancy.Tenancy;
import io.fleetgate.tenancy.TenancyKinds;
import io.fleetgate.tenancy.boundary.StoredBoundary;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Blocks writes in a namespace until it is handed over to a tenant, then enqueues the waiting keys. */
public final class Handoffs implements NamespaceGate, AutoCloseable {

    private final Tenancy.Multi tenancy;
    private final Consumer<ObjectId> enqueue;
    private final Map<String, Set<ObjectId>> waiting = new HashMap<>();
    private final FleetStore markers;

    /** Starts watching the handoff markers. Closes the client when closed. */
    public Handoffs(KubernetesClient client, ReadTimeouts reads, Tenancy.Multi tenancy, Consumer<ObjectId> enqueue) {
        this.tenancy = tenancy;
        this.enqueue = enqueue;
        this.markers = FleetStore.start(
                client,
                Snapshot.empty(List.of(), List.of()),
                List.of(TenancyWatchOptions.MARKERS),
                reads,
                this::changed);
    }

    /** The reasons why the marker cache is not synced, one line each. */
    public List<String> missing() {
        return markers.missing();
    }

    /** A warning that names the namespaces being waited for, if there are any. */
    public synchronized Optional<String> notice() {
        return Optional.of(new TreeSet<>(waiting.keySet()))
                .filter(namespaces -> !namespaces.isEmpty())
                .map(namespaces ->
                        "Targets are waiting for a tenant to be provisioned in namespace " + FirstFew.of(namespaces));
    }

    @Override
    public void close() {
        markers.close();
    }

    @Override
    public synchronized void forget(ObjectId item) {
        waiting.computeIfPresent(
                item.key().namespace(), (_, items) -> items.remove(item) && items.isEmpty() ? null : items);
    }

    @Override
    public boolean blocks(ObjectId item, String namespace) {
        return tenancy.needsMarker(namespace) && awaits(item, namespace);
    }

    private synchronized boolean awaits(ObjectId item, String namespace) {
        if (isHandedOver(markers.snapshot(), namespace)) {
            return false;
        }
        waiting.computeIfAbsent(namespace, _ -> new HashSet<>()).add(item);
        return true;
    }

    private synchronized void changed(StoreChange change) {
        for (String namespace : List.copyOf(waiting.keySet())) {
            if (isHandedOver(change.after(), namespace)) {
                Optional.ofNullable(waiting.remove(namespace)).ifPresent(items -> items.forEach(enqueue));
            }
        }
    }

    private boolean isHandedOver(Snapshot snapshot, String namespace) {
        return snapshot.completeness(TenancyKinds.ROLE_BINDING).equals(Completeness.COMPLETE)
                && new StoredBoundary(snapshot, namespace).isHandedOver(tenancy);
    }
}
