package io.fleetgate.webhook.access;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.fleetgate.webhook.http.ErrorCode;
import io.github.bucket4j.Bucket;
import io.github.bucket4j.TimeMeter;
import java.time.Duration;
import java.util.concurrent.Semaphore;

/** How often, and how much at once, each of many may ask; of one replica. */
public final class Quotas {
    private static final int MOST_KNOWN = 10_000;

    private final LoadingCache<String, Quota> quotas;
    private final int perSecond;
    private final int atOnce;

    private record Quota(Bucket rate, Semaphore turns) {}

    /** One request that is under way. */
    @FunctionalInterface
    interface Turn extends AutoCloseable {
        @Override
        void close();
    }

    public Quotas(int perSecond, int atOnce) {
        this(perSecond, atOnce, TimeMeter.SYSTEM_NANOTIME);
    }

    Quotas(int perSecond, int atOnce, TimeMeter clock) {
        this.perSecond = perSecond;
        this.atOnce = atOnce;
        this.quotas = Caffeine.newBuilder()
                .maximumSize(MOST_KNOWN)
                .build(_ -> new Quota(
                        Bucket.builder()
                                .addLimit(limit ->
                                        limit.capacity(perSecond).refillGreedy(perSecond, Duration.ofSeconds(1)))
                                .withCustomTimePrecision(clock)
                                .build(),
                        new Semaphore(atOnce)));
    }

    /** @throws io.fleetgate.webhook.http.ProblemException with HTTP 429 */
    Turn take(String who) {
        Quota quota = quotas.get(who);
        if (!quota.rate().tryConsume(1)) {
            throw ErrorCode.TOO_MANY_REQUESTS.refusal(
                    "you have sent more than " + perSecond + " in a second; try again");
        }
        if (!quota.turns().tryAcquire()) {
            throw ErrorCode.TOO_MANY_REQUESTS.refusal("you have " + atOnce + " under way; wait for an answer");
        }
        return quota.turns()::release;
    }
}
