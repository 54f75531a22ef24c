package io.fleetgate.core.jsonpath;

import io.fleetgate.core.text.PrintableText;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parses a path such as {@code spec.rules[0].host} or {@code metadata.labels['a.b/c']}, whole or step by step. */
public final class PathParser {
    private static final int MAX_LENGTH = 1024;
    private static final int MAX_STEPS = 32;
    private static final int MAX_DIGITS = 9;

    /** The syntax of a path. All have dotted names, quoted names in brackets and list indexes. */
    public enum Syntax {
        /** Kubernetes JSONPath: also braces, a leading {@code $}, backslash escapes, {@code *} and negative indexes. */
        JSONPATH,
        /** A path argument of a template function: also a leading {@code $}. It has no escapes. */
        TEMPLATE,
        /** The path of a problem. It has no escapes, and a name in single quotes may contain quotes and brackets. */
        FIELD
    }

    private final String text;
    private final Syntax syntax;
    private int at;
    private String error = "";

    public PathParser(String path, Syntax syntax) {
        this.syntax = syntax;
        this.text = switch (syntax) {
            case JSONPATH -> withoutBraces(path.strip());
            case TEMPLATE -> path.strip();
            case FIELD -> path;
        };
        this.at = syntax != Syntax.FIELD && text.startsWith("$") ? 1 : 0;
    }

    /** Parses a whole Kubernetes JSONPath. */
    public static ParsedPath parse(String text) {
        if (text.length() > MAX_LENGTH) {
            return new ParsedPath.Invalid("is longer than " + MAX_LENGTH + " characters");
        }
        PathParser parser = new PathParser(text, Syntax.JSONPATH);
        List<PathStep> steps = new ArrayList<>();
        while (parser.remaining() > 0) {
            PathStep step = parser.next();
            if (step == null) {
                return new ParsedPath.Invalid(parser.error);
            }
            steps.add(step);
        }
        if (steps.size() > MAX_STEPS) {
            return new ParsedPath.Invalid("has more than " + MAX_STEPS + " steps");
        }
        return steps.isEmpty() ? new ParsedPath.Invalid("names no field") : new ObjectPath(steps);
    }

    /** Returns the number of characters left to parse. */
    public int remaining() {
        return text.length() - at;
    }

    /** Parses the next step. Returns null on a syntax error, after which the caller must stop. */
    public @Nullable PathStep next() {
        if (peek() == '.') {
            at++;
            if (peek() == '.') {
                return fail("descends recursively with \"..\", which is not supported");
            }
            return peek() == '[' && syntax != Syntax.TEMPLATE ? readBracket() : readName();
        }
        if (peek() == '[') {
            return readBracket();
        }
        return syntax == Syntax.JSONPATH && at > 0
                ? fail("has no dot or bracket before " + PrintableText.quoted(text.substring(at)))
                : readName();
    }

    private @Nullable PathStep readName() {
        int start = at;
        StringBuilder name = new StringBuilder();
        while (!isStepEnd(at)) {
            name.append(readCharacter());
        }
        if (name.isEmpty()) {
            return fail("has an empty name");
        }
        boolean isWildcard = syntax == Syntax.JSONPATH && at == start + 1 && text.charAt(start) == '*';
        return isWildcard ? new PathStep.Each() : new PathStep.Name(name.toString());
    }

    private @Nullable PathStep readBracket() {
        at++;
        if (peek() == '\'' || (peek() == '"' && syntax != Syntax.FIELD)) {
            return readQuoted(text.charAt(at++));
        }
        int end = text.indexOf(']', at);
        if (end < 0) {
            return fail("has a bracket that is not closed");
        }
        String inside = syntax == Syntax.JSONPATH ? text.substring(at, end).strip() : text.substring(at, end);
        at = end + 1;
        return syntax == Syntax.JSONPATH && inside.equals("*") ? new PathStep.Each() : index(inside);
    }

    private @Nullable PathStep readQuoted(char quote) {
        String close = quote + "]";
        StringBuilder name = new StringBuilder();
        while (remaining() > 0 && !(peek() == quote && endsName(close))) {
            name.append(readCharacter());
        }
        if (!text.startsWith(close, at)) {
            return fail("has a quoted name that is not closed");
        }
        at += 2;
        return new PathStep.Name(name.toString());
    }

    private boolean endsName(String close) {
        return syntax == Syntax.JSONPATH
                || (text.startsWith(close, at) && (syntax == Syntax.TEMPLATE || isStepEnd(at + 2)));
    }

    private @Nullable PathStep index(String inside) {
        String digits = syntax == Syntax.JSONPATH && inside.startsWith("-") ? inside.substring(1) : inside;
        try {
            if (syntax == Syntax.TEMPLATE) {
                return new PathStep.Index(Integer.parseUnsignedInt(inside));
            }
            if (digits.length() <= MAX_DIGITS && digits.chars().allMatch(c -> c >= '0' && c <= '9')) {
                return new PathStep.Index(Integer.parseInt(inside));
            }
        } catch (NumberFormatException e) {
            // Reported below, like any other text that is not an index.
        }
        return fail(
                "has " + PrintableText.quoted("[" + inside + "]") + ", which is not an index, a quoted name or [*]");
    }

    private char readCharacter() {
        if (syntax == Syntax.JSONPATH && peek() == '\\' && remaining() > 1) {
            at++;
        }
        return text.charAt(at++);
    }

    private boolean isStepEnd(int position) {
        return position == text.length() || text.charAt(position) == '.' || text.charAt(position) == '[';
    }

    /** Returns the next character, or NUL at the end. */
    private char peek() {
        return at < text.length() ? text.charAt(at) : '\0';
    }

    private @Nullable PathStep fail(String why) {
        error = why;
        return null;
    }

    private static String withoutBraces(String text) {
        return text.length() >= 2 && text.startsWith("{") && text.endsWith("}")
                ? text.substring(1, text.length() - 1).strip()
                : text;
    }
}
