package io.fleetgate.e2e.installation;

import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.e2e.controlplane.AuditEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Replays the audit log and finds operator requests that violate the deletion order. While a binding that a Profile
 * owns exists, terminating or not, {@code profile-finalizer} must stay on the Profile and {@code release-ref} on the
 * Release.
 */
public final class DeletionOrder {
    private static final String PREFIX = "solar.opendefense.cloud/";

    private final String operator;
    private final Map<String, Binding> bindings = new HashMap<>();
    private final List<String> violations = new ArrayList<>();

    private static final class Binding {
        private final String profile;
        private final String release;
        private JsonNode finalizers;
        private boolean isTerminating;

        private Binding(JsonNode document) {
            profile = document.at("/metadata/ownerReferences/0/name").asText();
            release = document.at("/spec/releaseRef/name").asText();
            finalizers = document.at("/metadata/finalizers");
        }

        /** This binding, updated from a newly stored document. */
        private Binding replacedBy(JsonNode document) {
            Binding replacing = new Binding(document);
            replacing.isTerminating = isTerminating;
            return replacing;
        }

        private boolean isGone() {
            return isTerminating && finalizers.isEmpty();
        }
    }

    private DeletionOrder(String operator) {
        this.operator = operator;
    }

    /** One message for each violation. */
    public static List<String> violations(List<AuditEntry> entries, String operator) {
        DeletionOrder order = new DeletionOrder(operator);
        entries.stream()
                .filter(entry -> entry.isWrite() && entry.code() < 300)
                .sorted(Comparator.comparing(DeletionOrder::time))
                .forEach(order::take);
        return order.violations;
    }

    /**
     * A write is stored at some point between its arrival and its response. A watch can deliver the deletion of a
     * binding before that response, so writes to bindings count from their arrival, and others from their response.
     */
    private static String time(AuditEntry entry) {
        boolean isBinding = entry.resource().equals("releasebindings");
        return entry.json()
                .path(isBinding ? "requestReceivedTimestamp" : "stageTimestamp")
                .asText();
    }

    private void take(AuditEntry entry) {
        JsonNode body = entry.json().path("requestObject");
        boolean isTheOperators = entry.user().equals(operator);
        if (isTheOperators
                && entry.verb().equals("delete")
                && body.at("/preconditions/uid").asText().isEmpty()) {
            violations.add("deleted " + name(entry) + " without a UID precondition");
        }
        if (entry.resource().equals("releasebindings")) {
            follow(entry, body);
        } else if (isTheOperators && body.at("/metadata/finalizers").isArray()) {
            check(entry, body.at("/metadata/finalizers"));
        }
    }

    private void follow(AuditEntry entry, JsonNode body) {
        if (entry.verb().equals("create")
                && body.at("/metadata/ownerReferences").isArray()) {
            bindings.put(entry.namespace() + "/" + body.at("/metadata/name").asText(), new Binding(body));
        }
        if (entry.verb().equals("update")) {
            bindings.computeIfPresent(name(entry), (name, known) -> known.replacedBy(body));
        }
        Binding binding = bindings.get(name(entry));
        if (binding != null) {
            binding.isTerminating |= entry.verb().equals("delete");
            if (entry.verb().equals("patch") && body.at("/metadata/finalizers").isArray()) {
                binding.finalizers = body.at("/metadata/finalizers");
            }
            if (binding.isGone()) {
                bindings.remove(name(entry));
            }
        }
    }

    private void check(AuditEntry entry, JsonNode finalizers) {
        bindings.forEach((name, binding) -> {
            boolean isOfTheNamespace = name.startsWith(entry.namespace() + "/");
            boolean isOwner = entry.resource().equals("profiles") && binding.profile.equals(entry.name());
            boolean isBound = entry.resource().equals("releases") && binding.release.equals(entry.name());
            String needed = PREFIX + (isOwner ? "profile-finalizer" : "release-ref");
            if (isOfTheNamespace && (isOwner || isBound) && !holds(finalizers, needed)) {
                violations.add("removed " + needed + " from " + name(entry) + " while " + name + " existed");
            }
        });
    }

    private static boolean holds(JsonNode finalizers, String finalizer) {
        for (JsonNode each : finalizers) {
            if (each.asText().equals(finalizer)) {
                return true;
            }
        }
        return false;
    }

    private static String name(AuditEntry entry) {
        return entry.namespace() + "/" + entry.name();
    }
}
