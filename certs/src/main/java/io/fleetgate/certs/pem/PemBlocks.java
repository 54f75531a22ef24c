package io.fleetgate.certs.pem;

import io.fleetgate.certs.pem.PemContent.Unreadable;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.bouncycastle.util.encoders.DecoderException;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;

/** Reads the blocks of a PEM text in order, and skips the text around them. */
final class PemBlocks {
    private static final String BYTE_ORDER_MARK = "\uFEFF";
    private static final Base64.Encoder BODY = Base64.getMimeEncoder(64, new byte[] {'\n'});

    private PemBlocks() {}

    static <T> PemContent<T> read(String text, Function<List<PemObject>, PemContent<T>> decode) {
        List<PemObject> blocks = new ArrayList<>();
        try (PemReader reader = new PemReader(new StringReader(withoutByteOrderMark(text)))) {
            for (PemObject block = reader.readPemObject(); block != null; block = reader.readPemObject()) {
                blocks.add(block);
            }
        } catch (IOException | DecoderException damaged) {
            return new Unreadable<>(
                    "contains a malformed PEM block (number " + (blocks.size() + 1) + ")",
                    "copy it again in full, from the BEGIN line to the END line");
        }
        return blocks.isEmpty()
                ? new Unreadable<>("contains no PEM block", "write it in PEM form, with a BEGIN and an END line")
                : decode.apply(blocks);
    }

    static String write(String type, byte[] content) {
        return "-----BEGIN " + type + "-----\n" + BODY.encodeToString(content) + "\n-----END " + type + "-----\n";
    }

    static String types(List<PemObject> blocks) {
        return blocks.stream().map(PemObject::getType).distinct().collect(Collectors.joining(", "));
    }

    private static String withoutByteOrderMark(String text) {
        return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
    }
}
