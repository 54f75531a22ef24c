package io.fleetgate.operator.rollout.tag;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.operator.oci.TagResponse;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Registry requests run in the background, so that workers never wait for a registry. */
class AttemptsTest {
    private static final Attempt WEB = TestAttempts.attempt("fleet", "web", "registry");
    private static final Result DELETED = new Result.Asked(new TagResponse.Deleted());

    private final CountDownLatch answered = new CountDownLatch(1);
    private final Semaphore asked = new Semaphore(0);
    private final BlockingQueue<ObjectKey> notified = new LinkedBlockingQueue<>();

    @AutoClose
    private final Attempts attempts = new Attempts(this::ask, notified::add);

    @Test
    void joinDoesNotBlockAndNotifiesOnCompletion() throws Exception {
        assertThat(attempts.join(WEB)).isEmpty();
        assertThat(attempts.join(WEB)).isEmpty();
        assertThat(attempts.isBeingDeleted(WEB.uid())).isTrue();

        answered.countDown();

        assertThat(notified.poll(10, TimeUnit.SECONDS)).isEqualTo(WEB.artifact());
        assertThat(attempts.isBeingDeleted(WEB.uid())).isFalse();
        assertThat(attempts.join(WEB)).hasValue(DELETED);
        wasAsked(1);
        assertThat(asked.availablePermits()).isZero();
    }

    @Test
    void queuedAttemptIsNotifiedWhenASlotIsFree() throws Exception {
        for (int chart = 0; chart < 4; chart++) {
            assertThat(attempts.join(TestAttempts.attempt("fleet", "chart-" + chart, "registry")))
                    .isEmpty();
        }
        assertThat(attempts.join(WEB)).isEmpty();
        assertThat(attempts.isBeingDeleted(WEB.uid())).isFalse();
        wasAsked(4);

        answered.countDown();

        ObjectKey next = notified.poll(10, TimeUnit.SECONDS);
        while (!WEB.artifact().equals(next)) {
            assertThat(next).isNotNull();
            next = notified.poll(10, TimeUnit.SECONDS);
        }
        assertThat(asked.availablePermits()).isZero();
        assertThat(attempts.join(WEB)).isEmpty();
        wasAsked(1);
        assertThat(notified.poll(10, TimeUnit.SECONDS)).isNotNull();
    }

    @Test
    void differentAttemptForAnArtifactDiscardsTheResult() throws Exception {
        answered.countDown();
        Attempt head = new Attempt(
                Attempt.Purpose.CHECK, WEB.uid(), WEB.artifact(), WEB.tag(), false, WEB.registry(), WEB.secret());
        assertThat(attempts.join(WEB)).isEmpty();
        notified.poll(10, TimeUnit.SECONDS);

        assertThat(attempts.join(head)).isEmpty();
        notified.poll(10, TimeUnit.SECONDS);

        assertThat(attempts.join(WEB)).isEmpty();
        notified.poll(10, TimeUnit.SECONDS);
        wasAsked(3);
    }

    @Test
    void supersededAttemptLeavesTheQueue() throws Exception {
        for (int chart = 0; chart < 4; chart++) {
            attempts.join(TestAttempts.attempt("fleet", "chart-" + chart, "respelled"));
        }
        assertThat(attempts.join(TestAttempts.attempt("fleet", "web", "respelled")))
                .isEmpty();
        assertThat(attempts.join(WEB)).isEmpty();
        wasAsked(5);

        answered.countDown();

        for (int answer = 0; answer < 5; answer++) {
            assertThat(notified.poll(10, TimeUnit.SECONDS)).isNotNull();
        }
        assertThat(attempts.join(WEB)).hasValue(DELETED);
        assertThat(notified).isEmpty();
    }

    @Test
    void exceptionIsRethrownOnceAndTheNextJoinRetries() throws Exception {
        try (Attempts mistaken = new Attempts(
                _ -> {
                    throw new IllegalArgumentException("a mistake");
                },
                notified::add)) {
            assertThat(mistaken.join(WEB)).isEmpty();
            notified.poll(10, TimeUnit.SECONDS);

            assertThatThrownBy(() -> mistaken.join(WEB)).hasRootCauseMessage("a mistake");
            assertThat(mistaken.join(WEB)).isEmpty();
        }
    }

    private void wasAsked(int times) throws InterruptedException {
        assertThat(asked.tryAcquire(times, 10, TimeUnit.SECONDS)).isTrue();
    }

    private Result ask(Attempt attempt) throws InterruptedException {
        asked.release();
        answered.await();
        return DELETED;
    }
}
