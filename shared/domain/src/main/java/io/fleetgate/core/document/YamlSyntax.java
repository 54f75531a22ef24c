package io.fleetgate.core.document;

import java.util.regex.Pattern;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;

/** Builds the errors for invalid YAML. */
final class YamlSyntax {
    private static final String NO_TOKEN = " that cannot start any token";

    private static final Pattern LINE_END = Pattern.compile("\\R");

    private YamlSyntax() {}

    static DocumentException of(MarkedYAMLException e, Chunk chunk) {
        Mark mark = e.getProblemMark();
        int line = chunk.line() + mark.getLine();
        if (isIndentedByTab(chunk.text(), mark.getIndex())) {
            return DocumentException.syntax(line, "has a tab in the indentation", "indent with spaces");
        }
        if (e.getProblem().startsWith("expected '<document start>'")) {
            return trailing(line);
        }
        return e.getProblem().contains(NO_TOKEN)
                ? DocumentException.syntax(
                        line,
                        "has a value that begins with the reserved character " + character(e),
                        "put the value in quotes")
                : DocumentException.syntax(
                        line,
                        "is not YAML: " + LINE_END.matcher(e.getProblem()).replaceAll(" ") + context(e, chunk),
                        "check the indentation, colons and quotes on this line and above");
    }

    /** Trailing text. kubectl reads one document between two separators and drops the rest. */
    static DocumentException trailing(int line) {
        return DocumentException.syntax(
                line,
                "has text after the end of the document, which kubectl would ignore",
                "correct the indentation, or begin a new document with ---");
    }

    /** SnakeYAML gives no position for a line in braces that is indented less than the enclosing block. */
    static DocumentException unmarked(int line) {
        return DocumentException.syntax(
                line, "is not YAML: a line is indented less than the block it belongs to", "indent it further");
    }

    /** An eight-digit escape that SnakeYAML cannot parse as a number. */
    static DocumentException escapeBeyondUnicode(int line) {
        return DocumentException.syntax(line, "has an escape sequence above U+10FFFF", "write the character itself");
    }

    /** The character in quotes, from SnakeYAML's sentence "found character 'x' that …". */
    private static String character(MarkedYAMLException e) {
        String problem = e.getProblem();
        return problem.substring(problem.indexOf('\''), problem.indexOf(NO_TOKEN));
    }

    private static String context(MarkedYAMLException e, Chunk chunk) {
        Mark mark = e.getContextMark();
        return mark == null ? "" : ", " + e.getContext() + " that begins on line " + (chunk.line() + mark.getLine());
    }

    private static boolean isIndentedByTab(String text, int position) {
        int start = text.lastIndexOf('\n', position - 1) + 1;
        int end = start;
        while (end < text.length() && text.charAt(end) == ' ') {
            end++;
        }
        return end < text.length() && text.charAt(end) == '\t';
    }
}
