package io.fleetgate.cluster.informer;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.cluster.read.ReadFailure;
import io.fleetgate.cluster.watch.Keyed;
import io.fleetgate.cluster.watch.ResourceVersion;
import io.fleetgate.cluster.watch.StoredTree;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.store.MalformedObject;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.core.text.PrintableText;

/** An object from the API server, either well-formed or malformed. */
sealed interface StoredObject extends Keyed {
    JsonPointer RESOURCE_VERSION = JsonPointer.compile("/metadata/resourceVersion");

    /** A well-formed object. */
    record Known(FleetObject<?> object, ResourceVersion version) implements StoredObject {
        @Override
        public ObjectKey key() {
            return object.key();
        }

        @Override
        public String uid() {
            return object.metadata().uid();
        }

        @Override
        public boolean isGone() {
            return object.isDeleted();
        }

        @Override
        public Snapshot putInto(Snapshot snapshot) {
            return snapshot.with(object);
        }
    }

    /** An object with a field that has the wrong type or is nested too deeply. */
    record Unreadable(MalformedObject object, ResourceVersion version) implements StoredObject {
        @Override
        public ObjectKey key() {
            return object.asRead().key();
        }

        @Override
        public String uid() {
            return object.asRead().metadata().uid();
        }

        @Override
        public boolean isGone() {
            return false;
        }

        @Override
        public Snapshot putInto(Snapshot snapshot) {
            return snapshot.withUnreadable(object);
        }
    }

    /** Empty if the UID is unreadable. */
    String uid();

    ResourceVersion version();

    /** Whether the object is terminating and has no finalizers. False if it is malformed. */
    boolean isGone();

    /** Whether both are versions of the same object, by UID. */
    default boolean isSameAs(StoredObject other) {
        return uid().equals(other.uid());
    }

    /** Whether both have the same UID and resourceVersion. */
    default boolean isVersionOf(StoredObject other) {
        return isSameAs(other) && !version().text().isEmpty() && version().equals(other.version());
    }

    Snapshot putInto(Snapshot snapshot);

    /**
     * Reads one object.
     *
     * @throws ReadFailure if it has no name
     */
    static StoredObject of(Kind<?> kind, StoredTree.Read read) throws ReadFailure {
        if (!(read.tree() instanceof ObjectNode document)) {
            throw ReadFailure.malformed("expected an object");
        }
        FleetObject<?> object = FleetObject.read(kind, document);
        if (object.name().isEmpty()) {
            throw ReadFailure.malformed("an object has no metadata.name");
        }
        String why = read.isCut()
                ? "nested deeper than " + StoredTree.MAX_NESTING + " levels"
                : object.wrongType().map(StoredObject::describe).orElse("");
        return why.isEmpty() ? of(object) : new Unreadable(new MalformedObject(object, why), version(document));
    }

    static Known of(FleetObject<?> object) {
        return new Known(object, version(object.document()));
    }

    private static ResourceVersion version(ObjectNode document) {
        return new ResourceVersion(document.at(RESOURCE_VERSION).asText());
    }

    /** Only wrong types make an object malformed. Rules handle all other invalid values. */
    private static String describe(Problem defect) {
        return PrintableText.quoted(defect.path()) + " " + defect.message();
    }
}
