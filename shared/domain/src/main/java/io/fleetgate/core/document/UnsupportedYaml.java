package io.fleetgate.core.document;

import java.util.Locale;
import org.yaml.snakeyaml.events.ScalarEvent;

/** Rejects input that SnakeYAML accepts but kubectl rejects or reads differently. */
final class UnsupportedYaml {
    private UnsupportedYaml() {}

    /** Control characters, which YAML allows nowhere. */
    static void checkCharacters(Chunk chunk) throws DocumentException {
        String text = chunk.text();
        int line = chunk.line();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\n') {
                line++;
            } else if (c == 0) {
                throw DocumentException.syntax(
                        line,
                        "has the control character U+0000, so it may be binary, or UTF-16 without a byte order mark",
                        "save it as UTF-8");
            } else if (!isAllowed(c)) {
                throw DocumentException.syntax(
                        line,
                        String.format(Locale.ROOT, "has the control character U+%04X", (int) c),
                        "remove it, or write it as an escape in double quotes");
            }
        }
    }

    /**
     * Rejects directives. kubectl splits the stream at the {@code ---} after them, which leaves them without a
     * document.
     */
    static void checkDirectives(Chunk chunk) throws DocumentException {
        int line = chunk.line();
        for (String text : (Iterable<String>) chunk.text().lines()::iterator) {
            if (text.startsWith("%")) {
                throw DocumentException.syntax(
                        line,
                        "begins with a YAML directive, which kubectl rejects",
                        "remove the line that begins with %");
            }
            if (!text.isBlank() && !text.startsWith("#")) {
                return;
            }
            line++;
        }
    }

    private static boolean isAllowed(char c) {
        return (c >= ' ' && c <= '~') || c == '\t' || c == '\r' || c == '\u0085' || (c >= '\u00A0' && c <= '\uFFFD');
    }

    /** Rejects a key like {@code {a:}}. SnakeYAML ends the key before the colon, kubectl after it. */
    static void checkColon(ScalarEvent key, Chunk chunk) throws DocumentException {
        int colon = key.getEndMark().getIndex();
        String text = chunk.text();
        if (key.isPlain()
                && text.startsWith(":", colon)
                && colon + 1 < text.length()
                && ",[]{}".indexOf(text.charAt(colon + 1)) >= 0) {
            throw DocumentException.syntax(
                    chunk.line() + key.getEndMark().getLine(),
                    "has a key in braces without a space after its colon",
                    "add a space after the colon");
        }
    }
}
