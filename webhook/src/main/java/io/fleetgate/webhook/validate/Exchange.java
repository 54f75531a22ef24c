package io.fleetgate.webhook.validate;

import io.fleetgate.admission.Verdict;
import io.fleetgate.webhook.http.Deadlines;
import io.fleetgate.webhook.http.ErrorCode;
import io.fleetgate.webhook.http.ErrorResponse;
import io.fleetgate.webhook.http.ProblemDocument;
import io.javalin.http.Context;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;
import org.jspecify.annotations.Nullable;

/**
 * One admission request and its one response. If the deadline passes during the decision, another thread responds and the deciding
 * thread is interrupted. The caller therefore gets a response in time even if the decision never ends.
 */
final class Exchange implements Deadlines.Watched {
    private static final int FIRST_SERVER_ERROR = 500;

    private final Context context;
    private final long startNanos;
    private final long deadlineNanos;
    private final AdmissionMetrics metrics;
    private final ResponseLog log;
    private final Thread deciding = Thread.currentThread();
    private volatile Optional<AdmissionRequest> review = Optional.empty();
    private boolean isClaimed;
    private @Nullable CompletableFuture<Void> lateResponse;

    Exchange(Context context, Duration limit, AdmissionMetrics metrics, ResponseLog log) {
        this.context = context;
        // Time spent waiting for a thread counts toward the deadline.
        this.startNanos =
                ServletContextRequest.getServletContextRequest(context.req()).getHeadersNanoTime();
        this.deadlineNanos =
                startNanos + CallerTimeout.budget(context.queryString(), limit).toNanos();
        this.metrics = metrics;
        this.log = log;
    }

    void read(AdmissionRequest request) {
        review = Optional.of(request);
    }

    String uid() {
        return review.map(AdmissionRequest::uid).orElse("");
    }

    Duration timeLeft() {
        return Duration.ofNanos(deadlineNanos - System.nanoTime());
    }

    /** Takes the right to respond. Returns false if the deadline has taken it; the response has been sent by then. */
    boolean claim() {
        CompletableFuture<Void> late;
        synchronized (this) {
            isClaimed = true;
            late = lateResponse;
        }
        if (late == null) {
            return true;
        }
        // The interrupt was meant for the decision.
        boolean _ = Thread.interrupted();
        late.join();
        return false;
    }

    /** Sends the AdmissionReview. Requires {@link #claim}. */
    void send(Verdict verdict) throws IOException {
        byte[] body = ReviewWriter.write(uid(), verdict);
        count(verdict instanceof Verdict.Allowed ? AdmissionMetrics.Outcome.ALLOWED : AdmissionMetrics.Outcome.DENIED);
        metrics.decided(verdict);
        if (verdict instanceof Verdict.Denied denied) {
            review.ifPresent(request -> log.denied(request, denied.problems()));
        }
        HttpServletResponse response = context.res();
        response.setContentType("application/json");
        response.setContentLength(body.length);
        response.getOutputStream().write(body);
    }

    /** Counts and logs a failure, and returns it with the UID of the request. */
    ProblemDocument failed(ProblemDocument problem) {
        count(
                problem.status() >= FIRST_SERVER_ERROR
                        ? AdmissionMetrics.Outcome.UNDECIDED
                        : AdmissionMetrics.Outcome.REFUSED);
        review.ifPresent(request -> log.undecided(request, problem));
        return problem.withUid(uid());
    }

    @Override
    public long deadlineNanos() {
        return deadlineNanos;
    }

    /** Responds on a platform thread: a write may block, and slow decisions may occupy every carrier of virtual threads. */
    @Override
    public synchronized void expire() {
        if (!isClaimed) {
            isClaimed = true;
            ProblemDocument problem =
                    ErrorCode.DEADLINE_EXCEEDED.problem("the request timed out; failurePolicy decides");
            lateResponse = CompletableFuture.runAsync(
                    () -> ErrorResponse.answerAndClose(context, failed(problem)),
                    Thread.ofPlatform().daemon().name("late-response")::start);
            deciding.interrupt();
        }
    }

    private void count(AdmissionMetrics.Outcome outcome) {
        metrics.answered(review.map(AdmissionRequest::groupKind).orElse(null), outcome, System.nanoTime() - startNanos);
    }
}
