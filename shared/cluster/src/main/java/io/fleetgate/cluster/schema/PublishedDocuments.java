package io.fleetgate.cluster.schema;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.cluster.read.ApiServer;
import io.fleetgate.cluster.read.ReadFailure;
import io.fleetgate.templates.schema.ApiDocument;
import io.fleetgate.templates.schema.PublishedApis;
import io.fleetgate.templates.schema.PublishedKinds;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The OpenAPI documents of an API server, one per group version. A document is refetched when the hash in its URL
 * changes.
 */
final class PublishedDocuments {
    private static final String INDEX = "openapi/v3";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Compressed size, enough for about a thousand large definitions. */
    private static final long MAX_BYTES = 32 << 20;

    private final ApiServer server;
    private Map<String, Read> read = new TreeMap<>();
    private Map<String, String> unread = new TreeMap<>();

    /** A fetched document. Its URL contains a content hash. */
    private record Read(String url, PublishedKinds kinds) {}

    PublishedDocuments(ApiServer server) {
        this.server = server;
    }

    /**
     * Fetches the changed documents. One that fails is dropped, because its old version could reject what is now valid.
     *
     * @return {@code known} if nothing changed
     * @throws IOException if the index cannot be read; the state is then unchanged
     */
    PublishedApis readChanges(PublishedApis known) throws IOException {
        Map<String, Read> now = new TreeMap<>();
        Map<String, String> failed = new TreeMap<>();
        long left = MAX_BYTES;
        for (Map.Entry<String, String> each : urls().entrySet()) {
            try {
                Read document = document(each.getKey(), each.getValue(), left);
                left -= document.kinds().size();
                now.put(each.getKey(), document);
            } catch (IOException failure) {
                failed.put(each.getKey(), String.valueOf(failure.getMessage()));
            }
        }
        boolean isSame = now.equals(read) && failed.keySet().equals(unread.keySet());
        read = now;
        unread = failed;
        return isSame
                ? known
                : known.replacedBy(now.values().stream().map(Read::kinds).toList(), failed.keySet());
    }

    /** One message for each document that could not be read. */
    List<String> errors() {
        List<String> errors = new ArrayList<>();
        unread.forEach((apiVersion, why) -> errors.add(apiVersion + ": " + why));
        return errors;
    }

    private Read document(String apiVersion, String url, long left) throws IOException {
        Read before = read.get(apiVersion);
        Read document = before != null && before.url().equals(url) ? before : new Read(url, kinds(url));
        if (document.kinds().size() > left) {
            throw ReadFailure.tooLarge("the total size of the schemas exceeds the limit");
        }
        return document;
    }

    private PublishedKinds kinds(String url) throws IOException {
        try (InputStream body = server.get(url, TIMEOUT, TIMEOUT)) {
            return ApiDocument.read(body);
        } catch (JsonProcessingException e) {
            throw ReadFailure.malformed("invalid or oversized JSON");
        }
    }

    /** The document URLs by {@code apiVersion}. Other paths in the index describe no objects. */
    private Map<String, String> urls() throws IOException {
        Map<String, String> urls = new TreeMap<>();
        index().path("paths").properties().forEach(path -> {
            String[] parts = path.getKey().split("/", -1);
            String url = url(path.getValue());
            if (parts[0].equals("api") && parts.length == 2) {
                urls.put(parts[1], url);
            } else if (parts[0].equals("apis") && parts.length == 3) {
                urls.put(parts[1] + "/" + parts[2], url);
            }
        });
        return urls;
    }

    private JsonNode index() throws IOException {
        try {
            return server.read(INDEX);
        } catch (ReadFailure failure) {
            throw failure.isNotFound()
                    ? ReadFailure.notServed("the API server does not publish OpenAPI v3 schemas")
                    : failure;
        }
    }

    private static String url(JsonNode path) {
        String url = path.path("serverRelativeURL").asText();
        return url.startsWith("/") ? url.substring(1) : url;
    }
}
