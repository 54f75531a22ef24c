package io.fleetgate.dryrun.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.fleetgate.core.kinds.BuiltInKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Defaults that the API server sets on the built-in kinds that templates watch most. They come from code that no schema shows, so
 * this covers only the common fields.
 */
final class BuiltInDefaults {

    private static final Default TCP = Default.constant("protocol", "TCP");

    private BuiltInDefaults() {}

    private record Default(String field, Function<JsonNode, JsonNode> value) {
        static Default constant(String field, String value) {
            return new Default(field, _ -> TextNode.valueOf(value));
        }
    }

    /** The object with its defaults. A default that the stored object lacks too, as a file may, is left out: it is no change. */
    static <S> FleetObject<S> fill(FleetObject<S> given, Optional<ObjectNode> stored) {
        ObjectNode object = given.document().deepCopy();
        Optional<JsonNode> before = stored.map(document -> document);
        switch (given.kind().groupKind().toString()) {
            case "Service" -> fillService(object.path("spec"), before.map(service -> service.path("spec")));
            case "Secret" -> fill(Default.constant("type", "Opaque"), List.of(object), before.stream());
            case "EndpointSlice.discovery.k8s.io" -> fillPorts(TCP, object, before);
            default -> {
                return given;
            }
        }
        return FleetObject.read(given.kind(), object);
    }

    /** Adds to a template's error about a missing field that the field may be a default that the plan lacks. */
    static Problem explain(Proposal cause, Problem problem) {
        boolean mayBeDefault = cause instanceof Proposal.Apply apply
                && apply.object().document().has("spec")
                && BuiltInKinds.hasGroup(cause.kind().groupKind().group())
                && problem.reason() == Reason.RENDERING_REFUSED
                && problem.message().contains("undefined field");
        return mayBeDefault
                ? new Problem(
                        problem.severity(),
                        problem.path(),
                        problem.reason(),
                        problem.message(),
                        "if the API server defaults this field, set it in the document, because a plan does not apply every Kubernetes default; otherwise "
                                + problem.fix(),
                        problem.approve(),
                        problem.rule())
                : problem;
    }

    private static void fillService(JsonNode spec, Optional<JsonNode> stored) {
        fill(Default.constant("type", "ClusterIP"), List.of(spec), stored.stream());
        if (!spec.path("type").asText().equals("ExternalName")) {
            fill(Default.constant("sessionAffinity", "None"), List.of(spec), stored.stream());
        }
        fillPorts(TCP, spec, stored);
        fillPorts(new Default("targetPort", port -> port.path("port")), spec, stored);
    }

    private static void fillPorts(Default field, JsonNode parent, Optional<JsonNode> stored) {
        fill(
                field,
                parent.path("ports"),
                stored.stream().flatMap(before -> before.path("ports").valueStream()));
    }

    private static void fill(Default field, Iterable<JsonNode> places, Stream<JsonNode> stored) {
        if (stored.allMatch(before -> before.has(field.field()))) {
            for (JsonNode place : places) {
                JsonNode value = field.value().apply(place);
                if (place instanceof ObjectNode object && !object.hasNonNull(field.field()) && !value.isMissingNode()) {
                    object.set(field.field(), value);
                }
            }
        }
    }
}
