package io.fleetgate.operator.templates.webhookconfig;

import io.fleetgate.cluster.informer.StoreChange;
import io.fleetgate.cluster.read.ApiServer;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.operator.runtime.controller.Controller;
import io.fleetgate.operator.runtime.controller.ReconcileResult;
import io.fleetgate.operator.runtime.gateway.WriteGateway;
import io.fleetgate.operator.runtime.leader.LeadershipListener;
import io.fleetgate.operator.runtime.queue.WorkQueue;
import io.fleetgate.operator.templates.coordinator.ConfigStore;
import io.fleetgate.templates.config.ConfigRevision;
import io.fleetgate.templates.scope.ScopePolicy;
import io.fleetgate.templates.webhookconfig.WebhookConfigDocument;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains the webhook configuration for the resources that configs validate. It reconciles on every new config
 * revision, and every minute to revert changes by others.
 */
public final class WatchedConfigController implements LeadershipListener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WatchedConfigController.class);
    private static final Duration RESYNC = Duration.ofMinutes(1);
    private static final Duration RETRY = Duration.ofSeconds(5);

    private final ConfigStore configs;
    private final WatchedConfigReconciler reconciler;
    private final WorkQueue<String> queue = new WorkQueue<>();
    private final Controller<String> controller = new Controller<>("watched-webhook-config", queue, _ -> reconcile());
    private volatile List<String> notices = List.of();

    /**
     * The limits on what configs may validate.
     *
     * @param ownNamespace the operator's namespace, which no config validates
     */
    public record Settings(ScopePolicy policy, String ownNamespace) {}

    private WatchedConfigController(ConfigStore configs, ApiServer server, Settings settings, WriteGateway gateway) {
        this.configs = configs;
        this.reconciler = new WatchedConfigReconciler(server, settings, gateway);
    }

    private void changed(StoreChange change) {
        boolean isRelevant = switch (change) {
            case StoreChange.SyncState _ -> true;
            case StoreChange.Objects objects ->
                !objects.unreadable().isEmpty()
                        || objects.changes().changes().stream().anyMatch(ConfigRevision::changes);
        };
        if (isRelevant) {
            wake();
        }
    }

    /** Starts the controller. Nothing is written until this replica is the leader. */
    public static WatchedConfigController start(
            ConfigStore configs, ApiServer server, Settings settings, WriteGateway gateway) {
        WatchedConfigController started = new WatchedConfigController(configs, server, settings, gateway);
        configs.addListener(started::changed);
        started.controller.start(1, Thread.ofVirtual());
        return started;
    }

    @Override
    public void onStarted() {
        controller.resume();
        wake();
    }

    @Override
    public void onStopped() {
        controller.pause();
    }

    /** Requests a reconcile. */
    public void wake() {
        queue.add(WebhookConfigDocument.NAME);
    }

    /** The reasons why changes to watched objects are not validated, one line each. */
    public List<String> notices() {
        return notices;
    }

    @Override
    public void close() {
        controller.close();
    }

    private ReconcileResult reconcile() throws InterruptedException {
        WatchedConfigReconciler.Result result;
        try {
            result = reconciler.reconcile(configs.snapshot());
        } catch (IOException | UndecidableException e) {
            result = WatchedConfigReconciler.Result.failed(
                    "cannot update the webhook configuration for watched resources: " + e.getMessage());
        }
        if (!result.notices().equals(notices)) {
            result.notices().forEach(LOG::warn);
        }
        notices = result.notices();
        return new ReconcileResult.Succeeded(result.error().isEmpty() ? RESYNC : RETRY);
    }
}
