package io.fleetgate.core.object;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** The desired form of an object. Its document is built on demand. */
public record NewObject<S>(Kind<S> kind, ObjectKey key, S spec) {
    private static final JsonMapper MAPPER = new JsonMapper();

    /** Builds the manifest, with only the fields that are set. */
    public ObjectNode document() {
        return new ObjectId(kind, key).newDocument().set("spec", json(spec));
    }

    public static <S> ObjectNode json(S spec) {
        return MAPPER.valueToTree(spec);
    }
}
