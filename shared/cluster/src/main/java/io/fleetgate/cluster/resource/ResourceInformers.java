package io.fleetgate.cluster.resource;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fleetgate.cluster.read.ApiServer;
import io.fleetgate.cluster.watch.ReadTimeouts;
import io.fleetgate.core.store.Completeness;
import io.fleetgate.templates.apply.MissingPermission;
import io.fleetgate.templates.scope.ScopePolicy;
import io.fleetgate.templates.watched.ResourceReader;
import io.fleetgate.templates.watched.WatchedResources;
import io.fleetgate.templates.watched.watch.StoreKey;
import io.fleetgate.templates.watched.watch.Watch;
import io.fleetgate.templates.watched.watch.Watches;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs shared informers for the resources that configs watch, within per-namespace limits. When configs change,
 * informers that are still needed continue without a relist, and the others stop. Owns the client.
 */
public final class ResourceInformers implements AutoCloseable {
    private static final long SYNC_CHECK_MILLIS = 500;

    private final KubernetesClient client;
    private final ApiServer server;
    private final ReadTimeouts timeouts;
    private final ScopePolicy policy;
    private final WatchLimits limits;
    private final WatchedMemory memory;
    private final ListedResources.Source lists;
    private final WatchedStores stores = new WatchedStores();
    private final Map<ResourceCollection, WatchedCollection> watched = new LinkedHashMap<>();
    private Optional<WatchedLabels> labels = Optional.empty();
    private Collection<ConfigWatches> wanted = List.of();
    private volatile List<String> refusals = List.of();
    private final CountDownLatch closed = new CountDownLatch(1);

    private record WatchedLabels(CollectionInformer informer, NamespaceLabels labels) {}

    private ResourceInformers(KubernetesClient client, ReadTimeouts timeouts, ScopePolicy policy, WatchLimits limits) {
        this.client = client;
        this.server = new ApiServer(client);
        this.timeouts = timeouts;
        this.policy = policy;
        this.limits = limits;
        this.memory = new WatchedMemory(limits);
        WatchLimits previews = limits.forPreviews();
        this.lists = new ListedResources.Source(server, timeouts, policy, previews, new WatchedMemory(previews));
    }

    /**
     * Starts without any watch.
     *
     * @param policy decides which configs take priority when limits are reached
     */
    public static ResourceInformers start(KubernetesClient client, ReadTimeouts timeouts, ScopePolicy policy) {
        return start(
                client,
                timeouts,
                policy,
                WatchLimits.ofHeap(Runtime.getRuntime().maxMemory()));
    }

    static ResourceInformers start(
            KubernetesClient client, ReadTimeouts timeouts, ScopePolicy policy, WatchLimits limits) {
        ResourceInformers informers = new ResourceInformers(client, timeouts, policy, limits);
        Thread.ofVirtual().name("resources-settle").start(informers::checkSyncUntilClosed);
        return informers;
    }

    /** Sets the watches of all configs. Does not wait for a sync. */
    public synchronized void follow(Collection<ConfigWatches> configs) {
        wanted = List.copyOf(configs);
        WatchShares shares = WatchShares.of(configs, policy, limits);
        watched.entrySet().removeIf(entry -> {
            boolean isUnwanted = !shares.collections().containsKey(entry.getKey());
            if (isUnwanted) {
                entry.getValue().close();
            }
            return isUnwanted;
        });
        shares.collections().forEach((collection, owner) -> follow(collection, owner, shares));
        refusals = shares.refusals();
        watchLabels(shares.stores().values().stream().map(WatchShare::watch).anyMatch(Watch::needsNamespaces));
        Map<StoreKey, StoreSource> sources = new LinkedHashMap<>();
        Map<ResourceCollection, CollectionObjects> collections = new LinkedHashMap<>();
        watched.forEach((collection, each) -> collections.put(collection, each.objects()));
        shares.stores().forEach((key, share) -> sources.put(key, StoreSource.of(share, collections)));
        stores.follow(sources, labels.map(WatchedLabels::labels));
    }

    /** Sets the listener that is called whenever a store may have changed. It must not block. */
    public void setListener(Runnable listener) {
        stores.setListener(listener);
    }

