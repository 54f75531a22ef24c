package io.fleetgate.operator.runtime.queue;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Keeps the last failure of each key and the time of its next attempt, for retries that an event must not bring forward. A key is
 * forgotten when its delay has been over for {@link Retries#MAX_DELAY}. Thread-safe.
 *
 * @param <F> what the caller remembers about a failure
 */
public final class BackoffTable<K, F> {
    private final LongSupplier nanoTime;
    private final Cache<K, Entry<F>> entries;

    private record Entry<F>(F failure, int inARow, long dueNanos) {}

    public BackoffTable(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.entries = Caffeine.newBuilder()
                .executor(Runnable::run)
                .ticker(nanoTime::getAsLong)
                .expireAfter(
                        Expiry.<K, Entry<F>>writing((_, entry) -> until(entry).plus(Retries.MAX_DELAY)))
                .build();
    }

    /** The last failure of a key, even if its delay is over. */
    public Optional<F> lastFailure(K key) {
        return Optional.ofNullable(entries.getIfPresent(key)).map(Entry::failure);
    }

    /** The remaining delay of a key; zero if there is none. */
    public Duration left(K key) {
        Entry<F> entry = entries.getIfPresent(key);
        return entry == null ? Duration.ZERO : until(entry);
    }

    /**
     * Counts a failure and returns the delay. A running delay is never shortened.
     *
     * @param retryAfter the delay that the server asked for; it may exceed {@code max}, but not {@link Retries#MAX_DELAY}
     * @param max the limit of the exponential backoff
     */
    public synchronized Duration failed(K key, F failure, Duration retryAfter, Duration max) {
        Entry<F> before = entries.getIfPresent(key);
        int inARow = before == null ? 1 : before.inARow() + 1;
        Duration backoff = Collections.min(List.of(Retries.BACKOFF.after(inARow, Duration.ZERO), max));
        Duration requested = Collections.min(List.of(retryAfter, Retries.MAX_DELAY));
        Duration delay = Collections.max(List.of(backoff, requested, left(key)));
        entries.put(key, new Entry<>(failure, inARow, nanoTime.getAsLong() + delay.toNanos()));
        return delay;
    }

    public void reset(K key) {
        entries.invalidate(key);
    }

    private Duration until(Entry<F> entry) {
        return Duration.ofNanos(Math.max(0, entry.dueNanos() - nanoTime.getAsLong()));
    }
}
