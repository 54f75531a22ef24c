package io.fleetgate.cluster.watch;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.cluster.read.ApiServer;
import io.fleetgate.cluster.read.ReadFailure;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/** Lists and watches one collection, one request at a time. */
final class CollectionReader<O extends Keyed> {
    private static final int PAGE = 500;

    /** Limits are enforced per object, so that one oversized object does not end the stream. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(20_000)
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxStringLength(Integer.MAX_VALUE)
                    .maxNumberLength(100_000)
                    .build())
            .configure(JsonFactory.Feature.INTERN_FIELD_NAMES, false)
            .build();

    private final ApiServer server;
    private final ServedCollection<O> collection;
    private final ReadTimeouts timeouts;
    private final InformerStore<O> store;
    private Location location = Location.of("");

    CollectionReader(ApiServer server, ServedCollection<O> collection, ReadTimeouts timeouts, InformerStore<O> store) {
        this.server = server;
        this.collection = collection;
        this.timeouts = timeouts;
        this.store = store;
    }

    /** Resolves the location for the following requests. */
    void locate() throws IOException {
        location = collection.locate();
    }

    /** The page at {@code continueToken}, or the first page if it is empty. */
    ListPage<O> page(String continueToken) throws IOException {
        return read("&limit=" + PAGE + (continueToken.isEmpty() ? "" : "&continue=" + Location.encoded(continueToken)));
    }

    /** The whole list in one response, so that no continue token can expire. */
    ListPage<O> whole() throws IOException {
        return read("");
    }

    WatchStream watch(String resourceVersion) throws IOException {
        String parameters = "&watch=true&allowWatchBookmarks=true&timeoutSeconds="
                + timeouts.watch().toSeconds() + "&resourceVersion="
                + Location.encoded(resourceVersion);
        return new WatchStream(
                collection,
                JSON.createParser(
                        server.get(location.request(parameters), timeouts.watchAnswer(), timeouts.watchSilence())));
    }

    private ListPage<O> read(String parameters) throws IOException {
        try (InputStream body =
                        server.get(location.request(parameters), timeouts.listSilence(), timeouts.listSilence());
                JsonParser json = JSON.createParser(body)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                throw ReadFailure.malformed("expected a list");
            }
            List<O> objects = new ArrayList<>();
            JsonNode metadata = null;
            boolean isList = false;
            for (String field = json.nextFieldName(); field != null; field = json.nextFieldName()) {
                json.nextToken();
                switch (field) {
                    case "metadata" -> metadata = StoredTree.read(json).tree();
                    case "items" -> isList = tryReadItems(json, objects);
                    default -> json.skipChildren();
                }
            }
            if (json.currentToken() != JsonToken.END_OBJECT || metadata == null) {
                throw ReadFailure.malformed("the list is truncated");
            }
            String resourceVersion = metadata.path("resourceVersion").asText();
            if (!isList || resourceVersion.isEmpty()) {
                throw ReadFailure.malformed("the list has no items or no resourceVersion");
            }
            return new ListPage<>(
                    objects, resourceVersion, metadata.path("continue").asText());
        }
    }

    /** Returns false if the value is not an array. */
    private boolean tryReadItems(JsonParser json, List<O> objects) throws IOException {
        if (json.currentToken() != JsonToken.START_ARRAY) {
            json.skipChildren();
            return false;
        }
        while (json.nextToken() != JsonToken.END_ARRAY) {
            O object = collection.read(collection.tree(json));
            if (collection.includes(object.key())) {
                store.makeRoomInList(object);
                objects.add(object);
            }
        }
        return true;
    }
}
