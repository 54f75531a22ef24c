package io.fleetgate.webhook.http;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * A complete response, buffered until the client reads it. The first mebibyte, which holds most responses entirely, is
 * stored uncompressed. The rest is deflated, because large responses are repetitive and compress well.
 */
public final class CompressedResponse {
    private final byte[] prefix;
    private final byte[] plain;
    private final byte[] compressed;

    private CompressedResponse(byte[] prefix, byte[] plain, byte[] compressed) {
        this.prefix = prefix;
        this.plain = plain;
        this.compressed = compressed;
    }

    /** Produces a response whose prefix is computed last. */
    @FunctionalInterface
    public interface Writer {

        /**
         * Writes everything after the prefix.
         *
         * @return the prefix
         */
        byte[] write(OutputStream rest) throws IOException;
    }

    public static CompressedResponse of(Writer writer) throws IOException {
        Deflater deflater = new Deflater(Deflater.BEST_SPEED);
        try {
            Buffer buffer = new Buffer(deflater);
            byte[] prefix = writer.write(buffer);
            buffer.close();
            return new CompressedResponse(prefix, buffer.plain.toByteArray(), buffer.compressed.toByteArray());
        } finally {
            deflater.end();
        }
    }

    /** The retained memory in bytes. */
    public long size() {
        return (long) prefix.length + plain.length + compressed.length;
    }

    /** Writes the whole response, uncompressed. */
    public void writeTo(OutputStream out) throws IOException {
        out.write(prefix);
        out.write(plain);
        try (InputStream rest = new InflaterInputStream(new ByteArrayInputStream(compressed))) {
            rest.transferTo(out);
        }
    }

    /** Buffers the first bytes and deflates the rest. */
    private static final class Buffer extends OutputStream {
        private static final int PLAIN = 1024 * 1024;
        private static final int MAX_COMPRESSED = 16 * PLAIN;

        private final ByteArrayOutputStream plain = new ByteArrayOutputStream();
        private final ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        private final OutputStream deflating;

        private Buffer(Deflater deflater) {
            this.deflating = new DeflaterOutputStream(compressed, deflater);
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            int fitting = Math.min(length, PLAIN - plain.size());
            plain.write(bytes, offset, fitting);
            deflating.write(bytes, offset + fitting, length - fitting);
            if (compressed.size() > MAX_COMPRESSED) {
                throw ErrorCode.PLAN_TOO_LARGE.refusal(
                        "the response exceeds 16 MiB even when compressed; add the query parameter objects=change, or split the change");
            }
        }

        @Override
        public void close() throws IOException {
            deflating.close();
        }
    }
}
