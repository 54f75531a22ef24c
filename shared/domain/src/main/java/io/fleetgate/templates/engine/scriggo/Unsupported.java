package io.fleetgate.templates.engine.scriggo;

import io.fleetgate.templates.engine.error.SourcePosition;
import io.fleetgate.templates.engine.scriggo.token.Token;
import io.fleetgate.templates.engine.syntax.SyntaxException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The unsupported Scriggo constructs, each with its alternative. */
enum Unsupported {
    CODE_BLOCK("{%% ... %%}", "write one tag for each statement"),
    CLOSURE("function literals", "write a macro or a loop"),
    RETURN("return", "put the rest of the macro in an if"),
    GOROUTINE("go and defer", "remove the keyword"),
    CHANNEL("channels", "collect the values in a slice"),
    SWITCH("switch", "write if and else if"),
    GOTO("goto and labels", "write break or continue, with a variable for an outer loop"),
    TYPE("types other than scalars, slices and maps with string keys", "write map[string]any or []any"),
    EXTENDS("extends", "write render"),
    USING("using", "write a macro"),
    RAW("raw blocks", "print a string in backquotes"),
    DEFAULT("the default operator", "write fallback(x, y)"),
    COMPUTED_NAME("render with a computed name", "write the name in quotes, or write render_glob"),
    SHARED_CHANGE(
            "changes to a map or slice that was created elsewhere",
            "change a copy, such as merge(m) or append([]any{}, xs...), and use that"),
    CAPTURE("macros that use a variable of their template", "pass the variable as an argument");

    private final String construct;
    private final String instead;
    private final String message;

    Unsupported(String construct, String instead) {
        this.construct = construct;
        this.instead = instead;
        this.message = "unsupported Scriggo construct: " + construct + "; " + instead;
    }

    /** Finds the uses that can be detected from tokens. This also finds those inside code that the parser cannot read. */
    static List<SyntaxException> usesIn(List<Token> tokens) {
        List<SyntaxException> uses = new ArrayList<>();
        for (int index = 0; index < tokens.size(); index++) {
            Token token = tokens.get(index);
            Unsupported construct = token.type() == Token.Type.NAME || token.type() == Token.Type.SYMBOL
                    ? startedBy(token.text(), index > 0 && tokens.get(index - 1).is("{%"))
                    : null;
            if (construct != null) {
                uses.add(construct.at(token.position()));
            }
        }
        return uses;
    }

    private static @Nullable Unsupported startedBy(String word, boolean startsStatement) {
        return switch (word) {
            case "{%%" -> CODE_BLOCK;
            case "func", "=>" -> CLOSURE;
            case "return" -> RETURN;
            case "go", "defer" -> GOROUTINE;
            case "chan", "<-", "select" -> CHANNEL;
            case "switch" -> SWITCH;
            case "goto" -> GOTO;
            case "struct" -> TYPE;
            case "extends" -> EXTENDS;
            case "using" -> USING;
            case "type" -> startsStatement ? TYPE : null;
            case "raw" -> startsStatement ? RAW : null;
            default -> null;
        };
    }

    SyntaxException at(SourcePosition position) {
        return SyntaxException.refused(message, position);
    }

    String construct() {
        return construct;
    }

    String instead() {
        return instead;
    }
}
