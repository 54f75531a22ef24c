package io.fleetgate.cluster.read;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Consumer;

/** Lists once, for whoever does not watch. */
public record Pages(ApiServer server) {
    private static final JsonMapper JSON = new JsonMapper();
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /**
     * Hands over each object of a collection, a page at a time.
     *
     * @param path of the collection, with or without a query
     */
    public void forEach(String path, Consumer<JsonNode> each) throws IOException {
        String next = "";
        do {
            String page = path + (path.contains("?") ? "&" : "?") + "limit=250&continue="
                    + URLEncoder.encode(next, StandardCharsets.UTF_8);
            try (InputStream body = server.get(page, PATIENCE, PATIENCE)) {
                JsonNode list = JSON.readTree(body);
                list.path("items").forEach(each);
                next = list.at("/metadata/continue").asText();
            } catch (JsonProcessingException e) {
                throw ReadFailure.malformed("it is no JSON");
            }
        } while (!next.isEmpty());
    }
}
