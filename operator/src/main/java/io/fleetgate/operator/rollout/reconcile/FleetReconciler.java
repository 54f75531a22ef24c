package io.fleetgate.operator.rollout.reconcile;

import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.queue.Priority;
import io.fleetgate.operator.runtime.controller.Controller;
import io.fleetgate.operator.runtime.controller.ReconcileMetrics;
import io.fleetgate.operator.runtime.controller.ReconcileResult;
import io.fleetgate.operator.runtime.controller.Resync;
import io.fleetgate.operator.runtime.leader.LeadershipListener;
import io.fleetgate.operator.runtime.queue.RepeatLimiter;
import io.fleetgate.operator.runtime.queue.WorkQueue;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The controller for the rollout kinds. It reconciles changed objects while this replica is the leader. */
public final class FleetReconciler implements LeadershipListener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(FleetReconciler.class);

    /** Minimum time between two warnings about writes to the same object. */
    private static final Duration BETWEEN_WARNINGS = Duration.ofMinutes(10);

    private static final int MAX_CONSECUTIVE_RECONCILES = 100;

    private final FleetEventHandler eventHandler;
    private final Backlog backlog;
    private final WorkQueue<ObjectId> queue;
    private final ObjectReconciler objects;
    private final Consumer<ObjectId> reconciled;
    private final RepeatLimiter<ObjectId> warnings = new RepeatLimiter<>(1, BETWEEN_WARNINGS, System::nanoTime);
    private final Controller<ObjectId> controller;
    private final Resync resync = new Resync();
    private volatile boolean isOn;

    /**
     * Creates the controller.
     *
     * @param eventHandler must receive every change of the cache that {@code objects} reads
     * @param reconciled called with an object each time it was reconciled
     */
    public FleetReconciler(FleetEventHandler eventHandler, ObjectReconciler objects, Consumer<ObjectId> reconciled) {
        this.eventHandler = eventHandler;
        this.backlog = eventHandler.backlog();
        this.queue = eventHandler.queue();
        this.objects = objects;
        this.reconciled = reconciled;
        this.controller = new Controller<>("fleet", queue, this::reconcile);
    }

    /**
     * Starts the threads. They are idle until this replica is the leader.
     *
     * @param workers maximum concurrent reconciles, in addition to urgent ones
     * @param every the resync interval
     */
    public void start(int workers, Duration every) {
        Thread.ofVirtual().name("fleet-events").start(eventHandler);
        resync.start(backlog::requestResync, every);
        queue.limitRegular(workers);
        controller.start(workers + WorkQueue.URGENT_SLOTS, Thread.ofVirtual());
    }

    @Override
    public void onStarted() {
        controller.resume();
        backlog.resume();
        isOn = true;
    }

    @Override
    public void onStopped() {
        isOn = false;
        backlog.pause();
        controller.pause();
    }

    /** Whether this replica is the leader and has no work left. */
    public boolean isQuiet() {
        // The order matters: a key enters the queue before the change that caused it counts as handled.
        return isOn && backlog.isQuiet() && queue.depth().isEmpty() && backlog.isQuiet();
    }

    /** Registers the gauges of the work queue. */
    public void measure(ReconcileMetrics metrics, BooleanSupplier isQuiet) {
        metrics.addQueue(queue, controller, isQuiet);
    }

    @Override
    public void close() {
        resync.close();
        backlog.close();
        controller.close();
        objects.close();
    }

    /** Reconciles a key repeatedly, until nothing is left to write. */
    private ReconcileResult reconcile(ObjectId key) throws InterruptedException {
        for (int i = 0; i < MAX_CONSECUTIVE_RECONCILES; i++) {
            WriteResults results = objects.reconcile(key, queue.isUrgent(key) ? Priority.URGENT : Priority.NORMAL);
            reconciled.accept(key);
            results.rateLimited().forEach(this::warnRateLimited);
            if (results.disposition() != WriteDisposition.CONTINUE || results.writes() == 0) {
                return results.toReconcileResult();
            }
        }
        return new ReconcileResult.Waiting(Duration.ZERO);
    }

    private void warnRateLimited(ObjectId object) {
        if (warnings.tryOnce(object).isZero()) {
            LOG.atWarn()
                    .addKeyValue("object", object)
                    .log("writes to this object keep failing or being reverted; rate-limiting them");
        }
    }
}
