package io.fleetgate.operator.templates.applier;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.cluster.live.ClusterReading;
import io.fleetgate.cluster.live.ServedKind;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.core.write.ObjectWrite;
import io.fleetgate.operator.runtime.gateway.Outcome;
import io.fleetgate.operator.runtime.gateway.WriteGateway;
import io.fleetgate.templates.apply.Address;
import io.fleetgate.templates.apply.ApplyError;
import io.fleetgate.templates.apply.ApplyError.Cause;
import io.fleetgate.templates.apply.live.LiveObject;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;

/**
 * Sends the writes of one pass, and stores the responses in the cache before the next decision.
 *
 * @param isCurrent checked before each write: whether the pass is still based on the stored state
 */
record Sender(WriteGateway gateway, ClusterReading cluster, Pause pause, BooleanSupplier isCurrent) {
    /** Quota and admission errors are also 403. Only this message identifies an authorization failure. */
    private static final Pattern UNAUTHORIZED = Pattern.compile("is forbidden: User \"[^\"]+\" cannot \\w+ resource");

    /** Returns a sender that also stops once the condition is false. */
    Sender asLongAs(BooleanSupplier holds) {
        return new Sender(gateway, cluster, pause, () -> isCurrent.getAsBoolean() && holds.getAsBoolean());
    }

    /** Returns a sender that ignores pauses and later changes, to complete an operation that has started. */
    Sender regardless() {
        return new Sender(gateway, cluster, new Pause(), () -> true);
    }

    /** Runs the work concurrently, up to the gateway's write limit. The results keep the input order. */
    <T, R> List<R> forAll(List<T> items, Function<T, R> work) {
        return items.stream()
                .gather(Gatherers.mapConcurrent(gateway.atOnce(), work))
                .toList();
    }

    SendResult send(ObjectWrite write) {
        Address address = Address.of(write);
        return switch (exchange(write)) {
            case Outcome.Written(ObjectNode stored) ->
                new SendResult.Stored(cluster.observe(address, write.id().kind().version(), stored));
            case Outcome.Deleted() -> {
                cluster.observeGone(
                        address, write.body().at("/preconditions/uid").asText());
                yield new SendResult.Deleted();
            }
            case Outcome failure ->
                new SendResult.Failed(ApplyErrors.of(address, failure), ApplyErrors.conflicts(failure));
        };
    }

    /**
     * Sends a write that needs more of the object than the cache keeps. If there is nothing to send, returns the object
     * unchanged.
     */
    SendResult sendAfterReading(Address address, LiveObject live, Function<ObjectNode, Optional<ObjectWrite>> write) {
        try {
            return write.apply(cluster.fetch(address, live.version()))
                    .map(this::send)
                    .orElseGet(() -> new SendResult.Stored(live));
        } catch (UndecidableException e) {
            return new SendResult.Failed(Cause.UNKNOWN.at(address, String.valueOf(e.getMessage())));
        }
    }

    /** Sends a write if the API server confirms the object that it was decided on, because the watch may lag. */
    SendResult sendIfUnchanged(ObjectWrite write, LiveObject live) {
        Address address = Address.of(write);
        return sendAfterReading(address, live, stored -> {
            if (!live.decidesAs(LiveObject.of(address.kind(), live.version(), stored))) {
                throw UndecidableException.notAnswered(Outcome.CHANGED);
            }
            return Optional.of(write);
        });
    }

    /** Sends a dry-run create and returns its error. An existing name is not an error. */
    Optional<ApplyError> simulate(ObjectWrite creation) {
        Outcome outcome = exchange(creation);
        boolean passes =
                outcome instanceof Outcome.Written || outcome.equals(new Outcome.Conflict(Outcome.Conflict.Why.EXISTS));
        return passes ? Optional.empty() : Optional.of(ApplyErrors.of(Address.of(creation), outcome));
    }

    private Outcome exchange(ObjectWrite write) {
        if (pause.left().isPositive() || !isCurrent.getAsBoolean()) {
            return new Outcome.Postponed("is deferred to the next reconcile", pause.left());
        }
        try {
            ServedKind kind =
                    cluster.served(Address.of(write), write.id().kind().version());
            Outcome outcome = gateway.perform(write.servedAs(kind.resource().resource()));
            if (outcome instanceof Outcome.Refused refused
                    && UNAUTHORIZED.matcher(refused.message()).find()) {
                cluster.lacks(
                        kind,
                        write.isStatus() ? "/status" : "",
                        write.id().key().namespace());
            }
            if (outcome instanceof Outcome.Throttled(Duration retryAfter)) {
                pause.atLeast(retryAfter);
            }
            return outcome;
        } catch (IOException e) {
            return new Outcome.Unknown(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Outcome.NotLeading();
        }
    }
}