    public WatchedResources current() {
        return stores.current();
    }

    /** Lists what no informer watches, for one request. The lists end after the timeout, which starts now. */
    public ResourceReader reader(Duration timeout) {
        return new ListedResources(lists, timeout);
    }

    public synchronized List<ResourceStatus> status() {
        List<ResourceStatus> all = new ArrayList<>();
        synchronized (stores) {
            watched.values().forEach(each -> all.add(each.status()));
            labels.ifPresent(each -> all.add(new ResourceStatus(
                    ResourceCollection.NAMESPACES.toString(), each.labels().completeness(), 0)));
        }
        return all;
    }

    /** One message for each unsynced resource. Only decisions that depend on that resource are blocked. */
    public List<String> notices() {
        return Stream.concat(
                        status().stream()
                                .flatMap(each -> unsyncedCause(each.completeness())
                                        .map(cause -> "watched resource " + each.collection() + ": " + cause)
                                        .stream()),
                        refusals.stream().map(why -> "watched resources: " + why))
                .toList();
    }

    /** Whether an initial list is still in progress, so that a short wait may help. */
    public boolean isStarting() {
        return status().stream().anyMatch(each -> each.completeness() instanceof Completeness.NotSynced);
    }

    /** The RBAC permissions that this process lacks for the given watches. */
    public List<MissingPermission> missingPermissions(Watches watches) {
        Set<ResourceCollection> needed = new HashSet<>();
        for (Watch watch : watches.entries()) {
            needed.addAll(ResourceCollection.of(watch));
            if (watch.needsNamespaces()) {
                needed.add(ResourceCollection.NAMESPACES);
            }
        }
        return informers().stream()
                .filter(informer -> informer.reads().isForbidden())
                .map(CollectionInformer::collection)
                .filter(needed::contains)
                .map(each -> new MissingPermission(
                        MissingPermission.Use.WATCH,
                        each.resource().group(),
                        each.resource().resource(),
                        each.namespace()))
                .toList();
    }

    @Override
    public void close() {
        closed.countDown();
        follow(List.of());
        client.close();
    }

    /** Keeps a running informer if its objects fit the budget of their current owner. Otherwise restarts it. */
    private void follow(ResourceCollection collection, BudgetOwner owner, WatchShares shares) {
        long inStores = shares.bytesInStores(collection);
        WatchedCollection before = watched.get(collection);
        if (before != null) {
            before.budget().assign(owner, inStores);
            if (before.budget().fits()) {
                return;
            }
            before.close();
        }
        MemoryBudget budget = memory.open();
        budget.assign(owner, inStores);
        watched.put(collection, WatchedCollection.start(collection, server, timeouts, stores, budget));
    }

    private void watchLabels(boolean areNeeded) {
        if (areNeeded && labels.isEmpty()) {
            NamespaceLabels known = new NamespaceLabels(stores);
            labels = Optional.of(new WatchedLabels(
                    CollectionInformer.start(ResourceCollection.NAMESPACES, server, timeouts, known), known));
        } else if (!areNeeded) {
            labels.ifPresent(each -> each.informer().close());
            labels = Optional.empty();
        }
    }

    private synchronized List<CollectionInformer> informers() {
        List<CollectionInformer> all = new ArrayList<>();
        watched.values().forEach(each -> all.add(each.informer()));
        labels.ifPresent(each -> all.add(each.informer()));
        return all;
    }

    private void checkSyncUntilClosed() {
        try {
            while (!closed.await(SYNC_CHECK_MILLIS, TimeUnit.MILLISECONDS)) {
                informers().forEach(informer -> informer.reads().updateSyncState());
                evictOverBudget();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Restarts the informers of owners that exceed their fair share after smaller consumers arrived. */
    private synchronized void evictOverBudget() {
        if (watched.values().stream().anyMatch(each -> !each.budget().fits())) {
            follow(wanted);
        }
    }

    private static Optional<String> unsyncedCause(Completeness known) {
        return switch (known) {
            case Completeness.Complete() -> Optional.empty();
            case Completeness.NotSynced() -> Optional.of("not synced yet");
            case Completeness.ReadFailed(String cause) -> Optional.of(cause);
        };
    }
}
