package io.fleetgate.webhook.http;

import io.javalin.http.Context;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a problem document, or a Status if the client is the API server. If the request body is still arriving, the
 * response is sent first. The rest of the body is then discarded for a short time, and the connection is closed.
 */
public final class ErrorResponse {
    private static final Logger LOG = LoggerFactory.getLogger(ErrorResponse.class);
    private static final Duration LINGER = Duration.ofSeconds(2);
    private static final int MAX_DISCARDED_BYTES = 16 << 20;
    private static final int CHUNK = 16 << 10;

    private ErrorResponse() {}

    /** Responds, and discards the rest of the request body. */
    public static void answer(Context context, ProblemDocument problem, Deadlines deadlines) {
        if (problem.status() == ErrorCode.UNAUTHORIZED.status()) {
            context.header("WWW-Authenticate", "Bearer");
        } else if (List.of(ErrorCode.TOO_MANY_REQUESTS.code(), ErrorCode.OVERLOADED.code())
                .contains(problem.code())) {
            context.header("Retry-After", "1");
        }
        boolean awaitsContinue = context.header("Expect") != null;
        try {
            if (!awaitsContinue && isRead(context)) {
                answer(context, problem);
                return;
            }
            answerNow(context, problem);
            if (!awaitsContinue) {
                try (TimedBody rest = new TimedBody(context.req().getInputStream(), deadlines, LINGER)) {
                    discard(rest);
                }
            }
        } catch (IOException e) {
            LOG.atDebug().setCause(e).log("client disconnected during the error response");
        }
    }

    /** Responds without reading the rest of the request body. */
    public static void answerAndClose(Context context, ProblemDocument problem) {
        try {
            answerNow(context, problem);
        } catch (IOException e) {
            LOG.atDebug().setCause(e).log("client disconnected before the error response");
        }
    }

    static void answer(Context context, ProblemDocument problem) {
        context.status(problem.status());
        context.contentType(mediaType(context));
        context.result(body(context, problem));
    }

    /** Describes a failure to read the request body. */
    public static ProblemDocument ofBody(IOException failure) {
        return ErrorCode.REQUEST_TIMEOUT.problem(
                failure instanceof InterruptedIOException
                        ? "the body did not arrive in time"
                        : "the body is truncated");
    }

    private static String mediaType(Context context) {
        return isApiServer(context) ? "application/json" : ProblemDocument.MEDIA_TYPE;
    }

    private static byte[] body(Context context, ProblemDocument problem) {
        return isApiServer(context) ? problem.toStatusJson() : problem.toJson();
    }

    /** The API server shows its user the message of a Status, and discards any other body. */
    private static boolean isApiServer(Context context) {
        return Objects.requireNonNullElse(context.userAgent(), "").startsWith("kube-apiserver");
    }

    private static boolean isRead(Context context) throws IOException {
        boolean hasBody =
                context.contentLength() > 0 || context.header("Transfer-Encoding") != null || !isHttp1(context);
        return !hasBody || context.req().getInputStream().isFinished();
    }

    private static void answerNow(Context context, ProblemDocument problem) throws IOException {
        byte[] json = body(context, problem);
        HttpServletResponse response = context.res();
        response.setStatus(problem.status());
        response.setContentType(mediaType(context));
        response.setContentLength(json.length);
        if (isHttp1(context)) {
            response.setHeader("Connection", "close");
        }
        response.getOutputStream().write(json);
        response.getOutputStream().close();
    }

    private static boolean isHttp1(Context context) {
        return context.protocol().startsWith("HTTP/1");
    }

    /** Closing while the client is still sending causes a TCP reset, which often overtakes the response. */
    private static void discard(InputStream body) throws IOException {
        byte[] chunk = new byte[CHUNK];
        int dropped = 0;
        int count = body.read(chunk);
        while (count >= 0 && dropped < MAX_DISCARDED_BYTES) {
            dropped += count;
            count = body.read(chunk);
        }
    }
}
