package io.fleetgate.operator.templates.webhookconfig;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.api.haptic.HapticKinds;
import io.fleetgate.cluster.discovery.Discovery;
import io.fleetgate.cluster.discovery.MissingResources;
import io.fleetgate.cluster.read.ApiServer;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.core.write.Step;
import io.fleetgate.operator.runtime.gateway.Outcome;
import io.fleetgate.operator.runtime.gateway.WriteGateway;
import io.fleetgate.templates.webhookconfig.ServedResources;
import io.fleetgate.templates.webhookconfig.ValidatingConfigs;
import io.fleetgate.templates.webhookconfig.WatchedWebhookConfig;
import io.fleetgate.templates.webhookconfig.WebhookConfigDocument;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Makes the webhook configuration for watched resources match what the configs validate. */
final class WatchedConfigReconciler {
    /** Further omitted entries are only counted. */
    private static final int MAX_OMISSIONS = 100;

    private final StoredWebhookConfigs stored;
    private final ServedResources served;
    private final ValidatingConfigs validating;
    private final WriteGateway gateway;

    /**
     * The result of one reconcile.
     *
     * @param error why the webhook configuration may be out of date; empty on success
     * @param notices the reasons why changes are not validated, one line each
     */
    record Result(Optional<String> error, List<String> notices) {
        static Result failed(String message) {
            return new Result(Optional.of(message), List.of(message));
        }
    }

    WatchedConfigReconciler(ApiServer server, WatchedConfigController.Settings settings, WriteGateway gateway) {
        this.stored = new StoredWebhookConfigs(server);
        this.served = new MissingResources(new Discovery(server));
        this.validating = new ValidatingConfigs(settings.policy(), settings.ownNamespace());
        this.gateway = gateway;
    }

    /**
     * Reconciles once. A malformed config is skipped and does not affect the others.
     *
     * @throws io.fleetgate.core.store.UndecidableException if the config cache is not synced
     */
    Result reconcile(Snapshot configs) throws IOException, InterruptedException {
        Optional<ObjectNode> installed = stored.find(WebhookConfigDocument.INSTALLED);
        WatchedWebhookConfig desired = WatchedWebhookConfig.of(
                configs.readable().list(HapticKinds.TEMPLATE_CONFIG),
                new WatchedWebhookConfig.Terms(
                        validating,
                        installed.map(WebhookConfigDocument::callBytes).orElse(0),
                        served));
        Optional<String> error = sync(installed.flatMap(by -> WebhookConfigDocument.of(desired, by)));
        List<String> notices = new ArrayList<>(error.stream().toList());
        configs.unreadable(HapticKinds.TEMPLATE_CONFIG)
                .forEach((key, each) -> notices.add("HAProxyTemplateConfig " + key
                        + " validates nothing, because it cannot be read: " + each.why()));
        desired.omissions().stream()
                .limit(MAX_OMISSIONS)
                .map(omission -> "HAProxyTemplateConfig " + omission.config() + " does not validate " + omission.store()
                        + ": " + omission.why())
                .forEach(notices::add);
        int more = desired.omissions().size() - MAX_OMISSIONS;
        if (more > 0) {
            notices.add(more + " more entries of HAProxyTemplateConfigs are not validated");
        }
        return new Result(error, notices);
    }

    /** Returns the error, or empty if the stored object now matches. */
    private Optional<String> sync(Optional<ObjectNode> wanted) throws IOException, InterruptedException {
        var present = stored.find(WebhookConfigDocument.NAME);
        if (present.isPresent() && !WebhookConfigDocument.isOurs(present.get())) {
            return Optional.of(WebhookConfigDocument.KIND.name() + " " + WebhookConfigDocument.NAME
                    + " exists and is not owned by Fleetgate; watched resources are not validated until you delete it");
        }
        for (Step.Write step : WebhookConfigSteps.of(wanted, present)) {
            Optional<String> error = error(gateway.perform(step));
            if (error.isPresent()) {
                return error;
            }
        }
        return Optional.empty();
    }

    private static Optional<String> error(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Written _, Outcome.Deleted _, Outcome.Gone _, Outcome.NotLeading _ -> Optional.empty();
            case Outcome.Contended(var _, var then) -> error(then);
            case Outcome.Replaced _,
                    Outcome.Conflict _,
                    Outcome.Refused _,
                    Outcome.Throttled _,
                    Outcome.NamespaceTerminating _,
                    Outcome.KindNotServed _,
                    Outcome.Unknown _,
                    Outcome.Postponed _ ->
                Optional.of("cannot write the webhook configuration for watched resources: " + outcome.errorMessage());
        };
    }
}
