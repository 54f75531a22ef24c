package io.fleetgate.cluster.resource;

import io.fleetgate.cluster.read.ApiServer;
import io.fleetgate.cluster.watch.ReadTimeouts;

/** A collection with its informer and memory budget. */
record WatchedCollection(CollectionInformer informer, CollectionObjects objects, MemoryBudget budget)
        implements AutoCloseable {

    /** Starts the informer, and takes ownership of the budget. */
    static WatchedCollection start(
            ResourceCollection collection,
            ApiServer server,
            ReadTimeouts timeouts,
            WatchedStores stores,
            MemoryBudget budget) {
        CollectionObjects objects = new CollectionObjects(stores, budget);
        return new WatchedCollection(CollectionInformer.start(collection, server, timeouts, objects), objects, budget);
    }

    ResourceStatus status() {
        return new ResourceStatus(informer.collection().toString(), objects.completeness(), objects.bytes());
    }

    @Override
    public void close() {
        informer.close();
        budget.close();
    }
}
