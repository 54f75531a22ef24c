package io.fleetgate.operator.rollout.reconcile;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.write.Step;
import io.fleetgate.operator.runtime.gateway.Outcome;
import io.fleetgate.operator.runtime.queue.RepeatLimiter;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Rate-limits a write that another client keeps reverting, and all writes to an object that keep failing. A watch event
 * cuts a key's backoff short, so constant edits would otherwise cause a write each. Thread-safe.
 */
final class RepeatedWriteLimiter {
    private final RepeatLimiter<WriteKey> repetitions;
    private final RepeatLimiter<ObjectId> failures;

    /** The scope in which a write counts as repeated: an object, its UID (empty for a create), and the type of step. */
    private record WriteKey(ObjectId id, String uid, Class<? extends Step> step) {
        private static WriteKey of(Step.Write step) {
            String uid = step.basis().map(object -> object.metadata().uid()).orElse("");
            return new WriteKey(step.id(), uid, step.getClass());
        }

        private static WriteKey ofCreation(ObjectId id) {
            return new WriteKey(id, "", Step.Create.class);
        }
    }

    RepeatedWriteLimiter() {
        this(System::nanoTime);
    }

    RepeatedWriteLimiter(LongSupplier nanoTime) {
        this.repetitions = new RepeatLimiter<>(nanoTime);
        this.failures = new RepeatLimiter<>(nanoTime);
    }

    /** Returns how long a write has to wait. If that is zero, the write is counted. */
    Duration tryWrite(Step.Write step) {
        Duration wait = failures.untilNext(step.id());
        return wait.isPositive() ? wait : repetitions.tryOnce(WriteKey.of(step), content(step));
    }

    /**
     * Records an outcome. When the operator deletes an unmodified object, the limit on creating it is reset, because no
     * other client reverted the create.
     */
    void performed(Step.Write step, Outcome outcome) {
        if (isFailureOf(outcome)) {
            failures.count(step.id());
        } else if (step instanceof Step.Delete(FleetObject<?> object)) {
            repetitions.exempt(WriteKey.ofCreation(step.id()), creation(object.document()));
        }
    }

    /** Whether the next write to the object is likely to fail too. Throttling says nothing about the object. */
    private static boolean isFailureOf(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Throttled _ -> false;
            case Outcome.Conflict(Outcome.Conflict.Why why) -> why != Outcome.Conflict.Why.STALE;
            default -> isBackoff(WriteDisposition.of(outcome));
        };
    }

    private static boolean isBackoff(WriteDisposition disposition) {
        return disposition == WriteDisposition.BACKOFF || disposition == WriteDisposition.LONG_BACKOFF;
    }

    /** A hash that is equal for steps that write the same content. */
    private static int content(Step.Write step) {
        return switch (step) {
            case Step.Create(var _, var document) -> creation(document);
            case Step.SetFinalizers(FleetObject<?> object, var finalizers) ->
                change(object.metadata().finalizers(), finalizers).hashCode();
            case Step.SetStatus(var _, var status, var removed) -> 31 * status.hashCode() + removed.hashCode();
            case Step.ReplaceStatus(var _, var status) -> status.hashCode();
            case Step.SetSpec(var _, var spec) -> spec.hashCode();
            case Step.SetOwners(var _, var owners) -> owners.hashCode();
            case Step.Apply(var _, var document) -> document.hashCode();
            case Step.Delete _ -> 0;
        };
    }

    /** A hash that is equal for the object to create and the stored object, unless its spec was changed. */
    private static int creation(ObjectNode document) {
        return document.path("spec").hashCode();
    }

    /** The added and removed finalizers. Changes to other finalizers do not make it a different write. */
    private static List<Set<String>> change(List<String> before, List<String> after) {
        return List.of(without(after, before), without(before, after));
    }

    private static Set<String> without(List<String> all, List<String> some) {
        Set<String> left = new LinkedHashSet<>(all);
        some.forEach(left::remove);
        return left;
    }
}
