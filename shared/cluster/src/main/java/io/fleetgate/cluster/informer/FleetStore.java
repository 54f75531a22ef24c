package io.fleetgate.cluster.informer;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fleetgate.cluster.memory.Capacity;
import io.fleetgate.cluster.memory.TreeInterner;
import io.fleetgate.cluster.read.ApiServer;
import io.fleetgate.cluster.watch.ReadTimeouts;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.store.Completeness;
import io.fleetgate.core.store.Projection;
import io.fleetgate.core.store.Snapshot;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The informer cache of the fleet, with one informer per kind. Owns the client. */
public final class FleetStore implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(FleetStore.class);
    private static final long SYNC_CHECK_MILLIS = 500;

    private static final int MAX_NOTICES = 50;

    private final KubernetesClient client;
    private final LiveSnapshot snapshot;
    private final Collection<Kind<?>> kinds;
    private final Optional<Capacity> capacity;
    private final List<KindInformer> informers = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final CountDownLatch closed = new CountDownLatch(1);

    private FleetStore(
            KubernetesClient client, Collection<Kind<?>> kinds, LiveSnapshot snapshot, Optional<Capacity> capacity) {
        this.capacity = capacity;
        this.client = client;
        this.kinds = kinds;
        this.snapshot = snapshot;
    }

    /**
     * Starts the informers. The snapshot reports a kind as unsynced until its first list completes.
     *
     * @param staleAfter maximum cache staleness
     */
    public static FleetStore start(
            KubernetesClient client,
            Collection<Kind<?>> kinds,
            Collection<Projection<?>> projections,
            Duration staleAfter) {
        return start(client, kinds, projections, ReadTimeouts.within(staleAfter), StoreListener.NONE);
    }

    /** Starts the informers with a listener that receives every change, including the initial lists. */
    public static FleetStore start(
            KubernetesClient client,
            Collection<Kind<?>> kinds,
            Collection<Projection<?>> projections,
            ReadTimeouts timeouts,
            StoreListener listener) {
        return start(client, Snapshot.empty(kinds, projections), WatchOptions.inAll(kinds), timeouts, listener);
    }

    /**
     * Starts informers that cache only part of some kinds.
     *
     * @param empty the initial snapshot, with its projections; unwatched kinds keep their state in it
     */
    public static FleetStore start(
            KubernetesClient client,
            Snapshot empty,
            List<WatchOptions> watches,
            ReadTimeouts timeouts,
            StoreListener listener) {
        return start(client, empty, watches, timeouts, listener, Optional.empty());
    }

    /** Starts a store that drops the kinds that exceed the capacity. */
    public static FleetStore start(
            KubernetesClient client,
            Snapshot empty,
            List<WatchOptions> watches,
            ReadTimeouts timeouts,
            StoreListener listener,
            Optional<Capacity> capacity) {
        Snapshot unsynced = empty;
        for (WatchOptions watch : watches) {
            unsynced = unsynced.with(watch.kind(), Completeness.NOT_SYNCED);
        }
        FleetStore store = new FleetStore(
                client,
                watches.stream().<Kind<?>>map(WatchOptions::kind).toList(),
                new LiveSnapshot(unsynced, listener),
                capacity);
        TreeInterner interner = new TreeInterner();
        ApiServer server = new ApiServer(client);
        for (WatchOptions watch : watches) {
            KindInformer informer =
                    new KindInformer(new KindCollection(watch, interner), server, timeouts, store.snapshot, capacity);
            store.informers.add(informer);
            store.threads.add(
                    Thread.ofVirtual().name("informer-" + watch.kind().plural()).start(informer));
        }
        Thread.ofVirtual().name("informer-settle").start(store::checkSyncUntilClosed);
        return store;
    }

    public Optional<Capacity> capacity() {
        return capacity;
    }

    /** Whether the store watches a kind. */
    public boolean follows(Kind<?> kind) {
        return kinds.contains(kind);
    }

    public Snapshot snapshot() {
        return snapshot.current();
    }

    /**
     * Caches the response to a write, so that the next decision sees it before the watch event arrives. The response is
     * ignored unless it is provably newer than the cached object, which requires numeric resourceVersions.
     *
     * @param stored the object in the response, which is copied. A terminating object without finalizers counts as
     *     deleted, because the API server deletes it with the write that removes its last finalizer
     */
    public void observe(Kind<?> kind, ObjectNode stored) {
        try {
            StoredObject response = informer(kind).collection().read(stored);
            if (response.isGone()) {
                objects(kind).observeGone(response);
            } else {
                objects(kind).observe(response);
            }
        } catch (IOException e) {
            LOG.atWarn()
                    .addKeyValue("kind", kind.name())
                    .addKeyValue("cause", e.getMessage())
                    .log("cannot cache the write response; waiting for the watch event");
        }
    }

    /**
     * Records that a write deleted an object or returned 404. Late events do not restore it. A different object with
     * the same name is not affected.
     *
     * @param last the cached object that was written to
     */
    public void observeGone(FleetObject<?> last) {
        objects(last.kind()).observeGone(StoredObject.of(last));
    }

    /**
     * One message for each unsynced kind. A kind that does not fit in memory is a {@linkplain #notices notice} instead:
     * every replica has the same problem, and an unready replica would serve nothing at all.
     */
    public List<String> missing() {
        List<String> messages = new ArrayList<>();
        Snapshot now = snapshot.current();
        for (KindInformer informer : informers) {
            Kind<?> kind = informer.kind();
            if (capacity.filter(limit -> limit.isRefused(kind)).isPresent()) {
                continue;
            }
            switch (now.completeness(kind)) {
                case Completeness.Complete() -> {}
                case Completeness.NotSynced() ->
                    messages.add(kind.name() + ": not synced yet"
                            + (informer.trouble().isEmpty() ? "" : ", " + informer.trouble()));
                case Completeness.ReadFailed(String cause) -> messages.add(kind.name() + ": " + cause);
            }
        }
        return messages;
    }

    /** One message for each kind that does not fit in memory, and for the first malformed objects. */
    public List<String> notices() {
        List<String> objects = unreadable();
        List<String> shown = new ArrayList<>(capacity.map(Capacity::notices).orElse(List.of()));
        objects.stream().limit(MAX_NOTICES).forEach(object -> shown.add("malformed: " + object));
        if (objects.size() > MAX_NOTICES) {
            shown.add("malformed: " + (objects.size() - MAX_NOTICES) + " more");
        }
        return shown;
    }

    /** One message for each malformed object, with its kind, name and cause. */
    public List<String> unreadable() {
        List<String> messages = new ArrayList<>();
        Snapshot now = snapshot.current();
        for (Kind<?> kind : kinds) {
            now.unreadable(kind).forEach((key, object) -> messages.add(kind.name() + " " + key + ": " + object.why()));
        }
        return messages;
    }

    public List<KindStatus> status() {
        return informers.stream().map(KindInformer::status).toList();
    }

    /** Waits for the first list of every kind. */
    public void awaitComplete() throws InterruptedException {
        for (KindInformer informer : informers) {
            informer.awaitRead();
        }
    }

    @Override
    public void close() {
        closed.countDown();
        informers.forEach(KindInformer::close);
        threads.forEach(Thread::interrupt);
        client.close();
    }

    private ObjectCache objects(Kind<?> kind) {
        return informer(kind).objects();
    }

    private KindInformer informer(Kind<?> kind) {
        return informers.stream()
                .filter(informer -> informer.kind().equals(kind))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the store does not watch " + kind));
    }

    private void checkSyncUntilClosed() {
        try {
            while (!closed.await(SYNC_CHECK_MILLIS, TimeUnit.MILLISECONDS)) {
                informers.forEach(KindInformer::updateSyncState);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
