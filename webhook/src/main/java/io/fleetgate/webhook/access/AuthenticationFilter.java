package io.fleetgate.webhook.access;

import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.dryrun.authz.CallerPermissions;
import io.fleetgate.dryrun.authz.ForbiddenException;
import io.fleetgate.dryrun.plan.PlanTooLargeException;
import io.fleetgate.webhook.http.ErrorCode;
import io.fleetgate.webhook.http.ProblemDocument;
import io.fleetgate.webhook.http.ProblemException;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authenticates and rate-limits each {@code /v1/} request before its body is read, and writes one audit log line.
 *
 * @param callers empty if authentication is off: any client may then read everything, without rate limits
 */
public record AuthenticationFilter(Optional<Callers> callers, Quotas quotas) {
    private static final Logger LOG = LoggerFactory.getLogger(AuthenticationFilter.class);
    private static final Logger AUDIT = LoggerFactory.getLogger("audit");
    private static final Pattern BEARER = Pattern.compile("(?i)bearer +([!-~]+)");
    private static final Caller ANONYMOUS = new Caller("-", CallerPermissions.EVERYTHING);

    /** Handles an authenticated request. */
    @FunctionalInterface
    public interface Call {
        /** Sends the response and returns a one-word outcome for the audit log. */
        String answer(CallerPermissions permissions) throws Exception;
    }

    /** Authenticates the caller and runs the call. Rejections are thrown as {@link ProblemException}. */
    public void pass(Context context, Call call) throws Exception {
        long start = System.nanoTime();
        String name = ANONYMOUS.name();
        String outcome = "failed";
        try {
            Caller caller = callers.map(known -> authenticate(known, context)).orElse(ANONYMOUS);
            name = caller.name();
            try (Quotas.Permit _ = callers.isPresent() ? quotas.take(name) : () -> {}) {
                outcome = answer(call, caller.permissions());
            }
        } catch (ProblemException refused) {
            outcome = refused.problem().code();
            throw refused;
        } catch (UndecidableException undecided) {
            outcome = undecided.reason();
            throw new ProblemException(ProblemDocument.undecided(undecided));
        } finally {
            AUDIT.atInfo()
                    .addKeyValue("caller", name)
                    .addKeyValue("address", context.ip())
                    .addKeyValue("path", context.path())
                    .addKeyValue("outcome", outcome)
                    .addKeyValue(
                            "millis",
                            Duration.ofNanos(System.nanoTime() - start).toMillis())
                    .log("call");
        }
    }

    private static Caller authenticate(Callers callers, Context context) {
        Matcher bearer = BEARER.matcher(Objects.requireNonNullElse(context.header("Authorization"), ""));
        if (!bearer.matches()) {
            throw ErrorCode.UNAUTHORIZED.refusal("send Authorization: Bearer TOKEN");
        }
        return callers.find(bearer.group(1), context.ip())
                .orElseThrow(() -> ErrorCode.UNAUTHORIZED.refusal(
                        "the token is invalid, has expired, or is for another audience"));
    }

    /** Error messages can name or count objects, so they are redacted for callers with limited permissions. */
    private static String answer(Call call, CallerPermissions permissions) throws Exception {
        boolean isUnlimited = permissions.isUnlimited();
        try {
            return call.answer(permissions);
        } catch (ForbiddenException e) {
            throw ErrorCode.FORBIDDEN.refusal(String.valueOf(e.getMessage()));
        } catch (PlanTooLargeException e) {
            throw ErrorCode.PLAN_TOO_LARGE.refusal(
                    (isUnlimited ? e.getMessage() : "the plan exceeds the memory budget for plans")
                            + "; split the change, or give this process a larger heap");
        } catch (UndecidableException e) {
            if (isUnlimited) {
                throw e;
            }
            // The caller is told to ask an administrator, who needs the cause.
            LOG.atWarn()
                    .addKeyValue("reason", e.reason())
                    .addKeyValue("cause", e.getMessage())
                    .log("request could not be decided");
            throw e.withoutObjects();
        }
    }
}
