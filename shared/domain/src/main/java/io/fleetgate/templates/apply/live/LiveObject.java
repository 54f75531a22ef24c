package io.fleetgate.templates.apply.live;

import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.core.object.GroupKind;
import io.fleetgate.core.text.FirstFew;
import io.fleetgate.templates.apply.Address;
import io.fleetgate.templates.apply.ApplyError;
import io.fleetgate.templates.apply.Checksum;
import io.fleetgate.templates.apply.Containers;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The parts of a stored object that decisions need. Takes a few hundred bytes for any object and holds no Secret data.
 *
 * @param version the API version in which it was read
 * @param owned for each config's field manager, the checksum of the fields that it still owns
 * @param isExclusive whether only the config that owns the object manages its fields, apart from the status
 * @param finalizers empty unless the object is terminating
 * @param defines the defined kind, if the object is a CustomResourceDefinition
 */
public record LiveObject(
        String uid,
        String resourceVersion,
        String version,
        Membership membership,
        Map<String, Checksum> owned,
        boolean isExclusive,
        boolean isTerminating,
        List<String> finalizers,
        Optional<GroupKind> defines) {
    /** Summarizes an object from the API server, which must include its managedFields. */
    public static LiveObject of(GroupKind kind, String version, JsonNode stored) {
        JsonNode metadata = stored.path("metadata");
        boolean isTerminating = metadata.hasNonNull("deletionTimestamp");
        Membership membership = Membership.of(kind, stored);
        return new LiveObject(
                metadata.path("uid").asText(),
                metadata.path("resourceVersion").asText(),
                version,
                membership,
                ManagedFields.checksums(stored),
                ManagedFields.isExclusive(stored, membership.labelManager()),
                isTerminating,
                isTerminating
                        ? metadata.path("finalizers")
                                .valueStream()
                                .map(JsonNode::asText)
                                .toList()
                        : List.of(),
                Containers.definedBy(kind, stored));
    }

    /** The checksum of the fields that a manager owns, which may be none. */
    public Checksum checksum(String manager) {
        return owned.getOrDefault(manager, Checksum.OF_NOTHING);
    }

    /** Whether both objects lead to the same decisions. Ignores changes to fields of other managers. */
    public boolean decidesAs(LiveObject other) {
        String ignored = membership.isInventory() ? resourceVersion : other.resourceVersion;
        return other.equals(new LiveObject(
                uid, ignored, version, membership, owned, other.isExclusive, isTerminating, finalizers, defines));
    }

    /** The error for a terminating object, naming its finalizers. */
    public ApplyError terminating(Address address) {
        return ApplyError.Cause.TERMINATING.at(
                address,
                "is being deleted"
                        + (finalizers.isEmpty() ? "" : " and is waiting for finalizer " + FirstFew.of(finalizers)));
    }
}
