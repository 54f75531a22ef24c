package io.fleetgate.webhook.dryrun;

import io.fleetgate.webhook.http.Body;
import io.fleetgate.webhook.http.BodyReader;
import io.fleetgate.webhook.http.Deadlines;
import io.fleetgate.webhook.http.ErrorCode;
import io.fleetgate.webhook.http.TimedBody;
import io.javalin.http.Context;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Objects;
import java.util.zip.GZIPInputStream;

/**
 * Reads the documents of a request. The size limit applies both before and after decompression.
 *
 * @param limit the maximum time for the upload
 */
public record Uploads(BodyReader bodies, Deadlines deadlines, Duration limit) {
    /** Detects gzip by its magic number, which no text starts with, so {@code Content-Encoding} is optional. */
    Body read(Context context) throws IOException {
        if (!Objects.requireNonNullElse(context.header("Content-Encoding"), "identity")
                .matches("(?i)identity|(x-)?gzip")) {
            throw ErrorCode.UNSUPPORTED_MEDIA_TYPE.refusal(
                    "Content-Encoding is not supported; use gzip, or omit the header");
        }
        try (TimedBody timed = new TimedBody(context.bodyInputStream(), deadlines, limit)) {
            Body sent = bodies.read(timed, context.contentLength());
            return sent.length() > 1 && sent.buffer()[0] == 0x1f && sent.buffer()[1] == (byte) 0x8b
                    ? inflated(sent)
                    : sent;
        }
    }

    private Body inflated(Body sent) {
        try (sent;
                InputStream gzip = new GZIPInputStream(new ByteArrayInputStream(sent.buffer(), 0, sent.length()))) {
            return bodies.read(gzip, -1);
        } catch (IOException | StackOverflowError e) { // the JDK recurses for each empty gzip member
            throw ErrorCode.MALFORMED_BODY.refusal("the gzip body is corrupt or truncated; send it again");
        }
    }
}
