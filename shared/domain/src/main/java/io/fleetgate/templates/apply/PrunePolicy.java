package io.fleetgate.templates.apply;

import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.core.object.GroupKind;
import java.util.Set;

/** What happens to a member when it is no longer rendered or its config is deleted. */
public enum PrunePolicy {
    /** Delete the object. */
    DELETE,
    /** Keep the object and give up ownership. */
    ORPHAN,
    /** Delete the object after approval. */
    CONFIRM;

    /** Deleting these kinds loses data that no template can recreate. */
    private static final Set<GroupKind> CONFIRM_BY_DEFAULT = Set.of(
            GroupKind.NAMESPACE,
            GroupKind.CRD,
            new GroupKind("", "PersistentVolumeClaim"),
            new GroupKind("", "PersistentVolume"));

    /** Reads the policy from the object's annotation. An unrecognized value requires approval. */
    public static PrunePolicy of(GroupKind kind, JsonNode object) {
        return switch (ApplyMetadata.annotation(object, ApplyMetadata.PRUNE)) {
            case "" -> CONFIRM_BY_DEFAULT.contains(kind) ? CONFIRM : DELETE;
            case "delete" -> DELETE;
            case "orphan" -> ORPHAN;
            default -> CONFIRM;
        };
    }
}
