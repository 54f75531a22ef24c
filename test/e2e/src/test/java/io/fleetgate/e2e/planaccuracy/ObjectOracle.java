package io.fleetgate.e2e.planaccuracy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.e2e.fleet.StoredFleet;
import io.fleetgate.rollout.reconcile.TagRetention;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Checks that the fleet's objects in the cluster are what the plan's {@code objects} said they would be. */
final class ObjectOracle {
    private static final String OUR_FINALIZERS = "solar.opendefense.cloud/";
    private static final int CONTEXT_LINES = 1_000;

    private ObjectOracle() {}

    /**
     * One diff for each object that differs from the plan.
     *
     * @param applied when kubectl began to apply the change set
     */
    static List<String> mismatches(Preview preview, StoredFleet before, StoredFleet after, Instant applied) {
        var planned = planned(preview, before);
        planned.entrySet()
                .removeIf(entry -> !after.objects().containsKey(entry.getKey())
                        && waitsForRegistry(entry.getKey(), entry.getValue())
                        && Instant.now()
                                .isAfter(
                                        deleted(before, entry.getKey(), applied).plus(TagRetention.REGISTRY_WAIT)));
        return diffs(planned, comparable(after));
    }

    /** A plan has no clock, so it shows such an artifact as waiting. The operator removes it when the wait is over. */
    private static boolean waitsForRegistry(ObjectId id, JsonNode planned) {
        return id.kind().equals(SolarKinds.RENDER_ARTIFACT)
                && StoredFleet.isTerminating(planned)
                && planned.at("/status/conditions")
                        .valueStream()
                        .anyMatch(
                                condition -> condition.path("message").asText().matches("Registry .* does not exist"));
    }

    /** The earliest time that the API server can have recorded for a deletion. It records whole seconds. */
    private static Instant deleted(StoredFleet before, ObjectId id, Instant applied) {
        var stored = before.objects().get(id);
        return stored != null && StoredFleet.isTerminating(stored)
                ? Instant.parse(stored.at("/metadata/deletionTimestamp").asText())
                : applied.minusSeconds(1);
    }

    /** The fleet after the plan's writes, in the plan's order. */
    private static Map<ObjectId, ObjectNode> planned(Preview preview, StoredFleet before) {
        var fleet = comparable(before);
        var deleted = new HashSet<ObjectId>();
        for (var entry : preview.plan().path("objects")) {
            var object = (ObjectNode) entry.path("object");
            var id = Kinds.idOf(object);
            switch (entry.path("action").asText()) {
                case "create" -> {
                    deleted.remove(id);
                    fleet.put(id, ComparableObject.of(object));
                }
                case "update" -> {
                    var updated = ComparableObject.of(object);
                    if (deleted.remove(id)) {
                        ComparableObject.markTerminating(updated);
                    }
                    fleet.put(id, updated);
                }
                default -> {
                    var stored = fleet.get(id);
                    if (stored == null || StoredFleet.isTerminating(stored)) {
                        fleet.remove(id);
                    } else {
                        deleted.add(id);
                        ComparableObject.markTerminating(stored);
                    }
                }
            }
        }
        deleted.stream()
                .filter(id -> !preview.hasReason(id, "StaysTerminating") && !hasForeignFinalizer(fleet.get(id)))
                .forEach(fleet::remove);
        fleet.keySet().removeIf(id -> !Kinds.isFleet(id.kind()));
        return fleet;
    }

    private static boolean hasForeignFinalizer(@Nullable JsonNode object) {
        return object != null
                && object.at("/metadata/finalizers")
                        .valueStream()
                        .anyMatch(finalizer -> !finalizer.asText().startsWith(OUR_FINALIZERS));
    }

    private static Map<ObjectId, ObjectNode> comparable(StoredFleet fleet) {
        var objects = new TreeMap<ObjectId, ObjectNode>();
        fleet.objects().forEach((id, object) -> objects.put(id, ComparableObject.of(object)));
        return objects;
    }

    private static List<String> diffs(Map<ObjectId, ObjectNode> planned, Map<ObjectId, ObjectNode> actual) {
        var ids = new TreeSet<>(planned.keySet());
        ids.addAll(actual.keySet());
        ids.removeIf(id -> Objects.equals(planned.get(id), actual.get(id)));
        List<String> diffs = new ArrayList<>();
        for (var id : ids) {
            var expected = lines(planned.get(id));
            var patch = DiffUtils.diff(expected, lines(actual.get(id)));
            if (!patch.getDeltas().isEmpty()) {
                diffs.add(String.join(
                        "\n",
                        UnifiedDiffUtils.generateUnifiedDiff(
                                "plan/" + id, "cluster/" + id, expected, patch, CONTEXT_LINES)));
            }
        }
        return diffs;
    }

    private static List<String> lines(@Nullable ObjectNode object) {
        return object == null ? List.of() : ComparableObject.lines(object);
    }
}
