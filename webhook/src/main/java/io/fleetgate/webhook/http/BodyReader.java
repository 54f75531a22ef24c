package io.fleetgate.webhook.http;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.concurrent.Semaphore;

/**
 * Reads request bodies up to a size limit. A larger body is rejected by its declared length or, if chunked, as soon as
 * it exceeds the limit. This reader never consumes the rest.
 *
 * <p>Memory beyond 64 KiB is reserved from a fixed budget as the bytes arrive. Concurrent large bodies therefore cannot
 * exhaust the heap, and merely declaring a large body reserves nothing.
 */
public final class BodyReader {
    private static final int SMALL = 64 * 1024;

    private final int limit;
    private final Semaphore largeBodies;

    /**
     * Creates a reader with its own budget.
     *
     * @param limit the maximum body size in bytes
     * @param largestAtOnce how many bodies of that size may be in memory at once
     */
    public BodyReader(int limit, int largestAtOnce) {
        this.limit = limit;
        this.largeBodies = new Semaphore(largestAtOnce * limit);
    }

    /**
     * Reads the whole body.
     *
     * @param declared the Content-Length, or -1
     * @throws ProblemException if the body is too large or the budget is exhausted
     */
    public Body read(InputStream in, long declared) throws IOException {
        if (declared > limit) {
            throw tooLarge();
        }
        Reservation memory = new Reservation(largeBodies);
        boolean isRead = false;
        try {
            Body body = read(in, declared < 0 ? limit : (int) declared, memory);
            isRead = true;
            return body;
        } finally {
            if (!isRead) {
                memory.close();
            }
        }
    }

    private Body read(InputStream in, int end, Reservation memory) throws IOException {
        byte[] buffer = new byte[Math.min(end, SMALL)];
        int length = 0;
        while (true) {
            if (length == buffer.length) {
                if (length == end) {
                    break;
                }
                int grown = Math.min(end, 2 * length);
                memory.growTo(grown);
                buffer = Arrays.copyOf(buffer, grown);
            }
            int count = in.read(buffer, length, buffer.length - length);
            if (count < 0) {
                return new Body(buffer, length, memory);
            }
            length += count;
        }
        if (in.read() >= 0) {
            throw tooLarge();
        }
        return new Body(buffer, length, memory);
    }

    private ProblemException tooLarge() {
        return ErrorCode.BODY_TOO_LARGE.refusal("the body exceeds the limit of " + limit + " bytes");
    }
}
