package io.fleetgate.cluster.read;

import io.fabric8.kubernetes.client.http.AsyncBody;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A streaming response body. Reads have an idle timeout, because a half-open connection stays silent forever. */
final class ResponseBody extends InputStream implements AsyncBody.Consumer<List<ByteBuffer>> {
    private static final ByteBuffer EMPTY = ByteBuffer.allocate(0);

    private final Duration idleTimeout;
    private final BlockingQueue<Chunk> chunks = new LinkedBlockingQueue<>();

    private @Nullable AsyncBody source;
    private ByteBuffer current = EMPTY;
    private boolean ended;

    ResponseBody(Duration idleTimeout) {
        this.idleTimeout = idleTimeout;
    }

    void startFrom(AsyncBody body) {
        source = body;
        var _ = body.done().whenComplete((_, failure) -> chunks.add(new Chunk.End(failure)));
        body.consume();
    }

    @Override
    public void consume(List<ByteBuffer> buffers, AsyncBody body) {
        chunks.add(new Chunk.Bytes(buffers));
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, bytes.length);
        while (!current.hasRemaining() && !ended && length > 0) {
            take(next());
        }
        if (!current.hasRemaining()) {
            return length > 0 ? -1 : 0;
        }
        int count = Math.min(length, current.remaining());
        current.get(bytes, offset, count);
        return count;
    }

    /** Cancels the response. */
    @Override
    public void close() {
        if (source != null) {
            source.cancel();
        }
    }

    private void take(Chunk chunk) throws IOException {
        switch (chunk) {
            case Chunk.Bytes(List<ByteBuffer> buffers) -> {
                current = joined(buffers);
                if (source != null) {
                    source.consume();
                }
            }
            case Chunk.End(@Nullable Throwable failure) -> {
                if (failure != null) {
                    throw new IOException("the connection was lost: " + failure.getMessage(), failure);
                }
                ended = true;
            }
        }
    }

    private Chunk next() throws IOException {
        try {
            Chunk chunk = chunks.poll(idleTimeout.toMillis(), TimeUnit.MILLISECONDS);
            if (chunk == null) {
                throw new SocketTimeoutException("no data received for " + idleTimeout.toSeconds() + " s");
            }
            return chunk;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while reading");
        }
    }

    private static ByteBuffer joined(List<ByteBuffer> buffers) {
        if (buffers.size() == 1) {
            return buffers.getFirst();
        }
        ByteBuffer all = ByteBuffer.allocate(
                buffers.stream().mapToInt(ByteBuffer::remaining).sum());
        buffers.forEach(all::put);
        return all.flip();
    }

    /** Passed from the client's threads to the reading thread. */
    private sealed interface Chunk {
        record Bytes(List<ByteBuffer> buffers) implements Chunk {}

        record End(@Nullable Throwable failure) implements Chunk {}
    }
}
