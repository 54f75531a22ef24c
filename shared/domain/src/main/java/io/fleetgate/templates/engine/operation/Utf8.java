package io.fleetgate.templates.engine.operation;

import io.fleetgate.templates.engine.budget.Meter;
import io.fleetgate.templates.engine.error.TemplateException;
import io.fleetgate.templates.engine.value.Value;
import java.nio.charset.StandardCharsets;

/** Strings as Go sees them: sequences of UTF-8 bytes. */
public final class Utf8 {
    private Utf8() {}

    public static int length(int codePoint) {
        return codePoint < 0x80 ? 1 : codePoint < 0x800 ? 2 : codePoint < 0x10000 ? 3 : 4;
    }

    /** The number of bytes before the character at {@code end}. */
    public static long offset(String text, int end, Meter meter) {
        meter.read(end);
        long bytes = 0;
        for (int index = 0; index < end; index += Character.charCount(text.codePointAt(index))) {
            bytes += length(text.codePointAt(index));
        }
        return bytes;
    }

    static Value byteAt(String text, long offset, Meter meter) {
        meter.read(text.length());
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (offset < 0 || offset >= bytes.length) {
            throw TemplateException.undefined(
                    "byte index " + offset + " is out of range for a string of length " + bytes.length);
        }
        return Value.of(Byte.toUnsignedInt(bytes[(int) offset]));
    }

    /** The text between two offsets, which must lie within it. Fails if one of them splits a character. */
    public static String slice(String text, int from, int to, Meter meter) {
        meter.read(text.length());
        meter.text(to - from);
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (from < to && (isInsideCharacter(bytes, from) || isInsideCharacter(bytes, to))) {
            throw TemplateException.wrongValue("cannot slice a string in the middle of a character");
        }
        return new String(bytes, from, to - from, StandardCharsets.UTF_8);
    }

    private static boolean isInsideCharacter(byte[] bytes, int offset) {
        return offset < bytes.length && (bytes[offset] & 0xC0) == 0x80;
    }
}
