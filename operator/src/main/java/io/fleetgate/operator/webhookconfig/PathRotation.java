package io.fleetgate.operator.webhookconfig;

import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.operator.runtime.gateway.WriteGateway;
import io.fleetgate.templates.webhookconfig.InstalledWebhookConfig;
import io.fleetgate.templates.webhookconfig.SecretPath;
import io.fleetgate.templates.webhookconfig.WebhookConfigDocument;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the {@link SecretPath} into the webhook configuration, and replaces it every day. The secret is never logged.
 *
 * @param afterWrite runs when the path has changed
 */
public record PathRotation(WriteGateway gateway, Runnable afterWrite) implements WebhookConfigReconciler {
    private static final Logger LOG = LoggerFactory.getLogger(PathRotation.class);
    private static final String FIELD_MANAGER = "fleetgate-secret-path";
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int SECRET_BYTES = 24;

    @Override
    public String name() {
        return "the rotation of the webhook's secret path";
    }

    @Override
    public Optional<String> step(Collection<FleetObject<JsonNode>> webhookConfigs)
            throws IOException, InterruptedException {
        Instant now = Instant.now();
        Optional<SecretPath> due = webhookConfigs.stream()
                .filter(webhookConfig -> webhookConfig.name().equals(WebhookConfigDocument.INSTALLED))
                .map(webhookConfig -> new SecretPath(new InstalledWebhookConfig(webhookConfig.document())))
                .filter(path -> path.isDue(now))
                .findAny();
        if (due.isEmpty()) {
            return Optional.empty();
        }
        if (ForcedApply.to(WebhookConfigDocument.KIND, FIELD_MANAGER, due.get().with(newSecret(), now))
                .sendBy(gateway)) {
            LOG.atInfo().log("wrote a new secret path");
            afterWrite.run();
        }
        return Optional.of(
                "the new path of " + SecretPath.WEBHOOK + " to take effect; check whether another client reverts it");
    }

    private static String newSecret() {
        byte[] secret = new byte[SECRET_BYTES];
        RANDOM.nextBytes(secret);
        return HexFormat.of().formatHex(secret);
    }
}
