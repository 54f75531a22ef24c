package io.fleetgate.rollout.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.condition.ConditionType;
import io.fleetgate.core.condition.Readiness;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.write.Step;
import io.fleetgate.rollout.desired.FleetReadiness;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The part of a status that the operator owns. Fields that renderers, jobs and others write are never sent, so their
 * ownership does not change.
 */
final class OwnedStatus {
    private static final String CONDITIONS = "conditions";

    /** The owned status fields other than conditions. */
    private static final Map<Kind<?>, List<String>> FIELDS = Map.of(
            SolarKinds.PROFILE, List.of("matchedTargets", "unknownVersionTargets", "rollout"),
            SolarKinds.RELEASE, List.of("effectiveUniqueName"),
            SolarKinds.TARGET, List.of("bootstrapVersion"),
            SolarKinds.RENDER_TASK, List.of("phase"),
            SolarKinds.RENDER_ARTIFACT, List.of("chartURL"));

    private OwnedStatus() {}

    /** The write that sets the desired status; empty if the owned part is up to date. */
    static Optional<Step.SetStatus> step(FleetObject<?> object, JsonNode wanted) {
        ObjectNode owned = owned(object, wanted);
        ObjectNode stored = owned(object, object.status());
        if (owned.equals(stored)) {
            return Optional.empty();
        }
        Set<String> removed = new TreeSet<>();
        stored.fieldNames().forEachRemaining(removed::add);
        owned.fieldNames().forEachRemaining(removed::remove);
        return Optional.of(new Step.SetStatus(object, owned, removed));
    }

    private static ObjectNode owned(FleetObject<?> object, JsonNode status) {
        ObjectNode owned = object.document().objectNode();
        for (String field : FIELDS.getOrDefault(object.kind(), List.of())) {
            if (status.has(field)) {
                owned.set(field, status.get(field));
            }
        }
        boolean hasReadiness = FleetReadiness.isReportedBy(object.kind());
        if (hasReadiness && status.has(Readiness.OBSERVED_GENERATION)) {
            owned.set(Readiness.OBSERVED_GENERATION, status.get(Readiness.OBSERVED_GENERATION));
        }
        ArrayNode conditions = owned.arrayNode();
        status.path(CONDITIONS).forEach(condition -> {
            String type = condition.path("type").asText();
            if (Readiness.isReadyType(type) ? hasReadiness : ConditionType.isOfTheOperator(type)) {
                conditions.add(condition);
            }
        });
        if (!conditions.isEmpty()) {
            owned.set(CONDITIONS, conditions);
        }
        return owned;
    }
}
