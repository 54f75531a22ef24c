package io.fleetgate.core.object;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** Identifies an object by kind, namespace and name. */
public record ObjectId(Kind<?> kind, ObjectKey key) implements Comparable<ObjectId> {

    /** A placeholder for a document that cannot be parsed. */
    public static final ObjectId NONE = new ObjectId(Kind.unknown(new GroupKind("", ""), ""), new ObjectKey("", ""));

    public static ObjectId of(FleetObject<?> object) {
        return new ObjectId(object.kind(), object.key());
    }

    /** Returns a new document with the type, namespace and name of this namespaced object. */
    public ObjectNode newDocument() {
        ObjectNode document = JsonNodeFactory.instance.objectNode();
        document.put("apiVersion", kind.apiVersion()).put("kind", kind.name());
        document.putObject("metadata").put("namespace", key.namespace()).put("name", key.name());
        return document;
    }

    /** By group, kind, namespace, name. */
    @Override
    public int compareTo(ObjectId other) {
        int order = kind.equals(other.kind) ? 0 : kind.groupKind().compareTo(other.kind.groupKind());
        if (order == 0) {
            order = key.namespace().compareTo(other.key.namespace());
        }
        return order != 0 ? order : key.name().compareTo(other.key.name());
    }

    /** {@code Kind namespace/name}. */
    @Override
    public String toString() {
        return equals(NONE) ? "input" : kind.name() + " " + key;
    }
}
