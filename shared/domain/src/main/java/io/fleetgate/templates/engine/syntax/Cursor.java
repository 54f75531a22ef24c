package io.fleetgate.templates.engine.syntax;

import io.fleetgate.templates.engine.error.SourcePosition;
import io.pebbletemplates.pebble.lexer.Token;
import java.util.ArrayList;
import java.util.List;

/** The parsers' position in the token stream and their nesting depth. */
final class Cursor {
    private final List<Lexeme> lexemes;
    private int index;
    private int depth;

    Cursor(List<Lexeme> lexemes) {
        this.lexemes = lexemes;
    }

    Lexeme current() {
        return lexemes.get(index);
    }

    Lexeme following() {
        return lexemes.get(Math.min(index + 1, lexemes.size() - 1));
    }

    SourcePosition position() {
        return current().position();
    }

    boolean isAtEnd() {
        return current().is(Token.Type.EOF);
    }

    /** Returns the current token and advances, but never past the end. */
    Lexeme take() {
        Lexeme taken = current();
        if (!isAtEnd()) {
            index++;
        }
        return taken;
    }

    boolean takeIf(Token.Type type, String text) {
        boolean there = current().is(type, text);
        if (there) {
            take();
        }
        return there;
    }

    boolean takePunctuation(String text) {
        return takeIf(Token.Type.PUNCTUATION, text);
    }

    Lexeme expect(Token.Type type, String what) throws SyntaxException {
        if (!current().is(type)) {
            throw unexpected(what);
        }
        return take();
    }

    void expectPunctuation(String text) throws SyntaxException {
        if (!takePunctuation(text)) {
            throw unexpected("\"" + text + "\"");
        }
    }

    void endOfTag() throws SyntaxException {
        expect(Token.Type.EXECUTE_END, "\"%}\"");
    }

    /** Parses comma-separated items through the closing bracket. The opening one is already consumed. */
    <T> List<T> list(String close, ItemParser<T> item) throws SyntaxException {
        List<T> items = new ArrayList<>();
        while (!takePunctuation(close)) {
            if (!items.isEmpty()) {
                expectPunctuation(",");
            }
            items.add(item.parse());
        }
        return List.copyOf(items);
    }

    interface ItemParser<T> {
        T parse() throws SyntaxException;
    }

    SyntaxException unexpected(String wanted) {
        String found = isAtEnd() ? "the end of the template" : current().shown();
        return SyntaxException.syntax("expected " + wanted + ", but found " + found, position());
    }

    void enter() throws SyntaxException {
        SourceLimits.checkDepth(++depth, position());
    }

    void leave() {
        depth--;
    }
}
