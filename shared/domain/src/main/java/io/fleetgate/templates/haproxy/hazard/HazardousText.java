package io.fleetgate.templates.haproxy.hazard;

import io.fleetgate.templates.haproxy.line.ConfigLine;
import io.fleetgate.templates.haproxy.line.Word;
import java.util.regex.Pattern;

/** Rejects lines that some HAProxy version might parse differently than this code, or that read the environment. */
final class HazardousText {
    /** Allows tabs, and a carriage return at the end of the line. */
    private static final Pattern CONTROL = Pattern.compile("[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f]|\\r(?!\\z)");

    private static final Pattern ENVIRONMENT_FETCH = Pattern.compile("(^|[^A-Za-z0-9_.-])env\\s*\\(");

    private HazardousText() {}

    /** Why the line is rejected, or empty. */
    static String in(ConfigLine line) {
        if (!line.error().isEmpty()) {
            return line.error();
        }
        if (CONTROL.matcher(line.text()).find()) {
            return "a control character";
        }
        if (line.isEmpty() && !line.words().isEmpty()) {
            return "an empty first word, which hides the line";
        }
        for (Word word : line.words()) {
            if (word.isFromEnvironment()
                    || ENVIRONMENT_FETCH.matcher(word.text()).find()) {
                return "a reference to an environment variable";
            }
        }
        return "";
    }
}
