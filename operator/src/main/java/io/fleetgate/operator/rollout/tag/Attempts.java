package io.fleetgate.operator.rollout.tag;

import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.operator.oci.TagResponse;
import io.fleetgate.operator.runtime.queue.RegistryLimiter;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/** Runs registry attempts in the background, each on its own thread once the {@link RegistryLimiter} has a slot for it. */
final class Attempts implements AutoCloseable {
    /** An uncollected result is dropped after this time: its artifact was deleted or uses another Registry. */
    private static final long RESULT_TTL_NANOS = Duration.ofMinutes(5).toNanos();

    static final int PER_REGISTRY = 4;

    private final Map<Attempt, Begun> begun = new HashMap<>();
    private final RegistryLimiter<Attempt> limiter =
            new RegistryLimiter<>(PER_REGISTRY, System::nanoTime, Attempt::lane, Attempt::uid);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Request request;
    private final Consumer<ObjectKey> enqueue;

    private record Begun(CompletableFuture<Result> result, long since) {}

    @FunctionalInterface
    interface Request {
        Result of(Attempt attempt) throws InterruptedException;
    }

    /**
     * Creates an idle instance.
     *
     * @param enqueue called with an artifact when its attempt has a slot or a result
     */
    Attempts(Request request, Consumer<ObjectKey> enqueue) {
        this.request = request;
        this.enqueue = enqueue;
    }

    /**
     * Returns the result of a finished attempt, once. Otherwise starts or queues the attempt and returns empty. A
     * result is always newer than the decision that started the attempt, so the caller has to decide again.
     */
    Optional<Result> join(Attempt attempt) {
        enqueueAll(limiter.endOverdue());
        enqueueAll(limiter.forgetOthers(attempt));
        Optional<Begun> known = begin(attempt);
        if (known.isEmpty()) {
            return Optional.empty();
        }
        CompletableFuture<Result> result = known.get().result();
        if (result.state() == Future.State.FAILED) {
            throw new IllegalStateException("a registry request failed unexpectedly", result.exceptionNow());
        }
        return Optional.of(result.join());
    }

    /** Whether a delete request for the artifact's tag is in flight. */
    synchronized boolean isBeingDeleted(String artifactUid) {
        return begun.entrySet().stream()
                .anyMatch(entry -> entry.getKey().purpose() == Attempt.Purpose.DELETE
                        && entry.getKey().uid().equals(artifactUid)
                        && !entry.getValue().result().isDone());
    }

    /** Whether an attempt has finished, so that {@link #join} sends no request. */
    synchronized boolean hasResult(Attempt attempt) {
        Begun known = begun.get(attempt);
        return known != null && known.result().isDone();
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }

    /** Removes and returns the attempt if it has finished. Otherwise starts it if it is not running and has a slot. */
    private synchronized Optional<Begun> begin(Attempt attempt) {
        Begun known = begun.get(attempt);
        if (known != null && !known.result().isDone()) {
            return Optional.empty();
        }
        long now = System.nanoTime();
        begun.entrySet()
                .removeIf(old -> old.getValue().result().isDone()
                        && (old.getKey().uid().equals(attempt.uid()) // any other attempt for this artifact
                                || now - old.getValue().since() > RESULT_TTL_NANOS));
        if (known != null) {
            return Optional.of(known);
        }
        if (limiter.tryTake(attempt)) {
            CompletableFuture<Result> result = new CompletableFuture<>();
            begun.put(attempt, new Begun(result, now));
            threads.execute(() -> run(attempt, result));
        }
        return Optional.empty();
    }

    private void run(Attempt attempt, CompletableFuture<Result> result) {
        try {
            result.complete(request.of(attempt));
        } catch (InterruptedException _) {
            result.complete(new Result.Asked(new TagResponse.Stopped()));
        } catch (RuntimeException | StackOverflowError e) {
            result.completeExceptionally(e);
        } finally {
            enqueue.accept(attempt.artifact());
            enqueueAll(limiter.end(attempt));
        }
    }

    private void enqueueAll(List<Attempt> next) {
        next.forEach(attempt -> enqueue.accept(attempt.artifact()));
    }
}
