package io.fleetgate.core.document;

/**
 * The unparsed text between two document separators. Chunks with equal text and separator parse to the same documents,
 * apart from line numbers.
 *
 * @param line the line of the stream on which the text begins
 * @param afterSeparator the rest of the line after the {@code ---} that starts the chunk
 */
public record Chunk(String text, int line, String afterSeparator) {

    /** Strips a byte order mark, as kubectl does. */
    static Chunk of(String text, int line, String afterSeparator) {
        return new Chunk(text.startsWith("\uFEFF") ? text.substring(1) : text, line, afterSeparator);
    }

    /** Whether the text looks like JSON. It may still be YAML in flow style. */
    boolean looksLikeJson() {
        int start = afterBlanks(0);
        if (!text.startsWith("{", start)) {
            return text.startsWith("[", start);
        }
        int first = afterBlanks(start + 1);
        return first == text.length() || text.charAt(first) == '"' || text.charAt(first) == '}';
    }

    /**
     * Returns true if there are only blank lines and comments. Uses no parser, because a stream may have a million such
     * chunks.
     */
    boolean isEmpty() {
        int at = 0;
        while (at < text.length() && " \r\n#".indexOf(text.charAt(at)) >= 0) {
            at = text.charAt(at) == '#' ? text.indexOf('\n', at) : at + 1;
        }
        return at == text.length();
    }

    private int afterBlanks(int from) {
        int at = from;
        while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
            at++;
        }
        return at;
    }

    /** Rejects anything but a comment on the separator line, as kubectl does. */
    void checkSeparator() throws DocumentException {
        String rest = afterSeparator.strip();
        if (!rest.isEmpty() && !rest.startsWith("#")) {
            throw DocumentException.syntax(
                    Math.max(1, line - 1),
                    "has text after --- on the same line, which kubectl rejects",
                    "move it to the next line");
        }
    }
}
