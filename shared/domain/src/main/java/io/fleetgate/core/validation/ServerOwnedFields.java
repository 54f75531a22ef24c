package io.fleetgate.core.validation;

import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.core.kinds.BuiltInKinds;
import io.fleetgate.core.object.FieldName;
import io.fleetgate.core.object.GroupKind;
import io.fleetgate.core.problem.Problem;
import java.util.ArrayList;
import java.util.List;

/** Fields that the API server or a controller of Kubernetes writes. A template that sets one has no effect or fights that writer. */
public final class ServerOwnedFields {

    private static final List<String> METADATA = List.of(
            "uid",
            "resourceVersion",
            "generation",
            "creationTimestamp",
            "deletionTimestamp",
            "deletionGracePeriodSeconds",
            "managedFields",
            "selfLink");
    private static final String REVISION = "deployment.kubernetes.io/revision";
    private static final String REMOVE = "remove it from the template";

    private ServerOwnedFields() {}

    /** An error for each such field. Generators print {@code creationTimestamp: null} and {@code status: {}}, which set nothing. */
    public static List<Problem> problems(GroupKind kind, JsonNode object) {
        List<Problem> problems = new ArrayList<>();
        JsonNode metadata = object.path("metadata");
        METADATA.stream()
                .filter(metadata::hasNonNull)
                .forEach(field -> problems.add(setBy("the API server", "metadata." + field, REMOVE)));
        // A custom resource without a status subresource stores its status like any other field.
        if (BuiltInKinds.hasGroup(kind.group()) && hasValue(object.path("status"))) {
            problems.add(
                    setBy("controllers, through the status subresource", "status", REMOVE + ", or use statusPatch"));
        }
        if (kind.toString().equals("Deployment.apps")
                && metadata.path("annotations").hasNonNull(REVISION)) {
            problems.add(setBy("the Deployment controller", FieldName.below("metadata.annotations", REVISION), REMOVE));
        }
        if (kind.toString().equals("ClusterRole.rbac.authorization.k8s.io")
                && object.hasNonNull("aggregationRule")
                && object.hasNonNull("rules")) {
            problems.add(setBy("Kubernetes in a ClusterRole with an aggregationRule", "rules", REMOVE));
        }
        return problems;
    }

    /** Generators also print zero counters and empty strings. */
    private static boolean hasValue(JsonNode node) {
        return node.isContainerNode()
                ? node.valueStream().anyMatch(ServerOwnedFields::hasValue)
                : !List.of("", "0").contains(node.asText(""));
    }

    private static Problem setBy(String writer, String path, String fix) {
        return Problem.invalid(path, "is set by " + writer, fix);
    }
}
