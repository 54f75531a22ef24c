package io.fleetgate.cluster.live;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.cluster.discovery.Discovery;
import io.fleetgate.cluster.read.ApiServer;
import io.fleetgate.cluster.read.ReadFailure;
import io.fleetgate.core.object.GroupKind;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.templates.apply.Address;
import io.fleetgate.templates.apply.MissingPermission;
import io.fleetgate.templates.apply.Owner;
import io.fleetgate.templates.apply.live.CacheLookup;
import io.fleetgate.templates.apply.live.ClusterView;
import io.fleetgate.templates.apply.live.LiveObject;
import io.fleetgate.templates.apply.live.Sweep;
import io.fleetgate.templates.watched.watch.Watch;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/**
 * The view of the cluster for one reconcile of one config. Once a collection is watched, lookups in it need no request.
 * Thread-safe.
 */
public final class ClusterReading implements ClusterView {
    private static final Duration FIRST_LIST_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final Owner owner;
    private final LiveInformers informers;
    private final ApiServer server;
    private final NamespaceStates namespaces;
    private final Deadline deadline;
    private final Map<LiveCollection, LiveObjects> watched = new HashMap<>();
    private final Map<Address, String> unconfirmed = new ConcurrentHashMap<>();
    private final Set<MissingPermission> missingPermissions = ConcurrentHashMap.newKeySet();
    private ServedKinds discovered;

    ClusterReading(
            Owner owner, LiveInformers informers, ApiServer server, NamespaceStates namespaces, Deadline deadline) {
        this.owner = owner;
        this.informers = informers;
        this.server = server;
        this.namespaces = namespaces;
        this.deadline = deadline;
        this.discovered = new ServedKinds(new Discovery(server));
    }

    @Override
    public CacheLookup lookup(Address address, String version) {
        deadline.check();
        try {
            Optional<ServedKind> kind = find(address.kind(), version);
            if (kind.isEmpty()) {
                return new CacheLookup.NotServed("the API server does not serve " + address.kind() + " in version "
                        + version + "; correct apiVersion and kind, or install the CRD");
            }
            if (kind.get().isNamespaced() == address.namespace().isEmpty()) {
                return new CacheLookup.NotServed(
                        kind.get().isNamespaced()
                                ? "its kind needs a metadata.namespace"
                                : "its kind is cluster-scoped; remove metadata.namespace");
            }
            String readError = unconfirmed.get(address);
            return readError == null
                    ? lookup(collection(kind.get(), address), address.key())
                    : new CacheLookup.Unknown(readError);
        } catch (IOException e) {
            return new CacheLookup.Unknown("discovery of " + address.kind() + " failed: " + e.getMessage());
        }
    }

    @Override
    public ObjectNode fetch(Address address, String version) {
        try {
            return get(served(address, version), address);
        } catch (IOException e) {
            throw UndecidableException.notAnswered(address + " cannot be read: "
                    + (ReadFailure.isNotFound(e) ? "it was just deleted" : e.getMessage()));
        }
    }

    @Override
    public Sweep sweep() {
        return Sweeper.sweep(owner, server, deadline);
    }

    @Override
    public Optional<String> awaitedHandoff(String namespace) {
        return namespaces.awaitedHandoff(namespace);
    }

    @Override
    public boolean isTerminating(String namespace) {
        return namespaces.isTerminating(namespace);
    }

    /**
     * Reads an object uncached, because the watch may lag. If the read fails, the object is unknown for this reconcile.
     */
    public CacheLookup confirm(Address address) {
        CacheLookup seen = lookup(address, ANY_VERSION);
        try {
            if (seen instanceof CacheLookup.Absent || seen instanceof CacheLookup.Present) {
                get(served(address, ANY_VERSION), address);
            }
        } catch (IOException e) {
            if (!ReadFailure.isNotFound(e)) {
                unconfirmed.put(address, "cannot be read: " + e.getMessage());
            }
        }
        return lookup(address, ANY_VERSION);
    }

