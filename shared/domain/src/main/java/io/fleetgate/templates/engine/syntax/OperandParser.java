package io.fleetgate.templates.engine.syntax;

import io.fleetgate.templates.engine.error.SourcePosition;
import io.fleetgate.templates.engine.function.Functions;
import io.fleetgate.templates.engine.tree.Argument;
import io.fleetgate.templates.engine.tree.Entry;
import io.fleetgate.templates.engine.tree.Expression;
import io.fleetgate.templates.engine.value.Value;
import io.pebbletemplates.pebble.lexer.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Parses operands: literals, names, calls, lists and maps, including member access. */
final class OperandParser {
    /** Variables that are called like functions. Each has one method with the same name. */
    private static final Set<String> CALLED_VARIABLES = Set.of("statusPatch");

    private final Cursor cursor;
    private final ExpressionParser expressions;
    private final References found;
    private final LiteralParser literals;

    OperandParser(Cursor cursor, ExpressionParser expressions, References found) {
        this.cursor = cursor;
        this.expressions = expressions;
        this.found = found;
        this.literals = new LiteralParser(cursor, expressions);
    }

    Expression operand() throws SyntaxException {
        Expression operand = plain();
        while (cursor.current().isPunctuation(".") || cursor.current().isPunctuation("[")) {
            operand = cursor.takePunctuation(".") ? member(operand) : element(operand);
        }
        return operand;
    }

    Expression filter(Lexeme name, Expression value) throws SyntaxException {
        List<Expression> arguments = new ArrayList<>();
        arguments.add(value);
        if (cursor.takePunctuation("(")) {
            arguments.addAll(values(arguments(), name));
        }
        return function(name, arguments);
    }

    private Expression plain() throws SyntaxException {
        Lexeme lexeme = cursor.current();
        return switch (lexeme.type()) {
            case NAME -> named(cursor.take());
            case LONG, NUMBER -> literals.number();
            case STRING, STRING_INTERPOLATION_START -> literals.string();
            case PUNCTUATION ->
                switch (lexeme.text()) {
                    case "(" -> parenthesised();
                    case "[" -> items();
                    case "{" -> new Expression.Entries(entries(), lexeme.position());
                    default -> throw cursor.unexpected("an expression");
                };
            case EOF, TEXT, EXECUTE_START, EXECUTE_END, PRINT_START, PRINT_END, OPERATOR, STRING_INTERPOLATION_END ->
                throw cursor.unexpected("an expression");
        };
    }

    private Expression parenthesised() throws SyntaxException {
        cursor.expectPunctuation("(");
        Expression inner = expressions.expression();
        cursor.expectPunctuation(")");
        return inner;
    }

    private Expression named(Lexeme name) throws SyntaxException {
        SourcePosition position = name.position();
        return switch (name.text()) {
            case "true", "TRUE" -> new Expression.Literal(Value.TRUE, position);
            case "false", "FALSE" -> new Expression.Literal(Value.FALSE, position);
            case "null", "NULL", "none", "NONE" -> new Expression.Literal(Value.NOTHING, position);
            default -> cursor.takePunctuation("(") ? call(name) : new Expression.Variable(name.text(), position);
        };
    }

    private Expression call(Lexeme name) throws SyntaxException {
        List<Argument> arguments = arguments();
        if (Functions.has(name.text())) {
            return function(name, values(arguments, name));
        }
        if (CALLED_VARIABLES.contains(name.text())) {
            Expression variable = new Expression.Variable(name.text(), name.position());
            return new Expression.MethodCall(variable, name.text(), values(arguments, name), name.position());
        }
        Expression.MacroCall call = new Expression.MacroCall(name.text(), arguments, name.position());
        found.add(call);
        return call;
    }

    private static Expression function(Lexeme name, List<Expression> arguments) throws SyntaxException {
        Optional<String> error = Functions.arityError(name.text(), arguments.size());
        if (error.isPresent()) {
            throw SyntaxException.refused(error.get(), name.position());
        }
        return new Expression.FunctionCall(name.text(), List.copyOf(arguments), name.position());
    }

    private Expression member(Expression target) throws SyntaxException {
        Lexeme name = cursor.expect(Token.Type.NAME, "a name");
        if (cursor.takePunctuation("(")) {
            return new Expression.MethodCall(target, name.text(), values(arguments(), name), name.position());
        }
        return new Expression.Member(
                target, new Expression.Literal(Value.of(name.text()), name.position()), name.position());
    }

    private Expression element(Expression target) throws SyntaxException {
        SourcePosition position = cursor.take().position();
        Expression name = expressions.expression();
        cursor.expectPunctuation("]");
        return new Expression.Member(target, name, position);
    }

    private Expression items() throws SyntaxException {
        SourcePosition position = cursor.take().position();
        return new Expression.Items(cursor.list("]", expressions::expression), position);
    }

    List<Entry> entries() throws SyntaxException {
        cursor.expectPunctuation("{");
        return cursor.list("}", () -> {
            Expression key = expressions.expression();
            cursor.expectPunctuation(":");
            return new Entry(key, expressions.expression());
        });
    }

    /** Parses an argument list whose opening parenthesis is already consumed. */
    private List<Argument> arguments() throws SyntaxException {
        return cursor.list(")", () -> {
            String name = "";
            if (cursor.current().is(Token.Type.NAME) && cursor.following().isPunctuation("=")) {
                name = cursor.take().text();
                cursor.take();
            }
            return new Argument(name, expressions.expression());
        });
    }

    private static List<Expression> values(List<Argument> arguments, Lexeme function) throws SyntaxException {
        List<Expression> values = new ArrayList<>(arguments.size());
        for (Argument argument : arguments) {
            if (!argument.name().isEmpty()) {
                throw SyntaxException.refused(
                        function.text() + " does not take the named argument \"" + argument.name() + "\"",
                        function.position());
            }
            values.add(argument.value());
        }
        return List.copyOf(values);
    }
}
