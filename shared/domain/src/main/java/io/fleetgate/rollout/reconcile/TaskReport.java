package io.fleetgate.rollout.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.api.solar.RenderTaskSpec;
import io.fleetgate.core.condition.ConditionState;
import io.fleetgate.core.condition.ConditionType;
import io.fleetgate.core.condition.StatusDocument;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.write.Step;
import io.fleetgate.rollout.chart.name.ChartAddress;
import io.fleetgate.rollout.chart.task.RenderResult;
import io.fleetgate.rollout.chart.task.TaskPhase;
import java.util.Optional;

/** The write that records a render result in a RenderTask's status. */
public final class TaskReport {

    private static final String REGISTRY_VERSION = "registryVersion";

    private TaskReport() {}

    /** Returns the write, or empty if the status is up to date. It replaces every earlier {@code Job*} condition. */
    public static Optional<Step.ReplaceStatus> of(FleetObject<RenderTaskSpec> task, RenderResult result) {
        ConditionState state = result.condition();
        ObjectNode status = task.status() instanceof ObjectNode stored
                ? stored.deepCopy()
                : task.document().objectNode();
        ArrayNode conditions = status.putArray("conditions");
        JsonNode earlier = MissingNode.getInstance();
        for (JsonNode condition : task.status().path("conditions")) {
            String type = condition.path("type").asText();
            if (type.equals(state.type())) {
                earlier = condition;
            } else if (!ConditionType.isOfARenderer(type)) {
                conditions.add(condition);
            }
        }
        conditions.add(StatusDocument.written(state, earlier, task.metadata().generation()));
        status.put("phase", TaskPhase.of(status));
        status.put("chartURL", result instanceof RenderResult.Pushed(ChartAddress chart) ? chart.url() : "");
        if (result instanceof RenderResult.VersionTaken(long highest)) {
            status.set(REGISTRY_VERSION, StatusDocument.number(highest));
        }
        return status.equals(task.status()) ? Optional.empty() : Optional.of(new Step.ReplaceStatus(task, status));
    }
}
