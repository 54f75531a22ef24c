package io.fleetgate.templates.apply;

import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.core.object.GroupKind;
import java.util.Optional;

/** Namespaces and CRDs: the two kinds whose deletion also deletes other objects. */
public final class Containers {

    private Containers() {}

    public static boolean isOne(Address address) {
        return address.kind().equals(GroupKind.NAMESPACE) || address.kind().equals(GroupKind.CRD);
    }

    /** The kind that a CustomResourceDefinition defines; empty for other objects. */
    public static Optional<GroupKind> definedBy(GroupKind kind, JsonNode object) {
        return kind.equals(GroupKind.CRD)
                ? Optional.of(new GroupKind(
                        object.at("/spec/group").asText(),
                        object.at("/spec/names/kind").asText()))
                : Optional.empty();
    }
}
