package io.fleetgate.operator.rollout.events;

import io.fleetgate.core.condition.ConditionType;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.core.write.Step;
import io.fleetgate.operator.rollout.reconcile.StepObserver;
import io.fleetgate.operator.runtime.events.EventRecorder;
import io.fleetgate.operator.runtime.events.EventSubject;
import io.fleetgate.operator.runtime.events.PendingEvent;
import io.fleetgate.operator.runtime.events.WriteEvents;
import io.fleetgate.operator.runtime.gateway.Outcome;
import io.fleetgate.rollout.reconcile.TagStep;
import java.util.Optional;
import java.util.stream.Stream;

/** Derives Events from a rollout step: the start of a Target's deletion, created and deleted objects, and deleted tags. */
public final class RolloutEvents {
    private RolloutEvents() {}

    /** Returns an observer that records the Events of each step. */
    public static StepObserver recordedBy(EventRecorder events) {
        return (step, outcome, fleet) -> of(step, outcome, fleet).forEach(events::record);
    }

    /** Returns the Events in chronological order. {@code fleet} is the snapshot that the step was based on. */
    static Stream<PendingEvent> of(Step step, Outcome outcome, Snapshot fleet) {
        if (step instanceof Step.Write write) {
            return ofWrite(write, outcome, fleet);
        }
        return step instanceof TagStep.DeleteTag deletion
                        && (outcome instanceof Outcome.Written || outcome instanceof Outcome.Deleted)
                ? Stream.of(PendingEvent.normal(
                        EventSubject.of(deletion.object()),
                        "OCICleanupSucceeded",
                        ConditionType.OCI_CLEANUP.wireName(),
                        "deleted the tag of the unused chart"))
                : Stream.of();
    }

    /** A failed create leaves no object to describe, so its Event goes to the owner. */
    private static Stream<PendingEvent> ofWrite(Step.Write step, Outcome outcome, Snapshot fleet) {
        FleetObject<?> object = switch (step) {
            case Step.Create(ObjectId id, var document) -> FleetObject.read(id.kind(), document);
            case Step.Apply(ObjectId id, var document) -> FleetObject.read(id.kind(), document);
            case Step.OfStored write -> write.object();
        };
        Optional<EventSubject> owner =
                step instanceof Step.Create ? GeneratedObjectEvents.ownerOf(object, fleet) : Optional.empty();
        return WriteEvents.of(
                step,
                outcome,
                owner.orElse(EventSubject.of(object)),
                () -> Stream.concat(targetDeletion(object, fleet), generated(step, object, fleet).stream()));
    }

    /** Reports the deletion of a Target with the first write that it causes, while the Target still exists. */
    private static Stream<PendingEvent> targetDeletion(FleetObject<?> object, Snapshot fleet) {
        return GeneratedObjectEvents.targetOf(object).flatMap(key -> GeneratedObjectEvents.find(key, fleet)).stream()
                .filter(FleetObject::isTerminating)
                .map(target -> PendingEvent.warning(
                        EventSubject.of(target),
                        PendingEvent.DELETING,
                        "Delete",
                        "deleting the Target and its rendered objects"));
    }

    private static Optional<PendingEvent> generated(Step.Write step, FleetObject<?> object, Snapshot fleet) {
        if (step instanceof Step.Create) {
            return GeneratedObjectEvents.created(object, fleet);
        }
        return step instanceof Step.Delete ? GeneratedObjectEvents.deleted(object, fleet) : Optional.empty();
    }
}
