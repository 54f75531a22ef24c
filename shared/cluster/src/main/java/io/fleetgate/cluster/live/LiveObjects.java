package io.fleetgate.cluster.live;

import io.fleetgate.cluster.read.ReadFailure;
import io.fleetgate.cluster.watch.InformerStore;
import io.fleetgate.cluster.watch.Listing;
import io.fleetgate.cluster.watch.ResourceVersion;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Completeness;
import io.fleetgate.templates.apply.live.CacheLookup;
import io.fleetgate.templates.apply.live.LiveObject;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The cache of one collection, fed by its watch and by responses, which often arrive first. The higher resourceVersion
 * wins, and a deleted object is never restored. Thread-safe.
 */
final class LiveObjects implements InformerStore<LiveCollection.Item> {
    private static final int MAX_OBJECTS = 50_000;

    private final Runnable listener;
    private final CountDownLatch firstList = new CountDownLatch(1);
    private final Map<ObjectKey, LiveObject> objects = new HashMap<>();
    private final Set<ObjectKey> observedDuringList = new HashSet<>();
    private final Set<String> tombstones = new HashSet<>();
    private ResourceVersion lastSyncVersion = ResourceVersion.ZERO;
    private Completeness completeness = Completeness.NOT_SYNCED;
    private String lastError = "";
    private boolean isListing;
    private int listed;

    /** @param listener called after a change that may affect a decision; must not block */
    LiveObjects(Runnable listener) {
        this.listener = listener;
    }

    /** Waits until the first list completes or fails. Later calls return immediately. */
    void awaitFirstList(Duration timeout) throws InterruptedException {
        boolean _ = firstList.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
        firstList.countDown();
    }

    synchronized CacheLookup lookup(ObjectKey key) {
        LiveObject object = objects.get(key);
        return switch (completeness) {
            case Completeness.Complete() -> object == null ? new CacheLookup.Absent() : new CacheLookup.Present(object);
            case Completeness.NotSynced() ->
                new CacheLookup.Unknown(lastError.isEmpty() ? "the cache is not synced yet" : lastError);
            case Completeness.ReadFailed(String cause) -> new CacheLookup.Unknown(cause);
        };
    }

    /**
     * Caches an object from a response. The watch event then changes nothing, so the listener is called here if the
     * write may have taken fields from another config.
     */
    synchronized void observe(ObjectKey key, LiveObject object) {
        if (version(object).isAfter(lastSyncVersion) && !isOutdated(key, object)) {
            LiveObject before = objects.put(key, object);
            if (isListing) {
                observedDuringList.add(key);
            }
            if (before != null && before.owned().size() > 1 && !before.decidesAs(object)) {
                listener.run();
            }
        }
    }

    /** Records a deletion from a response. */
    synchronized void observeGone(ObjectKey key, String uid) {
        if (remove(key, uid)) {
            tombstones.add(uid);
        }
    }

    @Override
    public synchronized void listStarts() {
        observedDuringList.clear();
        isListing = true;
        listed = 0;
    }

    @Override
    public synchronized void makeRoomInList(LiveCollection.Item item) throws ReadFailure {
        checkLimit(++listed);
    }

    @Override
    public synchronized void makeRoom(LiveCollection.Item item) throws ReadFailure {
        checkLimit(objects.size());
    }

    @Override
    public LiveCollection.Item asKnown(LiveCollection.Item item) {
        return item;
    }

    @Override
    public synchronized void replaceBy(Listing<LiveCollection.Item> list) {
        objects.entrySet()
                .removeIf(known -> !(observedDuringList.contains(known.getKey())
                        && version(known.getValue()).isAfter(list.version())));
        tombstones.retainAll(list.objects().values().stream()
                .map(item -> item.object().uid())
                .collect(Collectors.toSet()));
        list.objects().values().stream()
                .filter(item -> !isOutdated(item.key(), item.object()))
                .forEach(item -> objects.put(item.key(), item.object()));
        lastSyncVersion = list.version();
        isListing = false;
        listener.run();
    }

    @Override
    public synchronized void put(LiveCollection.Item item) {
        lastSyncVersion = version(item.object());
        if (!isOutdated(item.key(), item.object())) {
            LiveObject before = objects.put(item.key(), item.object());
            if (before == null || !before.decidesAs(item.object())) {
                listener.run();
            }
        }
    }

    @Override
    public synchronized void delete(LiveCollection.Item last) {
        lastSyncVersion = version(last.object());
        tombstones.remove(last.object().uid());
        if (remove(last.key(), last.object().uid())) {
            listener.run();
        }
    }

    @Override
    public synchronized void pass(ResourceVersion version) {
        lastSyncVersion = version;
    }

    @Override
    public synchronized void failed(String message) {
        lastError = message;
        firstList.countDown();
    }

    @Override
    public synchronized boolean updateSyncState(Completeness known) {
        boolean hasChanged = !known.equals(completeness);
        completeness = known;
        if (hasChanged) {
            firstList.countDown();
            listener.run();
        }
        return hasChanged;
    }

    private boolean isOutdated(ObjectKey key, LiveObject object) {
        LiveObject known = objects.get(key);
        return tombstones.contains(object.uid())
                || (known != null && version(known).isAfter(version(object)));
    }

    private boolean remove(ObjectKey key, String uid) {
        LiveObject known = objects.get(key);
        return known != null && known.uid().equals(uid) && objects.remove(key, known);
    }

    private static void checkLimit(int count) throws ReadFailure {
        if (count > MAX_OBJECTS) {
            throw ReadFailure.tooLarge("there are more than " + MAX_OBJECTS + " objects");
        }
    }

    private static ResourceVersion version(LiveObject object) {
        return new ResourceVersion(object.resourceVersion());
    }
}
