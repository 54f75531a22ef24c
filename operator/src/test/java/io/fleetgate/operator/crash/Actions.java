package io.fleetgate.operator.crash;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.api.solar.RenderTaskSpec;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.write.Step;
import io.fleetgate.operator.apiserver.Fleet;
import io.fleetgate.operator.apiserver.storage.Refusal;
import io.fleetgate.rollout.chart.name.ChartAddress;
import io.fleetgate.rollout.chart.task.RenderResult;
import io.fleetgate.rollout.reconcile.TaskReport;
import java.io.IOException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Common changes to a fleet. Objects are in the namespace {@code fleet} unless another is given. */
final class Actions {
    private static final String NAMESPACE = "fleet";

    private Actions() {}

    static Action create(String yaml) {
        return fleet -> fleet.create(yaml);
    }

    static Action patch(Kind<?> kind, String name, String patch) {
        return fleet -> fleet.patch(kind, NAMESPACE, name, patch);
    }

    static Action delete(Kind<?> kind, String name) {
        return delete(kind, NAMESPACE, name);
    }

    static Action delete(Kind<?> kind, String namespace, String name) {
        return fleet -> fleet.delete(kind, namespace, name);
    }

    /** Adds a foreign finalizer to every object of a kind. */
    static Action hold(Kind<?> kind) {
        return fleet -> {
            for (JsonNode object : fleet.list(kind)) {
                String finalizers = Stream.concat(
                                object.at("/metadata/finalizers").valueStream().map(JsonNode::asText),
                                Stream.of("example.com/held"))
                        .collect(Collectors.joining(", "));
                patchMetadata(fleet, kind, object, "{finalizers: [" + finalizers + "]}");
            }
        };
    }

    /** Removes all finalizers from every object of a kind, as a forced deletion does. */
    static Action release(Kind<?> kind) {
        return fleet -> {
            for (JsonNode object : fleet.list(kind)) {
                patchMetadata(fleet, kind, object, "{finalizers: null}");
            }
        };
    }

    /** Marks every unfinished RenderTask as succeeded. */
    static Action render() {
        return fleet -> report(fleet, "JobSucceeded");
    }

    /** Writes the status that the built-in renderer reports after it has pushed every chart. */
    static Action push() {
        return fleet -> {
            for (ObjectNode stored : fleet.list(SolarKinds.RENDER_TASK)) {
                FleetObject<RenderTaskSpec> task = FleetObject.read(SolarKinds.RENDER_TASK, stored);
                ChartAddress chart = ChartAddress.in(
                        task.spec().baseURL(),
                        task.spec().repository(),
                        task.spec().tag());
                for (Step.ReplaceStatus report : TaskReport.of(task, new RenderResult.Pushed(chart)).stream()
                        .toList()) {
                    fleet.patchStatus(
                            SolarKinds.RENDER_TASK, task.namespace(), task.name(), "status: " + report.status());
                }
            }
        };
    }

    /** Marks every unfinished RenderTask as failed. */
    static Action failToRender() {
        return fleet -> report(fleet, "JobFailed");
    }

    private static void patchMetadata(Fleet fleet, Kind<?> kind, JsonNode object, String metadata)
            throws IOException, Refusal {
        JsonNode current = object.path("metadata");
        fleet.patch(
                kind,
                current.path("namespace").asText(),
                current.path("name").asText(),
                "{metadata: " + metadata + "}");
    }

    private static void report(Fleet fleet, String result) throws IOException, Refusal {
        for (JsonNode task : fleet.list(SolarKinds.RENDER_TASK)) {
            if (task.at("/status/conditions").isEmpty()) {
                JsonNode spec = task.path("spec");
                String chart = "oci://" + spec.path("baseURL").asText().replaceFirst("^oci://", "") + "/"
                        + spec.path("repository").asText() + ":"
                        + spec.path("tag").asText();
                fleet.patchStatus(
                        SolarKinds.RENDER_TASK,
                        task.at("/metadata/namespace").asText(),
                        task.at("/metadata/name").asText(),
                        "status: {conditions: [{type: " + result + ", status: 'True', reason: " + result
                                + ", message: '', lastTransitionTime: '2026-11-30T00:00:00Z'}], chartURL: '"
                                + (result.equals("JobSucceeded") ? chart : "") + "'}");
            }
        }
    }
}
