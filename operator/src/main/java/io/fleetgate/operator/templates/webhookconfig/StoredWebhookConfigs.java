package io.fleetgate.operator.templates.webhookconfig;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.cluster.read.ApiServer;
import io.fleetgate.cluster.read.ReadFailure;
import io.fleetgate.templates.webhookconfig.WebhookConfigDocument;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;

/** Reads ValidatingWebhookConfigurations by name. */
final class StoredWebhookConfigs {
    private static final JsonMapper JSON = new JsonMapper();
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final String PATH =
            "apis/" + WebhookConfigDocument.KIND.apiVersion() + "/" + WebhookConfigDocument.KIND.plural() + "/";

    private final ApiServer server;

    StoredWebhookConfigs(ApiServer server) {
        this.server = server;
    }

    /**
     * Reads the object from the API server. Empty if it does not exist.
     *
     * @throws IOException if the request fails
     */
    Optional<ObjectNode> find(String name) throws IOException {
        try (InputStream body = server.get(PATH + name, TIMEOUT, TIMEOUT)) {
            JsonNode stored = JSON.readTree(body);
            if (!(stored instanceof ObjectNode object)) {
                throw new IOException("the API server's response is not a JSON object");
            }
            return Optional.of(object);
        } catch (ReadFailure failure) {
            if (failure.isNotFound()) {
                return Optional.empty();
            }
            throw failure;
        }
    }
}
