package io.fleetgate.rollout.desired.state;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.rollout.reference.Finalizers;
import java.util.List;
import java.util.Optional;

/** The desired state of one object. */
public sealed interface ObjectState {

    /** The object does not exist. */
    record Absent() implements ObjectState {
        @Override
        public Optional<ObjectNode> document() {
            return Optional.empty();
        }
    }

    /** A stored object that stays. It may be terminating with its deletion blocked. */
    record Stored(FleetObject<?> object, DesiredStatus desiredStatus) implements ObjectState {
        @Override
        public Optional<ObjectNode> document() {
            return Optional.of(desiredStatus.applyTo(object));
        }
    }

    /**
     * A stored object that the operator is about to delete, and whose deletion will be blocked.
     *
     * @param desiredStatus its status while it is terminating; a missing operator finalizer is added before the deletion,
     *     because the API server rejects new finalizers afterwards
     */
    record Leaving(FleetObject<?> object, DesiredStatus desiredStatus) implements ObjectState {
        @Override
        public Optional<ObjectNode> document() {
            return Optional.of(desiredStatus.applyTo(object.terminating()));
        }
    }

    /**
     * An object that the operator creates.
     *
     * @param replaced the stored object with the same name, which is deleted first
     */
    record Created(Draft draft, Optional<FleetObject<?>> replaced) implements ObjectState {
        @Override
        public Optional<ObjectNode> document() {
            return Optional.of(draft.document());
        }
    }

    ObjectState ABSENT = new Absent();

    /** An object that the operator creates under a name that is free. */
    static ObjectState created(Draft draft) {
        return new Created(draft, Optional.empty());
    }

    /** An object that is no longer needed. It is absent, unless it has a foreign finalizer. */
    static ObjectState deleted(FleetObject<?> object) {
        List<String> foreign = Finalizers.foreign(object).toList();
        return foreign.isEmpty() ? ABSENT : held(object, DesiredStatus.finalizers(foreign));
    }

    /** The state of an object whose deletion is requested, now or earlier, and is blocked. */
    static ObjectState held(FleetObject<?> object, DesiredStatus desiredStatus) {
        return object.isTerminating() ? new Stored(object, desiredStatus) : new Leaving(object, desiredStatus);
    }

    /** A stored object that stays unchanged. */
    static ObjectState asStored(FleetObject<?> object) {
        return new Stored(object, DesiredStatus.unchanged(object));
    }

    /** The whole object; empty if it is absent. */
    Optional<ObjectNode> document();
}
