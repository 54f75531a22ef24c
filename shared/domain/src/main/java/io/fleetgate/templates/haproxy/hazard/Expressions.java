package io.fleetgate.templates.haproxy.hazard;

import io.fleetgate.core.store.Deadline;
import io.fleetgate.templates.haproxy.FirstProblems;
import io.fleetgate.templates.haproxy.ProxyProblem;
import io.fleetgate.templates.haproxy.line.Config;
import java.util.List;
import java.util.regex.Pattern;

/** Checks sample expressions, because some fetches and converters open a file argument at parse time. */
final class Expressions {
    private static final String IN_TEXT = "%[";

    /** Calls that never take a file and whose arguments parse unambiguously. */
    private static final Pattern TEXT_FUNCTION = Pattern.compile(
            "(?<=^|[,\\[])(regsub|str|string|concat|field|word)\\((\"[^\"\\\\()]*\"|'[^'\\\\()]*'|[^()\"'\\\\,]*)"
                    + "(,(\"[^\"\\\\()]*\"|'[^'\\\\()]*'|[^()\"'\\\\,]*)){0,4}\\)");

    private static final Pattern ABSOLUTE = Pattern.compile("[(,@][\\s\"'\\\\]*/");
    private static final Pattern UPWARDS = Pattern.compile("(^|[/(,@\\s\"'\\\\])\\.\\.($|[/),\\s\"'\\\\])");
    private static final Pattern ESCAPED = Pattern.compile("\\\\x", Pattern.CASE_INSENSITIVE);

    private Expressions() {}

    /** Whether a word, parsed as an expression, opens no file outside the base directory. */
    static boolean isHarmless(String word) {
        String rest = TEXT_FUNCTION.matcher(word).replaceAll("text");
        return !ABSOLUTE.matcher(rest).find()
                && !UPWARDS.matcher(rest).find()
                && !ESCAPED.matcher(rest).find();
    }

    static boolean areHarmlessIn(String text) {
        int first = text.indexOf(IN_TEXT);
        return first < 0 || isHarmless(text.substring(first));
    }

    /** The hazards in an auxiliary file, which HAProxy may parse as text with embedded expressions. */
    static List<ProxyProblem> hazards(String file, String content, Deadline time) {
        FirstProblems hazards = new FirstProblems();
        if (content.contains(IN_TEXT)) {
            Config.eachLine(content, time, line -> {
                if (!areHarmlessIn(line.text())) {
                    hazards.add(
                            file,
                            line,
                            "an expression with a path that is absolute or leaves the configuration directory");
                }
            });
        }
        return hazards.all();
    }
}
