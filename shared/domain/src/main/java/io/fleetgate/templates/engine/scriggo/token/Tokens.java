package io.fleetgate.templates.engine.scriggo.token;

import io.fleetgate.templates.engine.error.SourcePosition;
import io.fleetgate.templates.engine.syntax.SourceLimits;
import io.fleetgate.templates.engine.syntax.SyntaxException;
import java.util.ArrayList;
import java.util.List;

/** The parsers' position in the tokens, and their nesting depth. */
public final class Tokens {
    private final List<Token> tokens;
    private int index;
    private int depth;

    /** Parses one item of a list. */
    public interface ItemParser<T> {
        T parse() throws SyntaxException;
    }

    public Tokens(List<Token> tokens) {
        this.tokens = tokens;
    }

    public Token current() {
        return ahead(0);
    }

    public Token ahead(int count) {
        return tokens.get(Math.min(index + count, tokens.size() - 1));
    }

    public boolean isAt(String text) {
        return current().is(text);
    }

    public SourcePosition position() {
        return current().position();
    }

    public Token take() {
        return tokens.get(Math.min(index++, tokens.size() - 1));
    }

    public boolean takeIf(String text) {
        boolean there = isAt(text);
        index += there ? 1 : 0;
        return there;
    }

    public void expect(String text) throws SyntaxException {
        if (!takeIf(text)) {
            throw unexpected("\"" + text + "\"");
        }
    }

    public Token expect(Token.Type type, String what) throws SyntaxException {
        if (current().type() != type) {
            throw unexpected(what);
        }
        return take();
    }

    /** Whether the rest of the current tag has this symbol or keyword. */
    public boolean tagHas(String text) {
        int count = 0;
        while (!ahead(count).is(text) && !ahead(count).is("%}") && ahead(count).type() != Token.Type.END) {
            count++;
        }
        return ahead(count).is(text);
    }

    /** Parses one or more items with commas between them. */
    public <T> List<T> separated(ItemParser<T> item) throws SyntaxException {
        List<T> items = new ArrayList<>();
        do {
            items.add(item.parse());
        } while (takeIf(","));
        return List.copyOf(items);
    }

    /** Parses items through the closing bracket, which a comma may precede. The opening one is already consumed. */
    public <T> List<T> list(String close, ItemParser<T> item) throws SyntaxException {
        List<T> items = new ArrayList<>();
        while (!takeIf(close)) {
            items.add(item.parse());
            if (!takeIf(",") && !isAt(close)) {
                throw unexpected("\",\" or \"" + close + "\"");
            }
        }
        return List.copyOf(items);
    }

    public SyntaxException unexpected(String wanted) {
        return SyntaxException.syntax(
                current().type() == Token.Type.ERROR
                        ? current().text()
                        : "expected " + wanted + ", but found " + current().shown(),
                position());
    }

    public void enter() throws SyntaxException {
        SourceLimits.checkDepth(++depth, position());
    }

    public void leave() {
        depth--;
    }
}
