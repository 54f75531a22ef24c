package io.fleetgate.operator;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fleetgate.cluster.ClusterClient;
import io.fleetgate.cluster.read.ApiServer;
import io.fleetgate.cluster.watch.ReadTimeouts;
import io.fleetgate.operator.config.OperatorConfig;
import io.fleetgate.operator.runtime.gateway.WriteGateway;
import io.fleetgate.operator.runtime.leader.ControllerGroup;
import io.fleetgate.operator.webhookconfig.FailurePolicies;
import io.fleetgate.operator.webhookconfig.PathRotation;
import io.fleetgate.operator.webhookconfig.WebhookConfigController;
import io.fleetgate.operator.webhookconfig.WebhookConfigReconciler;
import io.fleetgate.operator.webhookconfig.certificate.CertificateReconciler;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Optional;

/**
 * The controllers that write on behalf of the webhook, which has no write permissions.
 *
 * @param namespace the namespace of the operator and the webhook
 */
record WebhookControllers(OperatorConfig config, WriteGateway gateway, String namespace, MeterRegistry registry) {
    private static final Duration CANARY_INTERVAL = Duration.ofSeconds(2);
    private static final Duration PATH_INTERVAL = Duration.ofSeconds(10);

    /** {@code afterPublishing} runs when a {@code caBundle} was written. */
    Optional<ControllerGroup> certificates(Runnable afterPublishing) {
        return config.certificates().map(settings -> {
            KubernetesClient client = ClusterClient.create(config.kubeconfig());
            WebhookConfigReconciler rotation =
                    new CertificateReconciler(new ApiServer(client), gateway, namespace, settings, afterPublishing);
            return measured(
                    "rotation.stalled",
                    "1 while reconciling the webhook's certificates fails or a rotation is stalled.",
                    new WebhookConfigController(
                            client,
                            ReadTimeouts.within(config.staleAfter()),
                            rotation,
                            settings.interval(),
                            settings.stalledAfter()));
        });
    }

    Optional<ControllerGroup> failurePolicies() {
        if (!config.failsClosed()) {
            return Optional.empty();
        }
        return Optional.of(measured(
                "admission.open",
                "1 while a webhook configuration that should fail closed is open or missing.",
                controller(new FailurePolicies(gateway, namespace), CANARY_INTERVAL)));
    }

    /** {@code afterWrite} runs when the path has changed. */
    Optional<ControllerGroup> secretPath(Runnable afterWrite) {
        if (!config.writesSecretPath()) {
            return Optional.empty();
        }
        return Optional.of(controller(new PathRotation(gateway, afterWrite), PATH_INTERVAL));
    }

    private WebhookConfigController controller(WebhookConfigReconciler reconciler, Duration interval) {
        KubernetesClient client = ClusterClient.create(config.kubeconfig());
        ReadTimeouts reads = ReadTimeouts.within(config.staleAfter());
        return new WebhookConfigController(client, reads, reconciler, interval, interval.multipliedBy(2));
    }

    private ControllerGroup measured(String gauge, String description, WebhookConfigController controller) {
        Gauge.builder("fleetgate.operator." + gauge, () -> controller.notices().size())
                .description(description)
                .register(registry);
        return controller;
    }
}
