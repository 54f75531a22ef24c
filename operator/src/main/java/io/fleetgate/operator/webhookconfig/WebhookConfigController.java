package io.fleetgate.operator.webhookconfig;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fleetgate.cluster.informer.FleetStore;
import io.fleetgate.cluster.informer.WatchOptions;
import io.fleetgate.cluster.watch.ReadTimeouts;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.operator.runtime.controller.Controller;
import io.fleetgate.operator.runtime.controller.ReconcileResult;
import io.fleetgate.operator.runtime.leader.ControllerGroup;
import io.fleetgate.operator.runtime.leader.LeadershipListener;
import io.fleetgate.operator.runtime.queue.RepeatLimiter;
import io.fleetgate.operator.runtime.queue.WorkQueue;
import io.fleetgate.templates.webhookconfig.WebhookConfigDocument;
import io.fleetgate.tenancy.provision.AdmissionDependencies;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a {@link WebhookConfigReconciler} at a fixed interval and whenever a webhook configuration changes. */
public final class WebhookConfigController implements ControllerGroup, LeadershipListener {
    private static final Logger LOG = LoggerFactory.getLogger(WebhookConfigController.class);
    private static final int BURST = 20;
    private static final WatchOptions OURS = new WatchOptions(
            WebhookConfigDocument.KIND,
            Set.of(WebhookConfigDocument.INSTALLED, AdmissionDependencies.REGISTRATION, WebhookConfigDocument.NAME),
            Optional.empty());

    private final WorkQueue<WebhookConfigReconciler> queue = new WorkQueue<>();
    private final Controller<WebhookConfigReconciler> controller =
            new Controller<>("webhook-config", queue, _ -> reconcile());
    private final WebhookConfigReconciler reconciler;
    private final Duration interval;
    private final Duration stallTimeout;
    private final RepeatLimiter<WebhookConfigReconciler> rateLimiter;
    private final FleetStore webhookConfigs;
    private volatile Optional<String> warning = Optional.empty();
    private volatile long lastUpToDate = System.nanoTime();

    /**
     * Starts watching the webhook configurations. Closes the client when closed.
     *
     * @param stallTimeout how long the reconciler may wait for something before that is reported
     */
    public WebhookConfigController(
            KubernetesClient client,
            ReadTimeouts reads,
            WebhookConfigReconciler reconciler,
            Duration interval,
            Duration stallTimeout) {
        this.reconciler = reconciler;
        this.interval = interval;
        this.stallTimeout = stallTimeout;
        this.rateLimiter = new RepeatLimiter<>(BURST, interval.dividedBy(2), System::nanoTime);
        this.webhookConfigs = FleetStore.start(
                client, Snapshot.empty(List.of(), List.of()), List.of(OURS), reads, _ -> queue.add(reconciler));
        controller.start(1, Thread.ofVirtual());
    }

    @Override
    public LeadershipListener leadershipListener() {
        return this;
    }

    @Override
    public void onStarted() {
        lastUpToDate = System.nanoTime();
        controller.resume();
        queue.add(reconciler);
    }

    @Override
    public void onStopped() {
        controller.pause();
        warning = Optional.empty();
    }

    @Override
    public List<String> missing() {
        return webhookConfigs.missing();
    }

    /** At most one warning: the reconciler's error, or what it has waited for too long. */
    @Override
    public List<String> notices() {
        return warning.stream().toList();
    }

    @Override
    public void close() {
        controller.close();
        webhookConfigs.close();
    }

    private ReconcileResult reconcile() throws InterruptedException {
        if (rateLimiter.tryOnce(reconciler).isZero()) {
            Optional<String> found = step();
            found.filter(_ -> !found.equals(warning)).ifPresent(LOG::warn);
            warning = found;
        }
        return new ReconcileResult.Succeeded(interval);
    }

    /** Returns a warning for the administrator, if there is one. */
    private Optional<String> step() throws InterruptedException {
        if (!missing().isEmpty() && !isOverdue()) {
            return Optional.empty();
        }
        try {
            Optional<String> awaited = reconciler.step(webhookConfigs.snapshot().list(WebhookConfigDocument.KIND));
            if (awaited.isEmpty()) {
                lastUpToDate = System.nanoTime();
            }
            return awaited.filter(_ -> isOverdue()).map(what -> reconciler.name() + " is still waiting for " + what);
        } catch (IOException | UndecidableException e) {
            return Optional.of(reconciler.name() + " is blocked: " + e.getMessage());
        } catch (RuntimeException e) {
            // Also report it as a warning, or it would go unnoticed until a certificate expires.
            LOG.atError()
                    .addKeyValue("reconciler", reconciler.name())
                    .setCause(e)
                    .log("reconcile failed");
            return Optional.of(reconciler.name() + " failed unexpectedly; see the operator's log");
        }
    }

    private boolean isOverdue() {
        return System.nanoTime() - lastUpToDate > stallTimeout.toNanos();
    }
}
