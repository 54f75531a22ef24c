package io.fleetgate.dryrun.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.rollout.explain.Placement;
import io.fleetgate.rollout.explain.PlacementSummary;
import java.util.List;
import java.util.function.Function;

/** Writes the placement of a Profile or Release as a {@code fleetgate.io/v1} {@code Reach} in JSON. */
public final class PlacementSummaryJson {

    private PlacementSummaryJson() {}

    /**
     * Writes the summary.
     *
     * @param limit maximum number of targets per list; {@code more} counts the rest
     */
    public static byte[] write(PlacementSummary summary, int limit) {
        ObjectNode node = Json.object()
                .put("apiVersion", "fleetgate.io/v1")
                .put("kind", "Reach")
                .put("note", summary.note());
        node.set("object", Json.id(ObjectId.of(summary.object())));
        node.set("accepted", list(summary.accepted(), limit, PlacementSummaryJson::placement));
        node.set("rejected", list(summary.rejected(), limit, PlacementSummaryJson::placement));
        node.set("waiting", list(summary.waiting(), limit, target -> TextNode.valueOf(target.toString())));
        if (!summary.skipped().isEmpty()) {
            node.set(
                    "skipped",
                    list(
                            summary.skippedInOrder(),
                            limit,
                            each -> ResolutionJson.skipped(each.getValue())
                                    .put("target", each.getKey().toString())));
        }
        if (!summary.stages().isEmpty()) {
            node.set(
                    "stages",
                    Json.array(
                            summary.stages(),
                            stage -> Json.object()
                                    .put("name", stage.name())
                                    .put("reached", stage.isReached())
                                    .put("targets", stage.targets().size())));
        }
        return Json.pretty(node);
    }

    private static ObjectNode placement(Placement placement) {
        ObjectNode node = ResolutionJson.outcome(placement.outcome())
                .put("target", placement.target().toString());
        return placement.isPaused() ? node.put("paused", true) : node;
    }

    private static <T> ObjectNode list(List<T> all, int limit, Function<T, JsonNode> form) {
        List<T> shown = all.stream().limit(limit).toList();
        ObjectNode node = Json.object().put("total", all.size()).put("more", all.size() - shown.size());
        return node.set("targets", Json.array(shown, form));
    }
}
