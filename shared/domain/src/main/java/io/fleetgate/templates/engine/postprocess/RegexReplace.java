package io.fleetgate.templates.engine.postprocess;

import io.fleetgate.templates.engine.budget.Meter;
import io.fleetgate.templates.engine.budget.RenderLimits;
import io.fleetgate.templates.engine.error.TemplateException;
import io.fleetgate.templates.engine.regex.LinearPattern;

/** Replaces matches line by line. Preserves all line endings, both LF and CRLF. */
final class RegexReplace {
    private final LinearPattern pattern;
    private final String replacement;

    private RegexReplace(LinearPattern pattern, String replacement) {
        this.pattern = pattern;
        this.replacement = replacement;
    }

    static RegexReplace of(String pattern, String replacement) {
        Meter meter = new Meter(RenderLimits.DEFAULT, () -> false);
        LinearPattern compiled = LinearPattern.compile(pattern, meter);
        compiled.checkReplacement(replacement);
        return new RegexReplace(compiled, replacement);
    }

    String apply(String text, Meter meter) {
        StringBuilder replaced = new StringBuilder();
        int start = 0;
        for (int number = 1; start < text.length(); number++) {
            int newline = text.indexOf('\n', start);
            int next = newline < 0 ? text.length() : newline + 1;
            int end = newline < 0 ? next : newline > start && text.charAt(newline - 1) == '\r' ? newline - 1 : newline;
            String line = replaced(number, text.substring(start, end), replaced.length() + next - end, meter);
            replaced.append(line).append(text, end, next);
            start = next;
        }
        return replaced.toString();
    }

    private String replaced(int number, String line, int length, Meter meter) {
        try {
            meter.step();
            String replaced = pattern.replaceAll(line, replacement, meter);
            meter.output(length, replaced.length());
            return replaced;
        } catch (TemplateException e) {
            throw new TemplateException(e.fault(), "line " + number + " of the rendered output: " + e.text());
        }
    }
}
