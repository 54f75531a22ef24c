package io.fleetgate.templates.haproxy.hazard;

import io.fleetgate.templates.haproxy.line.ConfigLine;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Rejects paths outside the configuration's directory. Lines with a {@link #TEXT} keyword are exempt, because HAProxy
 * reads their words as text, unless the previous word introduces a file name.
 */
final class HazardousPaths {
    private static final Set<String> TEXT = Set.of(
            "acl",
            "capture",
            "cookie",
            "declare",
            "description",
            "error-log-format",
            "errorloc",
            "errorloc302",
            "errorloc303",
            "force-persist",
            "http-after-response",
            "http-check",
            "http-request",
            "http-response",
            "ignore-persist",
            "log-format",
            "log-format-sd",
            "monitor",
            "monitor-uri",
            "option",
            "redirect",
            "stats",
            "stick",
            "tcp-check",
            "tcp-request",
            "tcp-response",
            "unique-id-format",
            "use-server",
            "use_backend",
            "user");

    private static final Pattern FILE_FOLLOWS = Pattern.compile("-f|.*(file|socket|crt).*", Pattern.DOTALL);
    private static final Pattern UPWARDS = Pattern.compile("(^|[^A-Za-z0-9_.%-])\\.\\.($|[^A-Za-z0-9_.-])");
    private static final Pattern WITHIN_WORD = Pattern.compile("[@=(,\\s\"'\\\\]/");

    private HazardousPaths() {}

    /** Why the line is rejected, or empty. */
    static String in(ConfigLine line) {
        ConfigLine positive = line.withoutNegation();
        Conditions conditions = Conditions.of(positive);
        for (int index = 0; index < positive.words().size(); index++) {
            String word = positive.word(index);
            boolean isHarmless;
            if (isText(positive, index)) {
                isHarmless = isHarmlessText(word, !conditions.isPattern(index) && canBeExpression(positive, index));
            } else {
                isHarmless = isHarmlessPath(word);
            }
            if (!isHarmless) {
                return "a path that is absolute or leaves the configuration directory";
            }
        }
        return "";
    }

    private static boolean isText(ConfigLine line, int index) {
        boolean isFile = index > 0 && FILE_FOLLOWS.matcher(line.word(index - 1)).matches();
        return TEXT.contains(line.keyword()) && !isFile;
    }

    private static boolean isHarmlessText(String word, boolean canBeExpression) {
        return canBeExpression ? Expressions.isHarmless(word) : Expressions.areHarmlessIn(word);
    }

    private static boolean isHarmlessPath(String word) {
        return !word.startsWith("/")
                && !UPWARDS.matcher(word).find()
                && !WITHIN_WORD.matcher(word).find()
                && Expressions.isHarmless(word);
    }

    /** True except for password hashes and the regular expressions of replace actions. */
    private static boolean canBeExpression(ConfigLine line, int index) {
        if (line.keyword().equals("user")) {
            return false;
        }
        return switch (line.word(1)) {
            case "replace-path", "replace-pathq", "replace-uri" -> index != 2;
            case "replace-header", "replace-value" -> index != 3;
            default -> true;
        };
    }
}
