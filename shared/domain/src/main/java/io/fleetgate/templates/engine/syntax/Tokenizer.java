package io.fleetgate.templates.engine.syntax;

import io.fleetgate.templates.engine.error.SourcePosition;
import io.pebbletemplates.pebble.error.PebbleException;
import io.pebbletemplates.pebble.extension.core.CoreExtension;
import io.pebbletemplates.pebble.lexer.LexerImpl;
import io.pebbletemplates.pebble.lexer.Syntax;
import io.pebbletemplates.pebble.lexer.Token;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Tokenizes a template with Pebble's lexer. */
final class Tokenizer {
    private static final Syntax SYNTAX =
            new Syntax.Builder().setEnableNewLineTrimming(false).build();
    private static final CoreExtension PEBBLE = new CoreExtension();
    private static final String ESCAPE = "\\";
    private static final String END = "\n";

    private Tokenizer() {}

    /**
     * Pebble's lexer reports most errors itself but crashes on some, such as an extra closing brace or a string with
     * thousands of escapes, on which its regular expressions recurse. It also loops forever on a trailing backslash in
     * an interpolated string, so a newline is appended in that case. No state is kept between templates.
     */
    static List<Lexeme> lex(String source) throws SyntaxException {
        LexerImpl lexer = new LexerImpl(SYNTAX, PEBBLE.getUnaryOperators(), PEBBLE.getBinaryOperators());
        try {
            boolean isOpen = source.endsWith(ESCAPE);
            List<Token> tokens = lexer.tokenize(new StringReader(isOpen ? source + END : source), "")
                    .getTokens();
            List<Lexeme> lexemes = lexemes(tokens, new Columns(source));
            return isOpen ? withoutEnd(lexemes) : lexemes;
        } catch (PebbleException e) {
            Integer line = e.getLineNumber();
            throw SyntaxException.syntax(
                    e.getPebbleMessage(), line == null ? SourcePosition.START : SourcePosition.line(Math.max(1, line)));
        } catch (StackOverflowError | RuntimeException e) {
            throw SyntaxException.syntax("cannot be parsed as a template", SourcePosition.START);
        }
    }

    private static List<Lexeme> lexemes(List<Token> tokens, Columns columns) {
        List<Lexeme> lexemes = new ArrayList<>(tokens.size());
        for (Token token : tokens) {
            lexemes.add(
                    new Lexeme(token.getType(), Objects.requireNonNullElse(token.getValue(), ""), columns.of(token)));
        }
        return lexemes;
    }

    /** Removes the appended newline from the last text token, which precedes the end-of-file token. */
    private static List<Lexeme> withoutEnd(List<Lexeme> lexemes) {
        int last = lexemes.size() - 2;
        if (last >= 0 && lexemes.get(last).is(Token.Type.TEXT)) {
            Lexeme text = lexemes.get(last);
            int length = text.text().length() - END.length();
            lexemes.set(last, new Lexeme(text.type(), text.text().substring(0, length), text.position()));
        }
        return lexemes;
    }
}
