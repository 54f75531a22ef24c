package io.fleetgate.dryrun;

import io.fleetgate.document.Limits;
import io.fleetgate.plan.PlanProblem;
import io.fleetgate.text.PrintableText;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Which file each line of a stream is from. Whoever joins files puts a {@link #header} before each. Helm says {@code # Source:}, but
 * its lines are not those of the template; that counts only in a stream that has no other name.
 */
public final class SourceMap {
    private static final String OURS = "# fleetgate.io/file: ";
    private static final Pattern COMMENT = Pattern.compile("(" + OURS + "|# Source: )(.{1,1024})\r?");
    private static final Pattern SECOND_LINE = Pattern.compile("(?<= on line )[0-9]{1,8}(?=;)");
    private static final int LONGEST_COMMENT = 4_200;

    /** By the line of the stream that is the first of the file. */
    private final NavigableMap<Integer, Source> files = new TreeMap<>();

    private record Source(String name, boolean isTemplate) {}

    /** @param name of the stream as a whole; empty where it has none */
    SourceMap(byte[] stream, int length, String name) {
        files.put(1, new Source(name, false));
        int line = 1;
        for (int start = 0, end = 0; end < length && files.size() <= Limits.DEFAULT.documents(); end++) {
            if (stream[end] == '\n') {
                if (stream[start] == '#' && end - start > "# Source: ".length() && end - start < LONGEST_COMMENT) {
                    read(new String(stream, start, end - start, StandardCharsets.UTF_8), line);
                }
                start = end + 1;
                line++;
            }
        }
    }

    /** What goes before the content of a file in a stream, at the beginning of a line. */
    public static String header(String file) {
        return "---\n" + OURS + PrintableText.onOneLine(file) + "\n---\n";
    }

    /** The problem with its file, and its line in that. */
    PlanProblem locate(PlanProblem found) {
        return found.document() == 0
                ? found
                : new PlanProblem(
                        found.object(),
                        found.problem(),
                        found.document(),
                        lineIn(found.line()),
                        at(found.line()).getValue().name());
    }

    /** For people; a document of 0 is the stream as a whole. */
    String place(int document, int line) {
        String file = at(line).getValue().name();
        return file.isEmpty()
                ? (document == 0 ? "" : "document " + document + ", ") + "line " + line
                : file + ":" + lineIn(line);
    }

    /** What the reader says, where it names a second line: that in its file too. */
    String renumbered(String sentence) {
        return SECOND_LINE.matcher(sentence).replaceAll(line -> String.valueOf(lineIn(Integer.parseInt(line.group()))));
    }

    private void read(String comment, int line) {
        Matcher said = COMMENT.matcher(comment);
        if (!said.matches()) {
            return;
        }
        Source current = files.lastEntry().getValue();
        if (said.group(1).equals(OURS)) {
            files.put(line + 2, new Source(said.group(2), false));
        } else if (current.name().isEmpty() || current.isTemplate()) {
            files.put(line, new Source(said.group(2), true));
        }
    }

    private int lineIn(int line) {
        return at(line).getValue().isTemplate() ? 1 : line - at(line).getKey() + 1;
    }

    private Map.Entry<Integer, Source> at(int line) {
        return Objects.requireNonNullElse(files.floorEntry(line), files.firstEntry());
    }
}
