package io.fleetgate.templates.engine.regex;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.fleetgate.templates.engine.budget.BoundedText;
import io.fleetgate.templates.engine.budget.Meter;
import io.fleetgate.templates.engine.error.TemplateException;

/**
 * An RE2 regular expression. Matching takes time proportional to text length times program size, and is charged
 * accordingly.
 */
public final class LinearPattern {
    private static final int MAX_LENGTH = 1000;
    private static final int MAX_PROGRAM_SIZE = 5000;

    /**
     * Expressions that expand to more are never compiled. Leaves room for what RE2/J simplifies, such as {@code a|b|c}.
     */
    private static final int MAX_EXPANDED_LENGTH = 4 * MAX_PROGRAM_SIZE;

    /** The number of matcher steps that take as long as one renderer step. */
    private static final int MACHINE_STEPS_PER_STEP = 8;

    private static final int SEARCHES_PER_TEXT = 8;

    private final Pattern pattern;

    private LinearPattern(Pattern pattern) {
        this.pattern = pattern;
    }

    public static LinearPattern compile(String expression, Meter meter) {
        if (expression.length() > MAX_LENGTH) {
            throw TemplateException.limit("has a regular expression of more than " + MAX_LENGTH + " characters");
        }
        meter.steps(expression.length());
        CompileCost cost = CompileCost.of(expression);
        if (cost.length() > MAX_EXPANDED_LENGTH) {
            throw repeatsTooMuch();
        }
        if (cost.isEndless()) {
            throw TemplateException.wrongValue("case-insensitive matching of U+1C80 to U+1C88 is not supported");
        }
        Pattern pattern = parsed(expression);
        if (pattern.programSize() > MAX_PROGRAM_SIZE) {
            throw repeatsTooMuch();
        }
        meter.elements(pattern.programSize());
        return new LinearPattern(pattern);
    }

    /** The program size, which determines the memory use. */
    public int size() {
        return pattern.programSize();
    }

    private static TemplateException repeatsTooMuch() {
        return TemplateException.limit("a regular expression has too many repetitions");
    }

    /** RE2/J fails with unrelated exceptions on some deeply nested or malformed expressions. */
    private static Pattern parsed(String expression) {
        try {
            return Pattern.compile(expression);
        } catch (PatternSyntaxException e) {
            throw TemplateException.wrongValue("invalid regular expression: " + e.getDescription());
        } catch (StackOverflowError | IndexOutOfBoundsException | IllegalStateException e) {
            throw TemplateException.wrongValue("a regular expression cannot be parsed");
        }
    }

    /** Charges for one search through the text. {@link #next} charges for further searches. */
    public Matcher matcher(String text, Meter meter) {
        meter.steps(1 + (long) text.length() * pattern.programSize() / MACHINE_STEPS_PER_STEP);
        return pattern.matcher(text);
    }

    /** Finds the next match. Charges for a fraction of the remaining text, because most searches end early. */
    public boolean next(Matcher matcher, int from, String text, Meter meter) {
        long rest = text.length() - (long) from;
        meter.steps(1 + rest * pattern.programSize() / MACHINE_STEPS_PER_STEP / SEARCHES_PER_TEXT);
        return matcher.find();
    }

    /** Replaces every match. {@code $1} in the replacement refers to the first group. */
    public String replaceAll(String text, String replacement, Meter meter) {
        Matcher matcher = matcher(text, meter);
        BoundedText replaced = new BoundedText(meter);
        long groups = replacement.chars().filter(character -> character == '$').count();
        int from = 0;
        while (next(matcher, from, text, meter)) {
            meter.text(replacement.length() + groups * (matcher.end() - matcher.start()));
            StringBuilder expanded = new StringBuilder();
            append(matcher, expanded, replacement);
            replaced.append(expanded.toString());
            from = matcher.end();
        }
        return replaced.append(text.substring(from)).toString();
    }

    /** Throws a {@link TemplateException} if the replacement refers to a group that the pattern lacks. */
    public void checkReplacement(String replacement) {
        Matcher nothing = parsed("(?:" + pattern.pattern() + ")|").matcher("");
        if (nothing.find()) {
            append(nothing, new StringBuilder(), replacement);
        }
    }

    /** Appends the text since the previous match, then the replacement. */
    private static void append(Matcher matcher, StringBuilder expanded, String replacement) {
        try {
            matcher.appendReplacement(expanded, replacement);
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw TemplateException.wrongValue("the replacement names a group that does not exist");
        }
    }
}