    /**
     * Resolves the kind of an object that was looked up earlier.
     *
     * @throws IOException if the kind is no longer served, or discovery fails
     */
    public ServedKind served(Address address, String version) throws IOException {
        return find(address.kind(), version)
                .orElseThrow(() -> ReadFailure.notServed(address.kind() + " is not served any more"));
    }

    /** Waits up to a timeout for kinds to be served, which happens once their CRDs are established. */
    public synchronized void awaitServed(Set<GroupKind> kinds, Duration timeout) {
        long end = System.nanoTime() + timeout.toNanos();
        while (!kinds.stream().allMatch(this::isServedNow)
                && System.nanoTime() - end < 0
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    /** Caches a response, so that the next decision sees it before the watch event arrives. */
    public synchronized LiveObject observe(Address address, String version, JsonNode stored) {
        LiveObject live = LiveObject.of(address.kind(), version, stored);
        watched.forEach((collection, objects) -> {
            if (holds(collection, address)
                    && collection.kind().resource().version().equals(version)) {
                objects.observe(address.key(), live);
            }
        });
        return live;
    }

    /** Records a deletion before the watch event arrives. */
    public synchronized void observeGone(Address address, String uid) {
        watched.forEach((collection, objects) -> {
            if (holds(collection, address)) {
                objects.observeGone(address.key(), uid);
            }
        });
    }

    /**
     * Records that the API server's authorizer denied a request.
     *
     * @param subresource empty, or {@code /status}
     */
    public void lacks(ServedKind kind, String subresource, String namespace) {
        missingPermissions.add(new MissingPermission(
                MissingPermission.Use.APPLY,
                kind.resource().group(),
                kind.resource().resource() + subresource,
                namespace));
    }

    /** The RBAC permissions that this reconcile has lacked so far. */
    public Set<MissingPermission> missingPermissions() {
        return Set.copyOf(missingPermissions);
    }

    /** Releases the config's watches that this reconcile did not use. */
    public synchronized void finish() {
        informers.retain(owner.key(), watched.keySet());
    }

    private boolean isServedNow(GroupKind kind) {
        discovered = new ServedKinds(new Discovery(server));
        try {
            return discovered.find(kind, ANY_VERSION).isPresent();
        } catch (IOException e) {
            return false;
        }
    }

    private boolean holds(LiveCollection collection, Address address) {
        return collection.kind().kind().equals(address.kind())
                && collection.equals(collection(collection.kind(), address));
    }

    private ObjectNode get(ServedKind kind, Address address) throws IOException {
        if (!(server.read(kind.path(address.key())) instanceof ObjectNode stored)
                || !Watch.key(stored).equals(address.key())) {
            throw ReadFailure.malformed("expected the requested object");
        }
        observe(address, kind.resource().version(), stored);
        return stored;
    }

    private synchronized Optional<ServedKind> find(GroupKind kind, String version) throws IOException {
        LiveInformers.KindVersion asked = new LiveInformers.KindVersion(kind, version);
        ServedKind known = informers.kinds().get(asked);
        if (known != null) {
            return Optional.of(known);
        }
        Optional<ServedKind> found = discovered.find(kind, version);
        found.ifPresent(served -> informers.kinds().put(asked, served));
        return found;
    }

    /** A config that may write anywhere can touch thousands of namespaces, so it uses one cluster-wide informer. */
    private LiveCollection collection(ServedKind kind, Address address) {
        return new LiveCollection(
                kind, owner.scope().reached().contains(address.namespace()) ? address.namespace() : "", "");
    }

    private synchronized CacheLookup lookup(LiveCollection collection, ObjectKey key) {

        CacheLookup seen = watched.computeIfAbsent(collection, this::follow).lookup(key);
        if (seen instanceof CacheLookup.Unknown(String why)) {
            informers.kinds().values().removeIf(collection.kind()::equals);
            if (informers.isForbidden(collection)) {
                lacks(collection.kind(), "", collection.namespace());
            }
            return new CacheLookup.Unknown(collection + " cannot be listed and watched: " + why);
        }
        return seen;
    }

    private LiveObjects follow(LiveCollection collection) {
        LiveObjects objects = informers.follow(owner.key(), collection);
        try {
            objects.awaitFirstList(FIRST_LIST_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return objects;
    }
}
