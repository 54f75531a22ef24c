package io.fleetgate.templates.engine.scriggo.token;

import io.fleetgate.templates.engine.error.SourcePosition;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the tags of a template in order, and splits their code into Go's tokens. Takes linear time. */
final class TagReader {
    private static final Pattern OPEN = Pattern.compile("\\{(?:%%|%|\\{|#)");
    private static final Pattern NAME = Pattern.compile("[\\p{L}_][\\p{L}\\p{Nd}_]*+");
    private static final Pattern NUMBER =
            Pattern.compile("0[xXoObB]\\w*+|(?:\\d[\\d_]*+(?:\\.[\\d_]*+)?|\\.\\d[\\d_]*+)(?:[eE][-+]?\\d++)?");
    private static final Pattern SYMBOL =
            Pattern.compile("\\.\\.\\.|&&|\\|\\||\\+\\+|--|<-|=>|(?:<<|>>|&\\^|[-+*/%&^<>=!:])=?|[|.,;()\\[\\]{}]");
    private static final Map<String, String> CLOSE = Map.of("{{", "}}", "{%", "%}", "{%%", "%%}", "{#", "#}");

    private final String source;
    private final Matcher matcher;
    private int at;
    private int counted;
    private int line = 1;
    private int lineStart;

    TagReader(String source) {
        this.source = source;
        this.matcher = OPEN.matcher(source);
    }

    /** The next tag, or null. An invalid tag ends with an error token and extends to the end of the source. */
    @Nullable
    Tag next() {
        if (!matcher.usePattern(OPEN).find(at)) {
            return null;
        }
        int start = matcher.start();
        String open = matcher.group();
        at = matcher.end();
        boolean isNegativeNumber = open.equals("{{") && Character.isDigit(charAt(at + 1));
        boolean trimsBefore = charAt(at) == '-' && !isNegativeNumber;
        at += trimsBefore ? 1 : 0;
        List<Token> tokens = new ArrayList<>();
        Token first = new Token(Token.Type.SYMBOL, open, position(start));
        String close = CLOSE.getOrDefault(open, "");
        if (!(open.equals("{#") ? skipComment() : readCode(first, close, tokens))) {
            if (tokens.isEmpty() || tokens.getLast().type() != Token.Type.ERROR) {
                tokens.add(new Token(Token.Type.ERROR, "opens " + open + " without " + close, first.position()));
            }
            at = source.length();
        }
        return new Tag(start, at, tokens, trimsBefore, source.startsWith("-" + close, at - close.length() - 1));
    }

    /** The position of an offset. The offsets of successive calls must not decrease. */
    SourcePosition position(int offset) {
        for (; counted < offset; counted++) {
            if (source.charAt(counted) == '\n') {
                line++;
                lineStart = counted + 1;
            }
        }
        return new SourcePosition(line, offset - lineStart + 1);
    }

    /** Comments nest. */
    private boolean skipComment() {
        int depth = 1;
        while (depth > 0 && at < source.length()) {
            int change = source.startsWith("{#", at) ? 1 : source.startsWith("#}", at) ? -1 : 0;
            depth += change;
            at += change == 0 ? 1 : 2;
        }
        return depth == 0;
    }

    private boolean readCode(Token first, String close, List<Token> tokens) {
        tokens.add(first);
        int braces = 0;
        while (skipBlanks(close)) {
            int dash = charAt(at) == '-' ? 1 : 0;
            if (source.startsWith(close, at + dash) && (braces <= 0 || !first.is("{{"))) {
                tokens.add(new Token(Token.Type.SYMBOL, close, position(at)));
                at += dash + close.length();
                return true;
            }
            Token token = token(tokens.getLast());
            tokens.add(token);
            if (token.type() == Token.Type.ERROR) {
                return false;
            }
            braces += token.is("{") ? 1 : token.is("}") ? -1 : 0;
        }
        return false;
    }

    /** Skips whitespace and Go's comments, and returns whether anything follows. */
    private boolean skipBlanks(String close) {
        while (at < source.length()) {
            if (source.startsWith("//", at)) {
                while (at < source.length() && charAt(at) != '\n' && !source.startsWith(close, at)) {
                    at++;
                }
            } else if (source.startsWith("/*", at)) {
                int end = source.indexOf("*/", at + 2);
                at = end < 0 ? source.length() : end + 2;
            } else if (Character.isWhitespace(charAt(at))) {
                at++;
            } else {
                return true;
            }
        }
        return false;
    }

    private Token token(Token previous) {
        SourcePosition position = position(at);
        char first = charAt(at);
        if (first == '"' || first == '`' || first == '\'') {
            return quoted(first, position);
        }
        if (takes(NAME)) {
            return new Token(previous.is(".") ? Token.Type.FIELD : Token.Type.NAME, matcher.group(), position);
        }
        if (takes(NUMBER)) {
            return new Token(Token.Type.NUMBER, matcher.group(), position);
        }
        if (takes(SYMBOL)) {
            return new Token(Token.Type.SYMBOL, matcher.group(), position);
        }
        String shown = first > ' ' && first < 0x7f
                ? "\"" + first + "\""
                : "U+" + HexFormat.of().toHexDigits(first);
        return new Token(Token.Type.ERROR, "has the character " + shown + ", which is not valid in Scriggo", position);
    }

    private boolean takes(Pattern pattern) {
        boolean matches =
                matcher.usePattern(pattern).region(at, source.length()).lookingAt();
        at = matches ? matcher.end() : at;
        return matches;
    }

    private Token quoted(char quote, SourcePosition position) {
        int start = at++;
        boolean isRaw = quote == '`';
        while (at < source.length() && charAt(at) != quote && (isRaw || charAt(at) != '\n')) {
            at += !isRaw && charAt(at) == '\\' ? 2 : 1;
        }
        if (charAt(at) != quote) {
            return new Token(Token.Type.ERROR, "has a string without its closing " + quote, position);
        }
        at++;
        return new Token(quote == '\'' ? Token.Type.RUNE : Token.Type.STRING, source.substring(start, at), position);
    }

    private char charAt(int offset) {
        return offset < source.length() ? source.charAt(offset) : '\0';
    }
}
