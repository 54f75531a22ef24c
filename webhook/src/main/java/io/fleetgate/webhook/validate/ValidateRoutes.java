package io.fleetgate.webhook.validate;

import io.fleetgate.admission.Verdict;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.webhook.http.Body;
import io.fleetgate.webhook.http.BodyReader;
import io.fleetgate.webhook.http.Deadlines;
import io.fleetgate.webhook.http.ErrorCode;
import io.fleetgate.webhook.http.ErrorResponse;
import io.fleetgate.webhook.http.ProblemDocument;
import io.fleetgate.webhook.http.ProblemException;
import io.fleetgate.webhook.http.TimedBody;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code POST /validate}, and the same endpoint at the secret path. */
public final class ValidateRoutes implements Consumer<RoutesConfig> {
    private static final Logger LOG = LoggerFactory.getLogger(ValidateRoutes.class);
    private static final Pattern JSON = Pattern.compile("(?i)application/json([; ].*)?");

    private final Admission admission;
    private final CallerAuthentication callers;
    private final BodyReader bodies;
    private final Deadlines deadlines;
    private final BooleanSupplier isReady;
    private final AdmissionMetrics metrics;
    private final ResponseLog log = new ResponseLog();

    /** Creates the routes. {@code isReady} is asked only after a request could not be fully decided. */
    public ValidateRoutes(
            Admission admission,
            CallerAuthentication callers,
            BodyReader bodies,
            Deadlines deadlines,
            BooleanSupplier isReady,
            AdmissionMetrics metrics) {
        this.admission = admission;
        this.callers = callers;
        this.bodies = bodies;
        this.deadlines = deadlines;
        this.isReady = isReady;
        this.metrics = metrics;
    }

    @Override
    public void accept(RoutesConfig routes) {
        routes.post("/validate", this::validate);
        routes.post("/validate/{" + CallerAuthentication.SECRET + "}", this::validate);
        // The API server calls a Service without a path here, until the operator has written the secret one.
        routes.post("/", this::validate);
    }

    private void validate(Context context) throws IOException {
        Exchange exchange = new Exchange(context, admission.timeout(), metrics, log);
        Verdict verdict;
        try {
            verdict = decide(context, exchange);
        } catch (RuntimeException | IOException failure) {
            if (exchange.claim()) {
                fail(context, exchange, failure);
            }
            return;
        }
        if (exchange.claim()) {
            if (isIncomplete(verdict) && !isReady.getAsBoolean()) {
                context.header("Connection", "close");
            }
            exchange.send(verdict);
        }
    }

    private Verdict decide(Context context, Exchange exchange) throws IOException {
        String contentType = Objects.requireNonNullElse(context.contentType(), "");
        if (!contentType.equals("application/json")
                && !JSON.matcher(contentType).matches()) {
            throw ErrorCode.UNSUPPORTED_MEDIA_TYPE.refusal("send Content-Type: application/json");
        }
        CallerTrust caller = callers.of(context);
        try (Body body = read(context, exchange.timeLeft())) {
            deadlines.watch(exchange);
            return admission.decide(body, caller, exchange);
        } finally {
            deadlines.forget(exchange);
        }
    }

    private Body read(Context context, Duration limit) throws IOException {
        try (TimedBody timed = new TimedBody(context.req().getInputStream(), deadlines, limit)) {
            return bodies.read(timed, context.req().getContentLengthLong());
        }
    }

    private void fail(Context context, Exchange exchange, Exception failure) {
        switch (failure) {
            case ProblemException refused ->
                ErrorResponse.answer(context, exchange.failed(refused.problem()), deadlines);
            case IOException broken ->
                ErrorResponse.answerAndClose(context, exchange.failed(ErrorResponse.ofBody(broken)));
            case UndecidableException undecided -> {
                // The API server keeps its connections, and retries only with this header. It then reaches another
                // replica.
                if (!isReady.getAsBoolean()) {
                    context.header("Retry-After", "0").header("Connection", "close");
                }
                ErrorResponse.answer(context, exchange.failed(ProblemDocument.undecided(undecided)), deadlines);
            }
            default -> {
                LOG.atError()
                        .addKeyValue("uid", exchange.uid())
                        .setCause(failure)
                        .log("could not decide because of a bug");
                ProblemDocument problem = ErrorCode.INTERNAL_ERROR.problem("could not decide; see the server log");
                ErrorResponse.answer(context, exchange.failed(problem), deadlines);
            }
        }
    }

    private static boolean isIncomplete(Verdict verdict) {
        return verdict.warnings().stream().anyMatch(warning -> warning.reason() == Reason.NOT_COMPUTED);
    }
}
