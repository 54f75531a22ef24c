package io.fleetgate.e2e.controlplane;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.Set;

/**
 * One request from the API server's audit log. {@code resource} is the plural, with a subresource after a slash. Absent
 * fields are empty strings. {@code json} is the whole audit event.
 */
public record AuditEntry(
        String user,
        String verb,
        String group,
        String resource,
        String namespace,
        String name,
        int code,
        JsonNode json) {
    private static final Set<String> WRITES = Set.of("create", "update", "patch", "delete", "deletecollection");

    static AuditEntry of(JsonNode event) {
        var object = event.path("objectRef");
        var subresource = object.path("subresource").asText();
        return new AuditEntry(
                event.path("user").path("username").asText(),
                event.path("verb").asText(),
                object.path("apiGroup").asText(),
                object.path("resource").asText() + (subresource.isEmpty() ? "" : "/" + subresource),
                object.path("namespace").asText(),
                object.path("name").asText(),
                event.path("responseStatus").path("code").asInt(),
                event);
    }

    /** Whether RBAC denied the request. An admission plugin may reject with the same status code. */
    public boolean isForbidden() {
        return json.at("/annotations/authorization.k8s.io~1decision").asText().equals("forbid");
    }

    /** When the request arrived at the API server. */
    public Instant received() {
        return Instant.parse(json.path("requestReceivedTimestamp").asText());
    }

    /** Whether the verb can modify objects. */
    public boolean isWrite() {
        return WRITES.contains(verb);
    }
}
