package io.fleetgate.operator.rollout.tag;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.fleetgate.cluster.read.ReadFailure;
import java.io.IOException;
import java.util.Map;
import java.util.Set;

/** Parses one page of a RenderBinding list as a stream, and skips all fields that are not needed. */
final class ClaimPage {
    private final JsonParser json;
    private final Set<String> artifacts;
    private final Map<String, String> claims;
    private final Map<String, Field> ofList = Map.of("metadata", this::metadataOfList, "items", this::items);
    private final Map<String, Field> ofBinding = Map.of("metadata", this::metadata, "spec", this::spec);
    private String next = "";
    private boolean isList;
    private String name = "";
    private String artifact = "";

    /**
     * Creates a parser for one page.
     *
     * @param json positioned at the start of the page
     * @param claims receives the bindings of the given artifacts
     */
    ClaimPage(JsonParser json, Set<String> artifacts, Map<String, String> claims) {
        this.json = json;
        this.artifacts = artifacts;
        this.claims = claims;
    }

    /** Consumes the value of a field. */
    @FunctionalInterface
    private interface Field {
        void take() throws IOException;
    }

    /** Returns the continue token; empty on the last page. */
    String read() throws IOException {
        fields(ofList);
        if (!isList) {
            throw ReadFailure.malformed("the list has no items array");
        }
        return next;
    }

    private void metadataOfList() throws IOException {
        fields(Map.of("continue", () -> next = json.getValueAsString("")));
    }

    private void items() throws IOException {
        isList = json.currentToken() == JsonToken.START_ARRAY;
        while (isList && json.nextToken() != JsonToken.END_ARRAY) {
            name = "";
            artifact = "";
            fields(ofBinding);
            if (artifacts.contains(artifact)) {
                claims.putIfAbsent(artifact, name);
            }
        }
    }

    private void metadata() throws IOException {
        fields(Map.of("name", () -> name = json.getValueAsString("")));
    }

    private void spec() throws IOException {
        fields(Map.of("renderArtifactRef", () -> fields(Map.of("name", () -> artifact = json.getValueAsString("")))));
    }

    private void fields(Map<String, Field> wanted) throws IOException {
        if (json.currentToken() != JsonToken.START_OBJECT) {
            throw ReadFailure.malformed("expected a JSON object in the list");
        }
        for (String field = json.nextFieldName(); field != null; field = json.nextFieldName()) {
            json.nextToken();
            Field reader = wanted.get(field);
            if (reader == null) {
                json.skipChildren();
            } else {
                reader.take();
            }
        }
        if (json.currentToken() != JsonToken.END_OBJECT) {
            throw ReadFailure.malformed("the list is truncated");
        }
    }
}
