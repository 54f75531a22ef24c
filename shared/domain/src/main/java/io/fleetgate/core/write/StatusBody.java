package io.fleetgate.core.write;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Turns a desired status into a request body. */
final class StatusBody {
    private static final String CONDITIONS = "conditions";
    private static final String LAST_TRANSITION_TIME = "lastTransitionTime";

    private StatusBody() {}

    /** Returns a copy in which each missing {@code lastTransitionTime} is {@code now}, truncated to seconds. */
    static ObjectNode withTimes(ObjectNode status, Instant now) {
        ObjectNode timed = status.deepCopy();
        String time = now.truncatedTo(ChronoUnit.SECONDS).toString();
        for (JsonNode condition : timed.path(CONDITIONS)) {
            if (condition instanceof ObjectNode fields && !fields.has(LAST_TRANSITION_TIME)) {
                fields.put(LAST_TRANSITION_TIME, time);
            }
        }
        return timed;
    }

    /**
     * Returns a merge patch that sets the status and deletes the removed fields. A merge patch replaces whole lists, so
     * it repeats the conditions of other controllers.
     */
    static ObjectNode replacing(JsonNode stored, ObjectNode status, Set<String> removed) {
        ObjectNode patch = status.deepCopy();
        if (patch.has(CONDITIONS)) {
            patch.set(CONDITIONS, joined(stored.path(CONDITIONS), patch.path(CONDITIONS)));
        }
        removed.forEach(patch::putNull);
        return patch;
    }

    /** Replaces stored conditions by type and appends new ones. */
    private static ArrayNode joined(JsonNode stored, JsonNode ours) {
        Map<String, JsonNode> byType = new LinkedHashMap<>();
        stored.forEach(condition -> byType.put(condition.path("type").asText(), condition));
        ours.forEach(condition -> byType.put(condition.path("type").asText(), condition));
        return JsonNodeFactory.instance.arrayNode().addAll(byType.values());
    }
}
