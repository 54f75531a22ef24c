package io.fleetgate.operator.runtime.events;

import io.fleetgate.core.text.FirstFew;
import io.fleetgate.core.write.Step;
import io.fleetgate.operator.runtime.gateway.Outcome;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Derives the Events that any write can have: condition transitions, conflicts with other field managers, and rejections. */
public final class WriteEvents {
    private WriteEvents() {}

    /**
     * Returns the Events in chronological order.
     *
     * @param regarding the object that gets the Events about conflicts and rejections
     * @param onSuccess the Events that the feature adds if the write succeeded
     */
    public static Stream<PendingEvent> of(
            Step.Write step, Outcome outcome, EventSubject regarding, Supplier<Stream<PendingEvent>> onSuccess) {
        return switch (outcome) {
            case Outcome.Written _, Outcome.Deleted _ -> Stream.concat(onSuccess.get(), transitions(step));
            case Outcome.Contended(var contenders, var then) ->
                Stream.concat(
                        Stream.of(PendingEvent.warning(
                                regarding, PendingEvent.CONTENDED, action(step), restored(contenders))),
                        of(step, then, regarding, onSuccess));
            case Outcome.Refused(int status, String reason, String message) ->
                Stream.of(PendingEvent.warning(
                        regarding,
                        PendingEvent.REFUSED,
                        action(step),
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

    /** A replaced status is a render result. It has no Event, because its Target reports a failure. */
    private static Stream<PendingEvent> transitions(Step.Write step) {
        return step instanceof Step.SetStatus write
                ? ConditionTransitions.of(write.object(), write.status())
                : Stream.of();
    }

    private static String restored(List<Outcome.Contender> contenders) {
        List<String> who = contenders.stream()
                .map(contender -> contender.manager() + " (" + FirstFew.of(contender.fields()) + ")")
                .toList();
        return "fields managed by the operator were changed by " + FirstFew.of(who) + " and have been restored";
    }

    /** Consumers of Events rely on these names. */
    private static String action(Step.Write step) {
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
}
