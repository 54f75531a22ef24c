package io.fleetgate.operator.templates.coordinator;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fleetgate.api.haptic.HapticKinds;
import io.fleetgate.cluster.live.LiveInformers;
import io.fleetgate.cluster.read.ApiServer;
import io.fleetgate.cluster.resource.ResourceInformers;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Completeness;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.operator.runtime.controller.Controller;
import io.fleetgate.operator.runtime.controller.ReconcileResult;
import io.fleetgate.operator.runtime.gateway.WriteGateway;
import io.fleetgate.operator.runtime.queue.RepeatLimiter;
import io.fleetgate.operator.runtime.queue.WorkQueue;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;

/**
 * The config controller for one leader term. No state outlives it, so the next term starts with fresh lists and
 * remembers no writes.
 */
final class LeaderSession implements AutoCloseable {

    /** Workers are platform threads: a render uses up to 32 MiB and must not occupy a virtual thread's carrier. */
    private static final int WORKERS = 3;

    /** This many reconciles of a config run immediately. After that, one runs per interval. */
    private static final int BURST = 10;

    private final WorkQueue<ObjectKey> queue = new WorkQueue<>();
    private final Semaphore changes = new Semaphore(1);
    private final StallDetector stalls = new StallDetector(System::nanoTime);
    private final Controller<ObjectKey> controller = new Controller<>("coordinator", queue, this::reconcile);
    private final Thread watchThread =
            Thread.ofPlatform().daemon().name("config-watch").unstarted(this::watchUntilClosed);
    private final ConfigStore configs;
    private final Timer durations;
    private final RepeatLimiter<ObjectKey> rateLimiter;
    private final ResourceInformers watched;
    private final LiveInformers live;
    private final ConfigWatcher watcher;
    private final ConfigReconciler reconciler;

    LeaderSession(Coordinator.Parts parts, Coordinator.Settings settings, ConfigMetrics meters) {
        KubernetesClient client = parts.clients().get();
        this.configs = parts.configs();
        this.durations = meters.durations();
        this.rateLimiter = new RepeatLimiter<>(BURST, settings.interval(), System::nanoTime);
        this.watched = ResourceInformers.start(client, settings.reads(), settings.policy());
        this.live = new LiveInformers(new ApiServer(client), settings.reads(), settings.tenancy(), queue::add);
        this.watcher = new ConfigWatcher(settings, watched);
        this.reconciler = new ConfigReconciler(parts, settings, watcher, live, meters.drift());
    }

    void start() {
        controller.resume();
        watched.setListener(this::wake);
        watchThread.start();
        controller.start(WORKERS, Thread.ofPlatform().daemon());
    }

    /** Signals a change to a config or to a watched resource. */
    void wake() {
        changes.release();
    }

    List<String> stalls() {
        return stalls.sentences();
    }

    int failing() {
        return reconciler.failing();
    }

    /** Returns when in-flight writes have finished. */
    @Override
    public void close() {
        queue.close();
        live.close();
        controller.pause();
        controller.close();
        watchThread.interrupt();
        try {
            boolean _ = watchThread.join(WriteGateway.DRAIN_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        watched.close();
    }

    private void watchUntilClosed() {
        try {
            while (true) {
                changes.acquire();
                changes.drainPermits();
                Snapshot now = configs.snapshot();
                if (now.completeness(HapticKinds.TEMPLATE_CONFIG) instanceof Completeness.Complete) {
                    queue.addAll(watcher.update(now));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private ReconcileResult reconcile(ObjectKey config) {
        Duration wait = rateLimiter.tryOnce(config);
        if (wait.isPositive()) {
            return new ReconcileResult.Waiting(wait);
        }
        Timer.Sample sample = Timer.start();
        stalls.begin(config);
        try {
            return reconciler
                    .reconcile(config)
                    .<ReconcileResult>map(ReconcileResult.Waiting::new)
                    .orElse(ReconcileResult.DONE);
        } finally {
            stalls.end(config);
            sample.stop(durations);
        }
    }
}
