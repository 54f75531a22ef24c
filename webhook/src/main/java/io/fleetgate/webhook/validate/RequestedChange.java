package io.fleetgate.webhook.validate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.cluster.watch.StoredTree;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Change;
import io.fleetgate.templates.watched.ResourceChange;
import io.fleetgate.templates.watched.watch.GroupVersionResource;
import io.fleetgate.templates.watched.watch.Watch;
import io.fleetgate.webhook.http.ErrorCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/** Converts an admission request to a change. */
final class RequestedChange {

    private RequestedChange() {}

    /**
     * Converts a request for a fleet object.
     *
     * @throws io.fleetgate.webhook.http.ProblemException if an object that the operation requires is missing or
     *     malformed
     */
    static Change of(Kind<?> kind, AdmissionRequest request) {
        return switch (request.operation()) {
            case CREATE -> new Change.Create(read(kind, request, request.object(), "object"));
            case UPDATE ->
                new Change.Update(
                        read(kind, request, request.oldObject(), "oldObject"),
                        read(kind, request, request.object(), "object"));
            case DELETE -> new Change.Delete(read(kind, request, request.oldObject(), "oldObject"));
            case CONNECT -> throw new IllegalArgumentException("CONNECT changes no object");
        };
    }

    /**
     * Converts a request for a watched resource, with the object in its cached form. For a CREATE, the cache either
     * lacks the object or has already seen it.
     */
    static ResourceChange of(GroupVersionResource resource, AdmissionRequest request) {
        String namespace = isNamespaces(resource) ? "" : request.namespace();
        return switch (request.operation()) {
            case CREATE -> {
                ObjectNode object = asStored(document(request, namespace, request.object(), "object"));
                yield new ResourceChange.Put(resource, object, object);
            }
            case UPDATE ->
                new ResourceChange.Put(
                        resource,
                        asStored(document(request, namespace, request.object(), "object")),
                        before(request, namespace));
            case DELETE -> {
                ObjectNode before = before(request, namespace);
                yield new ResourceChange.Remove(
                        resource, new ObjectKey(namespace, nameOfDeleted(request, before)), before);
            }
            case CONNECT -> throw new IllegalArgumentException("CONNECT changes no object");
        };
    }

    /** For a collection delete, the API server sends one request per object and leaves the name empty. */
    private static String nameOfDeleted(AdmissionRequest request, @Nullable ObjectNode before) {
        return request.name().isEmpty() && before != null ? Watch.key(before).name() : request.name();
    }

    private static @Nullable ObjectNode before(AdmissionRequest request, String namespace) {
        return request.oldObject() == null ? null : document(request, namespace, request.oldObject(), "oldObject");
    }

    /** The API server reports a Namespace's name as its namespace, although it is cluster-scoped. */
    private static boolean isNamespaces(GroupVersionResource resource) {
        return resource.group().isEmpty() && resource.resource().equals("namespaces");
    }

    private static ObjectNode asStored(ObjectNode document) {
        try {
            return (ObjectNode) StoredTree.copyOf(document).tree();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read an in-memory JSON tree", e);
        }
    }

    private static FleetObject<?> read(
            Kind<?> kind, AdmissionRequest request, @Nullable ObjectNode document, String field) {
        return FleetObject.read(kind, document(request, request.namespace(), document, field));
    }

    private static ObjectNode document(
            AdmissionRequest request, String namespace, @Nullable ObjectNode document, String field) {
        if (document == null) {
            throw ErrorCode.MALFORMED_REVIEW.refusal(
                    "request." + field + " is missing; " + request.operation() + " requires it");
        }
        ObjectNode metadata = metadata(document, field);
        requireNamespace(metadata, namespace, field);
        fill(metadata, "namespace", namespace);
        fill(metadata, "name", request.name());
        return document;
    }

    private static ObjectNode metadata(ObjectNode document, String field) {
        JsonNode metadata = document.path("metadata");
        if (metadata.isMissingNode() || metadata.isNull()) {
            return document.putObject("metadata");
        }
        if (metadata instanceof ObjectNode object) {
            return object;
        }
        throw ErrorCode.MALFORMED_REVIEW.refusal("request." + field + ".metadata must be an object");
    }

    private static void requireNamespace(ObjectNode metadata, String namespace, String field) {
        JsonNode own = metadata.path("namespace");
        if (own.isTextual()
                && !isAbsent(own)
                && !namespace.isEmpty()
                && !own.textValue().equals(namespace)) {
            throw ErrorCode.MALFORMED_REVIEW.refusal(
                    "request." + field + ".metadata.namespace does not match request.namespace");
        }
    }

    /** Copies the name or namespace from the request, because an incoming object may not have it yet. */
    private static void fill(ObjectNode metadata, String field, String value) {
        if (!value.isEmpty() && isAbsent(metadata.path(field))) {
            metadata.put(field, value);
        }
    }

    private static boolean isAbsent(JsonNode value) {
        return value.isMissingNode()
                || value.isNull()
                || (value.isTextual() && value.textValue().isEmpty());
    }
}
