package io.fleetgate.operator.rollout.tag;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.cluster.read.ApiServer;
import io.fleetgate.cluster.read.ReadFailure;
import io.fleetgate.core.object.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Lists the RenderBindings of a namespace from the API server, page by page. Only the names of each binding and its
 * artifact are kept, so memory use does not depend on their size or number.
 */
final class ClaimReader {
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration LIST_TIMEOUT = Duration.ofMinutes(1);
    private static final int PAGE = 100;
    private static final JsonFactory JSON = JsonFactory.builder()
            .configure(JsonFactory.Feature.INTERN_FIELD_NAMES, false)
            .build();

    private final ApiServer server;

    ClaimReader(ApiServer server) {
        this.server = server;
    }

    /** Maps the name of each claimed artifact to the name of one binding that claims it. */
    Map<String, String> claims(String namespace, Set<String> artifacts) throws IOException {
        Map<String, String> claims = new HashMap<>();
        long end = System.nanoTime() + LIST_TIMEOUT.toNanos();
        String next = "";
        do {
            next = page(namespace, next, artifacts, claims);
            if (System.nanoTime() - end > 0) {
                throw ReadFailure.malformed("the list request took longer than " + LIST_TIMEOUT.toSeconds() + " s");
            }
        } while (!next.isEmpty());
        return claims;
    }

    /** Returns the continue token; empty on the last page. */
    private String page(String namespace, String from, Set<String> artifacts, Map<String, String> claims)
            throws IOException {
        Kind<?> kind = SolarKinds.RENDER_BINDING;
        String path = "apis/" + kind.apiVersion() + "/namespaces/" + namespace + "/" + kind.plural() + "?limit=" + PAGE
                + (from.isEmpty() ? "" : "&continue=" + URLEncoder.encode(from, StandardCharsets.UTF_8));
        try (InputStream body = server.get(path, IDLE_TIMEOUT, IDLE_TIMEOUT);
                JsonParser json = JSON.createParser(body)) {
            json.nextToken();
            return new ClaimPage(json, artifacts, claims).read();
        }
    }
}
