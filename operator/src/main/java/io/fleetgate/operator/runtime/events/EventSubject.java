package io.fleetgate.operator.runtime.events;

import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.object.ObjectKey;

/**
 * The object that an Event is about. {@code kubectl describe} shows the Event only if it has the object's UID.
 *
 * @param uid empty if unknown
 */
public record EventSubject(Kind<?> kind, ObjectKey key, String uid) {
    public static EventSubject of(FleetObject<?> object) {
        return new EventSubject(object.kind(), object.key(), object.metadata().uid());
    }
}
