package io.fleetgate.core.write;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.MergePatch;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.write.ObjectWrite.Verb;
import java.time.Instant;

/** Builds the write of a step. A write that is based on a stored object carries its UID as a precondition. */
final class StepWrites {
    private StepWrites() {}

    static ObjectWrite of(Step.Write step, Instant now) {
        return switch (step) {
            case Step.Create(ObjectId id, ObjectNode document) ->
                new ObjectWrite(
                        Verb.CREATE,
                        id,
                        ObjectWrite.OPERATOR,
                        document.deepCopy().without("status"));
            case Step.Apply(ObjectId id, ObjectNode document) ->
                new ObjectWrite(Verb.APPLY, id, ObjectWrite.OPERATOR, document);
            case Step.SetFinalizers(FleetObject<?> object, var finalizers) -> {
                ArrayNode names = JsonNodeFactory.instance.arrayNode();
                finalizers.forEach(names::add);
                yield patch(object).withMetadata("finalizers", names);
            }
            case Step.SetStatus(FleetObject<?> object, ObjectNode status, var removed) -> {
                ObjectNode timed = StatusBody.withTimes(status, now);
                yield removed.isEmpty()
                        ? empty(Verb.APPLY, object).named().ifUid(uid(object)).withStatus(timed)
                        : patch(object).withStatus(StatusBody.replacing(object.status(), timed, removed));
            }
            case Step.ReplaceStatus(FleetObject<?> object, ObjectNode status) ->
                patch(object).withStatus(MergePatch.between(object.status(), StatusBody.withTimes(status, now)));
            case Step.SetSpec(FleetObject<?> object, ObjectNode spec) ->
                patch(object).with("spec", MergePatch.between(object.document().path("spec"), spec));
            case Step.SetOwners(FleetObject<?> object, var owners) ->
                patch(object).withMetadata("ownerReferences", owners);
            case Step.Delete(FleetObject<?> object) ->
                ObjectWrite.delete(step.id(), uid(object)).inBackground();
        };
    }

    /** Returns an empty patch that the API server rejects if the object has changed since it was read. */
    private static ObjectWrite patch(FleetObject<?> object) {
        String version = object.document().at("/metadata/resourceVersion").asText();
        if (version.isEmpty()) {
            throw new IllegalArgumentException(ObjectId.of(object) + " is not a stored object");
        }
        return empty(Verb.PATCH, object).ifUid(uid(object)).ifVersion(version);
    }

    private static ObjectWrite empty(Verb verb, FleetObject<?> object) {
        return new ObjectWrite(verb, ObjectId.of(object), ObjectWrite.OPERATOR, JsonNodeFactory.instance.objectNode());
    }

    private static String uid(FleetObject<?> object) {
        return object.metadata().uid();
    }
}
