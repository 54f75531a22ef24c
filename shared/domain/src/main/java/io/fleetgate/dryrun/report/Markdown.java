package io.fleetgate.dryrun.report;

import io.fleetgate.core.text.PrintableText;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A pull request comment. Text from objects is code, so it can neither link nor mention. The size stays below GitHub's limit. */
final class Markdown {

    /** GitHub accepts 65,536 characters. The rest is for headings and for the notes on what was cut. */
    static final int MAX_LENGTH = 60_000;

    private static final int LONGEST_CELL = 1_200;
    private static final Pattern TICKS = Pattern.compile("`+");

    private final StringBuilder text = new StringBuilder();

    /** Adds text that contains nothing from objects. */
    void append(String markup) {
        text.append(markup);
    }

    /**
     * Adds a table of at most {@code maxRows} rows, as long as the comment stays within {@code maxLength}.
     *
     * @param rows each a list of cells, and each cell a list of lines
     * @param noun what the rows are, for the note on those that were cut
     */
    void table(List<String> heading, List<List<List<String>>> rows, int maxRows, int maxLength, String noun) {
        if (rows.isEmpty()) {
            return;
        }
        text.append("\n| ")
                .append(String.join(" | ", heading).toLowerCase(Locale.ROOT))
                .append(" |\n|")
                .repeat("---|", heading.size())
                .append('\n');
        int shown = 0;
        while (shown < Math.min(rows.size(), maxRows) && add(row(rows.get(shown)), maxLength)) {
            shown++;
        }
        if (shown < rows.size()) {
            text.append("\n… and ")
                    .append(rows.size() - shown)
                    .append(" more")
                    .append(noun.isEmpty() ? "" : " " + noun)
                    .append(".\n");
        }
    }

    /** Adds fenced blocks until the comment is full. */
    void blocks(String language, Iterator<List<String>> blocks) {
        while (blocks.hasNext()) {
            String block = blocks.next().stream().map(PrintableText::onOneLine).collect(Collectors.joining("\n"));
            String fence = "``" + ticks(block);
            if (!add("\n" + fence + language + "\n" + block + "\n" + fence + "\n", MAX_LENGTH)) {
                text.append("\n… the rest is too long for a comment; use the text format to see it.\n");
                return;
            }
        }
    }

    /** Returns text from objects as inline code, unless it consists of plain words. */
    static String code(String content) {
        String line = PrintableText.onOneLine(content);
        String padding = line.contains("`") ? " " : "";
        return line.matches("[a-zA-Z …-]*") ? line : ticks(line) + padding + line + padding + ticks(line);
    }

    @Override
    public String toString() {
        return text.toString();
    }

    private boolean add(String part, int maxLength) {
        boolean fits = text.length() + part.length() <= maxLength;
        text.append(fits ? part : "");
        return fits;
    }

    private static String row(List<List<String>> cells) {
        return cells.stream()
                .map(lines -> lines.stream().map(Markdown::cell).collect(Collectors.joining("<br>")))
                .collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    /** Renderers disagree on whether a backslash before an escaped bar ends the cell. */
    private static String cell(String content) {
        String cut = content.length() > LONGEST_CELL ? content.substring(0, LONGEST_CELL) + "…" : content;
        return code(cut.replace("\\|", "\\ |").replace("|", "\\|"));
    }

    /** Returns a run of backticks longer than any in the text. */
    private static String ticks(String content) {
        return "`"
                .repeat(TICKS.matcher(content)
                                .results()
                                .mapToInt(run -> run.group().length())
                                .max()
                                .orElse(0)
                        + 1);
    }
}
