package io.fleetgate.operator.runtime.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class BackoffTableTest {
    private static final Duration MAX = Duration.ofSeconds(30);

    private final AtomicLong nanoTime = new AtomicLong();
    private final BackoffTable<String, String> table = new BackoffTable<>(nanoTime::get);

    @Test
    void theBackoffStopsGrowingAtItsLimit() {
        for (int failure = 0; failure < 20; failure++) {
            table.failed("a", "down", Duration.ZERO, MAX);
        }

        assertThat(table.left("a")).isEqualTo(MAX);
        assertThat(table.left("b")).isZero();
    }

    @Test
    void retryAfterMayExceedTheLimitButNotFiveMinutes() {
        assertThat(table.failed("a", "busy", Duration.ofMinutes(1), MAX)).isEqualTo(Duration.ofMinutes(1));
        assertThat(table.failed("a", "busy", Duration.ofDays(1), MAX)).isEqualTo(Duration.ofMinutes(5));
    }

    @Test
    void aLaterFailureIsKeptAndDoesNotShortenTheDelay() {
        table.failed("a", "busy", Duration.ofMinutes(1), MAX);

        assertThat(table.failed("a", "down", Duration.ZERO, MAX)).isEqualTo(Duration.ofMinutes(1));
        assertThat(table.lastFailure("a")).hasValue("down");
    }

    @Test
    void aKeyIsForgottenFiveMinutesAfterItsDelay() {
        table.failed("a", "busy", Duration.ofMinutes(1), MAX);

        nanoTime.set(Duration.ofMinutes(6).minusSeconds(1).toNanos());
        assertThat(table.left("a")).isZero();
        assertThat(table.lastFailure("a")).hasValue("busy");

        nanoTime.set(Duration.ofMinutes(6).plusSeconds(1).toNanos());
        assertThat(table.lastFailure("a")).isEmpty();
    }
}
