package io.fleetgate.operator.runtime.events;

import io.fleetgate.core.condition.ConditionType;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.core.text.FirstFew;
import io.fleetgate.core.write.Step;
import io.fleetgate.operator.runtime.gateway.Outcome;
import io.fleetgate.rollout.reconcile.TagStep;
import java.util.List;
import java.util.stream.Stream;

/**
 * Derives Events from a write: the start of a Target's deletion, created and deleted bindings and tasks, condition
 * transitions, and errors.
 */
final class WriteEvents {
    private final Step.Write step;
    private final FleetObject<?> object;
    private final Snapshot fleet;

    private WriteEvents(Step.Write step, Snapshot fleet) {
        this.step = step;
        this.object = object(step);
        this.fleet = fleet;
    }

    /**
     * Returns the Events in chronological order.
     *
     * @param fleet the snapshot that the write was based on
     */
    static List<PendingEvent> of(Step step, Outcome outcome, Snapshot fleet) {
        return switch (step) {
            case Step.Write write -> new WriteEvents(write, fleet).of(outcome).toList();
            case TagStep.DeleteTag deletion -> ofTag(deletion, outcome);
            default -> List.of();
        };
    }

    /** The writes that follow a tag deletion produce their own Events. */
    private static List<PendingEvent> ofTag(TagStep.DeleteTag deletion, Outcome outcome) {
        return outcome instanceof Outcome.Written || outcome instanceof Outcome.Deleted
                ? List.of(PendingEvent.normal(
                        EventSubject.of(deletion.object()),
                        "OCICleanupSucceeded",
                        ConditionType.OCI_CLEANUP.wireName(),
                        "deleted the tag of the unused chart"))
                : List.of();
    }

    private Stream<PendingEvent> of(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Written _, Outcome.Deleted _ -> Stream.concat(deletion(), succeeded());
            case Outcome.Contended(var contenders, var then) ->
                Stream.concat(Stream.of(contended(contenders)), of(then));
            case Outcome.Refused(int status, String reason, String message) ->
                Stream.of(warning(
                        PendingEvent.REFUSED,
                        "the API server rejected a write with " + status + " " + reason + ": " + message));
            case Outcome.Gone _,
                    Outcome.Replaced _,
                    Outcome.Conflict _,
                    Outcome.Throttled _,
                    Outcome.NamespaceTerminating _,
                    Outcome.KindNotServed _,
                    Outcome.Unknown _,
                    Outcome.Postponed _,
                    Outcome.NotLeading _ -> Stream.of();
        };
    }

    /** Reports the deletion of a Target with the first write that it causes, while the Target still exists. */
    private Stream<PendingEvent> deletion() {
        return EventSubject.targetOf(object).flatMap(key -> EventSubject.find(key, fleet)).stream()
                .filter(FleetObject::isTerminating)
                .map(target -> PendingEvent.warning(
                        EventSubject.of(target),
                        PendingEvent.DELETING,
                        "Delete",
                        "deleting the Target and its rendered objects"));
    }

    private Stream<PendingEvent> succeeded() {
        return switch (step) {
            case Step.Create _ -> GeneratedObjectEvents.created(object, fleet).stream();
            case Step.Delete _ -> GeneratedObjectEvents.deleted(object, fleet).stream();
            case Step.SetFinalizers _, Step.SetSpec _, Step.SetOwners _, Step.Apply _ -> Stream.of();
            case Step.SetStatus(var _, var status, var _) -> ConditionTransitions.of(object, status);
            // A render result. Its Target repeats a failure, and reports that as an Event.
            case Step.ReplaceStatus _ -> Stream.of();
        };
    }

    private PendingEvent contended(List<Outcome.Contender> contenders) {
        List<String> who = contenders.stream()
                .map(contender -> contender.manager() + " (" + FirstFew.of(contender.fields()) + ")")
                .toList();
        return warning(
                PendingEvent.CONTENDED,
                "fields managed by the operator were changed by " + FirstFew.of(who) + " and have been restored");
    }

    /** A failed create leaves no object to describe, so the Event goes to the owner. */
    private PendingEvent warning(String reason, String note) {
        EventSubject itself = EventSubject.of(object);
        EventSubject regarding = step instanceof Step.Create
                ? EventSubject.ownerOf(object, fleet).orElse(itself)
                : itself;
        return PendingEvent.warning(regarding, reason, action(), note);
    }

    /** Consumers of Events rely on these names. */
    private String action() {
        return switch (step) {
            case Step.Create _ -> "Create";
            case Step.Delete _ -> "Delete";
            case Step.SetFinalizers _ -> "SetFinalizers";
            case Step.SetSpec _ -> "SetSpec";
            case Step.SetOwners _ -> "SetOwners";
            case Step.Apply _ -> "Apply";
            case Step.SetStatus _, Step.ReplaceStatus _ -> "SetStatus";
        };
    }

    private static FleetObject<?> object(Step.Write step) {
        return switch (step) {
            case Step.Create(ObjectId id, var document) -> FleetObject.read(id.kind(), document);
            case Step.Apply(ObjectId id, var document) -> FleetObject.read(id.kind(), document);
            case Step.OfStored write -> write.object();
        };
    }
}
