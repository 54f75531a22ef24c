package io.fleetgate.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.admission.Verdict;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.store.Change;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.rollout.desired.FleetIndexes;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** "Could not decide" is HTTP 5xx with a stable reason, so that the API server applies its failurePolicy. */
class UndecidedIT {
    private static final Duration SOON = Duration.ofSeconds(5);

    @TempDir
    private Path folder;

    @Test
    void aDecisionThatHangsIsAnsweredByTheDeadlineAndItsThreadEnds() throws Exception {
        CountDownLatch interrupted = new CountDownLatch(1);

        try (RunningWebhook webhook =
                RunningWebhook.withValidator((_, _, _) -> hang(interrupted), folder, "decision-timeout=200ms")) {
            long start = System.nanoTime();
            HttpResponse<String> answer = webhook.validate(Reviews.update());
            Duration taken = Duration.ofNanos(System.nanoTime() - start);

            assertProblem(answer, 503, "DeadlineExceeded");
            assertThat(taken).isBetween(Duration.ofMillis(150), SOON);
            assertThat(interrupted.await(5, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void aDecisionThatIgnoresInterruptsIsStillAnsweredByTheDeadlineAndOthersAreServed() throws Exception {
        AtomicBoolean spin = new AtomicBoolean(true);

        try (RunningWebhook webhook = RunningWebhook.withValidator(
                (_, change, _) -> change.key().name().equals("kyverno") ? spin(spin) : allowed(),
                folder,
                "decision-timeout=200ms")) {
            assertProblem(webhook.validate(Reviews.update()), 503, "DeadlineExceeded");
            assertThat(webhook.validate(Reviews.update().replace("\"name\":\"kyverno\"", "\"name\":\"other\""))
                            .statusCode())
                    .isEqualTo(200);
            spin.set(false); // Otherwise closing waits for the drain timeout.
        } finally {
            spin.set(false);
        }
    }

    @Test
    void theCallersTimeoutShortensTheDeadline() throws Exception {
        try (RunningWebhook webhook = RunningWebhook.withValidator(
                (_, _, _) -> hang(new CountDownLatch(1)), folder, "decision-timeout=60s")) {
            HttpResponse<String> answer = webhook.post(
                    "/validate?timeout=1s",
                    BodyPublishers.ofString(Reviews.update()),
                    "Content-Type",
                    "application/json");

            assertProblem(answer, 503, "DeadlineExceeded");
        }
    }

    @Test
    void aBugIsAnInternalErrorAndNoDenial() throws Exception {
        try (RunningWebhook webhook = RunningWebhook.withValidator(
                (_, _, _) -> {
                    throw new IllegalStateException("a secret detail");
                },
                folder)) {
            HttpResponse<String> answer = webhook.validate(Reviews.update());

            assertProblem(answer, 500, "InternalError");
            assertThat(answer.body()).doesNotContain("secret detail").doesNotContain("IllegalState");
        }
    }

    @Test
    void anUnsyncedCacheCannotDecideAndIsNotReady() throws Exception {
        Snapshot unread = Snapshot.empty(SolarKinds.ALL, FleetIndexes.ALL);

        try (RunningWebhook webhook = RunningWebhook.over(
                new FixedFeed(unread, List.of("Profile: not synced yet")), UndecidedIT::readProfiles, folder)) {
            HttpResponse<String> answer = webhook.validate(Reviews.update());

            assertProblem(answer, 503, "StoreNotSynced");
            assertThat(webhook.get("/readyz").statusCode()).isEqualTo(503);
            assertThat(webhook.get("/readyz").body()).isEqualTo("Profile: not synced yet\n");
            assertThat(webhook.get("/livez").statusCode()).isEqualTo(200);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theApiServerGetsAStatusAndRetryAfterOnlyFromAnUnreadyReplica(boolean isReady) throws Exception {
        FixedFeed feed = new FixedFeed(
                Snapshot.empty(SolarKinds.ALL, FleetIndexes.ALL),
                isReady ? List.of() : List.of("Profile: not synced yet"));
        try (RunningWebhook webhook = RunningWebhook.over(feed, UndecidedIT::readProfiles, folder)) {
            HttpResponse<String> answer = webhook.postOverHttp1(
                    "/validate",
                    BodyPublishers.ofString(Reviews.update()),
                    "Content-Type",
                    "application/json",
                    "User-Agent",
                    "kube-apiserver-admission");

            assertThat(answer.statusCode()).isEqualTo(503);
            assertThat(answer.headers().firstValue("Content-Type")).hasValue("application/json");
            assertThat(Reviews.tree(answer.body()).path("kind").asText()).isEqualTo("Status");
            assertThat(Reviews.tree(answer.body()).path("message").asText())
                    .startsWith("StoreNotSynced: ")
                    .contains("Profile");
            assertThat(answer.headers().firstValue("Retry-After").isEmpty()).isEqualTo(isReady);
            assertThat(answer.headers().allValues("Connection").isEmpty()).isEqualTo(isReady);
        }
    }

    private static Verdict readProfiles(Snapshot stored, Change change, Deadline deadline) {
        return new Verdict.Allowed(stored.list(SolarKinds.PROFILE).stream()
                .map(_ -> Problem.warning("spec", Reason.UNKNOWN_FIELD, "no such field", "remove it"))
                .toList());
    }

    private static Verdict allowed() {
        return new Verdict.Allowed(List.of());
    }

    private static Verdict hang(CountDownLatch interrupted) {
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException e) {
            interrupted.countDown();
        }
        return allowed();
    }

    private static Verdict spin(AtomicBoolean spin) {
        while (spin.get()) {
            Thread.onSpinWait();
        }
        return allowed();
    }

    private static void assertProblem(HttpResponse<String> answer, int status, String code) {
        JsonNode problem = Reviews.tree(answer.body());
        assertThat(answer.statusCode()).isEqualTo(status);
        assertThat(problem.path("code").asText()).isEqualTo(code);
        assertThat(problem.path("uid").asText()).isEqualTo("u-1");
    }
}
