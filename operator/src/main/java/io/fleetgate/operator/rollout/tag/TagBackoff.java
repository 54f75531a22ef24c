package io.fleetgate.operator.rollout.tag;

import io.fleetgate.operator.runtime.queue.BackoffTable;
import io.fleetgate.operator.runtime.queue.Retries;
import java.time.Duration;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;

/**
 * Backs off after a failed registry attempt, regardless of events on the artifact, because reporting the failure is
 * itself an event. A changed attempt is tried at once.
 *
 * <p>Memory is bounded by hashing attempts into buckets. Attempts in one bucket share the longest delay. Namespaces are
 * hashed into segments of buckets, so they rarely delay each other.
 */
final class TagBackoff {
    private static final int SEGMENTS = 64;
    private static final int BUCKETS = 1_024;

    private final int segments;
    private final int buckets;
    private final int seed = ThreadLocalRandom.current().nextInt();

    /** Holds a hash of the attempt that failed, or nothing if several attempts share the bucket. */
    private final BackoffTable<Bucket, OptionalInt> failures;

    TagBackoff() {
        this(System::nanoTime, SEGMENTS, BUCKETS);
    }

    /** Uses {@code segments} segments with {@code buckets} buckets each. */
    TagBackoff(LongSupplier nanoTime, int segments, int buckets) {
        this.failures = new BackoffTable<>(nanoTime);
        this.segments = segments;
        this.buckets = buckets;
    }

    private record Bucket(int segment, int bucket) {}

    /** The remaining delay before the next try; zero if there is none. */
    Duration left(Attempt attempt) {
        return failures.left(bucket(attempt));
    }

    /** Counts a failure and returns the delay. It is at least {@code atLeast}, which is capped at the maximum backoff. */
    synchronized Duration failed(Attempt attempt, Duration atLeast) {
        OptionalInt owner = isAlone(attempt) ? hash(attempt) : OptionalInt.empty();
        return failures.failed(bucket(attempt), owner, atLeast, Retries.MAX_DELAY);
    }

    /** Resets the backoff, unless the attempt shares its bucket. */
    synchronized void succeeded(Attempt attempt) {
        if (isAlone(attempt)) {
            failures.reset(bucket(attempt));
        }
    }

    private boolean isAlone(Attempt attempt) {
        return failures.lastFailure(bucket(attempt)).map(hash(attempt)::equals).orElse(true);
    }

    private Bucket bucket(Attempt attempt) {
        return new Bucket(
                Math.floorMod(Objects.hash(seed, attempt.artifact().namespace()), segments),
                Math.floorMod(Objects.hash(seed, attempt), buckets));
    }

    private OptionalInt hash(Attempt attempt) {
        return OptionalInt.of(Objects.hash(attempt, seed));
    }
}
