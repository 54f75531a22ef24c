package io.fleetgate.operator.rollout.reconcile;

import io.fleetgate.cluster.informer.StoreChange;
import io.fleetgate.cluster.informer.StoreListener;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.queue.Priority;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.operator.runtime.queue.WorkQueue;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maps cache changes to reconcile keys. It runs on its own thread, because one change can affect many keys. If the
 * cache is not synced, it enqueues every key once it is.
 */
public final class FleetEventHandler implements StoreListener, Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(FleetEventHandler.class);

    private final WorkQueue<ObjectId> queue = new WorkQueue<>();
    private final Backlog backlog;

    /** The snapshot from {@code store} must already include every change that was reported. */
    public FleetEventHandler(Supplier<Snapshot> store) {
        this.backlog = new Backlog(store);
    }

    Backlog backlog() {
        return backlog;
    }

    WorkQueue<ObjectId> queue() {
        return queue;
    }

    /** Enqueues a key for a reason other than a cache change. */
    public void enqueue(ObjectId item) {
        queue.add(item);
    }

    @Override
    public void changed(StoreChange change) {
        backlog.add(change);
    }

    @Override
    public void run() {
        try {
            boolean isOpen = true;
            while (isOpen) {
                isOpen = enqueueNext();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for changes and enqueues the affected keys. Returns false when closed. */
    boolean enqueueNext() throws InterruptedException {
        Optional<Batch> batch = backlog.next();
        batch.ifPresent(changes -> backlog.finish(tryEnqueue(changes)));
        return batch.isPresent();
    }

    /** Returns whether all affected keys were enqueued. */
    private boolean tryEnqueue(Batch batch) {
        return (!batch.isForAll() && tryEnqueueAffected(batch)) || tryEnqueueAll(batch);
    }

    private boolean tryEnqueueAffected(Batch batch) {
        try {
            batch.affected().forEach(queue::addAll);
            return true;
        } catch (UndecidableException e) {
            return false;
        } catch (RuntimeException | StackOverflowError e) {
            // A bug in mapping one change must not stop the handler thread.
            LOG.atError().setCause(e).log("failed to map a change to objects; reconciling all objects");
            return false;
        }
    }

    private boolean tryEnqueueAll(Batch batch) {
        try {
            Optional<Map<ObjectId, Priority>> all = batch.all();
            all.ifPresent(queue::addAll);
            return all.isPresent();
        } catch (RuntimeException | StackOverflowError e) {
            LOG.atError().setCause(e).log("failed to enqueue all objects; retrying on the next change");
            return false;
        }
    }
}
