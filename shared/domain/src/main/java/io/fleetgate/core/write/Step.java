package io.fleetgate.core.write;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectId;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * One action on one object, as a value. It succeeds or fails as a whole. Most steps are a {@link Write}. A feature may add steps that also
 * act outside the cluster.
 */
public interface Step {

    ObjectId id();

    /** A single write to the API server. */
    sealed interface Write extends Step, WriteIntent {
        @Override
        default ObjectWrite toWrite(Instant now) {
            return StepWrites.of(this, now);
        }

        @Override
        default String label() {
            return StepType.of(this).name().toLowerCase(Locale.ROOT);
        }

        @Override
        default boolean isReport() {
            return this instanceof SetStatus;
        }
    }

    /** A write to a stored object. */
    sealed interface OfStored extends Write {
        FleetObject<?> object();

        @Override
        default ObjectId id() {
            return ObjectId.of(object());
        }

        @Override
        default Optional<FleetObject<?>> basis() {
            return Optional.of(object());
        }
    }

    /**
     * Creates an object.
     *
     * @param document the whole object; its status is not written, because the API server ignores it on create
     */
    record Create(ObjectId id, ObjectNode document) implements Write {}

    /** Replaces all finalizers, including foreign ones, provided that they have not changed since the decision. */
    record SetFinalizers(FleetObject<?> object, List<String> finalizers) implements OfStored {}

    /**
     * Writes the part of a status that the operator owns.
     *
     * @param status all owned fields and conditions; a condition whose status changed has no {@code
     *     lastTransitionTime}, which {@link #toWrite} adds
     * @param removed the fields to remove
     */
    record SetStatus(FleetObject<?> object, ObjectNode status, Set<String> removed) implements OfStored {}

    /** Sets the owner references of an adopted object, unless the object has changed since the decision. */
    record SetOwners(FleetObject<?> object, ArrayNode owners) implements OfStored {}

    /**
     * The whole status is replaced, but only if the object is unchanged. Server-side apply cannot do that: it also writes to a new object
     * of the same name, which would then report a result that is not its own.
     */
    record ReplaceStatus(FleetObject<?> object, ObjectNode status) implements OfStored {}

    /** Replaces the spec of an object that the operator generated. */
    record SetSpec(FleetObject<?> object, ObjectNode spec) implements OfStored {}

    /**
     * Applies an object with server-side apply. It creates the object if needed, removes fields that the
     * operator no longer sets, and keeps the fields of other managers.
     *
     * @param document the fields that the operator owns
     */
    record Apply(ObjectId id, ObjectNode document) implements Write {}

    /** Deletes exactly this object, and not a newer one with the same name. */
    record Delete(FleetObject<?> object) implements OfStored {}
}
