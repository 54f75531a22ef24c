package io.fleetgate.operator.rollout.events;

import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.api.solar.TargetSpec;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.object.OwnerReference;
import io.fleetgate.core.object.Part;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.operator.runtime.events.EventSubject;
import io.fleetgate.operator.runtime.events.PendingEvent;
import io.fleetgate.rollout.reconcile.WorkItems;
import io.fleetgate.rollout.reference.References;
import java.util.Optional;

/** Creates Events for created and deleted ReleaseBindings and RenderTasks, on the Profile or Target that owns them. */
final class GeneratedObjectEvents {
    private GeneratedObjectEvents() {}

    static Optional<PendingEvent> created(FleetObject<?> object, Snapshot fleet) {
        return event(object, fleet, "Created", "Create", "created");
    }

    static Optional<PendingEvent> deleted(FleetObject<?> object, Snapshot fleet) {
        return event(object, fleet, "Deleted", "Delete", "deleted");
    }

    private static Optional<PendingEvent> event(
            FleetObject<?> object, Snapshot fleet, String reason, String action, String verb) {
        if (object.kind().equals(SolarKinds.RELEASE_BINDING)) {
            String target =
                    References.target(SolarKinds.RELEASE_BINDING.cast(object)).toString();
            return ownerOf(object, fleet)
                    .map(profile -> new PendingEvent(
                            profile,
                            PendingEvent.Type.NORMAL,
                            reason,
                            action,
                            verb + " the ReleaseBinding for Target ",
                            target));
        } else if (object.kind().equals(SolarKinds.RENDER_TASK)) {
            return ownerOf(object, fleet)
                    .map(target -> new PendingEvent(
                            target, PendingEvent.Type.NORMAL, reason, action, verb + " RenderTask ", object.name()));
        }
        return Optional.empty();
    }

    /**
     * Returns the Profile of a ReleaseBinding or the Target of a rendered object; empty for other objects.
     *
     * @param fleet supplies the UID of a Target, because references to it hold only the name
     */
    static Optional<EventSubject> ownerOf(FleetObject<?> object, Snapshot fleet) {
        return object.kind().equals(SolarKinds.RELEASE_BINDING)
                ? profileOf(object)
                : targetOf(object)
                        .map(target -> find(target, fleet)
                                .map(EventSubject::of)
                                .orElseGet(() -> new EventSubject(SolarKinds.TARGET, target, "")));
    }

    /** Looks up only the metadata of a Target, so that a malformed spec does not matter. */
    static Optional<FleetObject<TargetSpec>> find(ObjectKey target, Snapshot fleet) {
        return fleet.requiring(Part.METADATA).find(SolarKinds.TARGET, target);
    }

    /**
     * Returns the Target that an object is rendered for, whether or not it exists. For a Target, returns its own key.
     */
    static Optional<ObjectKey> targetOf(FleetObject<?> object) {
        ObjectId item = WorkItems.of(object);
        return item.kind().equals(SolarKinds.TARGET) && !object.kind().equals(SolarKinds.RELEASE_BINDING)
                ? Optional.of(item.key())
                : Optional.empty();
    }

    private static Optional<EventSubject> profileOf(FleetObject<?> binding) {
        return binding.metadata().ownerReferences().stream()
                .filter(OwnerReference::isController)
                .findFirst()
                .map(owner -> new EventSubject(
                        SolarKinds.PROFILE, new ObjectKey(binding.namespace(), owner.name()), owner.uid()));
    }
}
