package io.fleetgate.templates.engine.syntax;

import io.fleetgate.templates.engine.function.Functions;
import io.fleetgate.templates.engine.tree.Expression;
import io.fleetgate.templates.engine.tree.InfixOperator;
import io.fleetgate.templates.engine.tree.PrefixOperator;
import io.fleetgate.templates.engine.tree.TestOperator;
import io.pebbletemplates.pebble.lexer.Token;
import java.util.Map;
import java.util.Set;

/** Parses expressions by precedence climbing. */
final class ExpressionParser {
    private static final int CHECK_PRECEDENCE = 20;
    private static final int FILTER_PRECEDENCE = 100;
    private static final int PREFIX_PRECEDENCE = 500;
    private static final Set<String> NO_VARIABLES = Set.of("true", "false", "null", "none");
    private static final Map<String, PrefixOperator> PREFIXES =
            Map.of("not", PrefixOperator.NOT, "+", PrefixOperator.PLUS, "-", PrefixOperator.MINUS);

    private final Cursor cursor;
    private final OperandParser operands;

    ExpressionParser(Cursor cursor, References found) {
        this.cursor = cursor;
        this.operands = new OperandParser(cursor, this, found);
    }

    Expression expression() throws SyntaxException {
        cursor.enter();
        Expression condition = operation(0);
        Expression whole = condition;
        if (cursor.takePunctuation("?")) {
            Expression yes = expression();
            cursor.expectPunctuation(":");
            whole = new Expression.Choice(condition, yes, expression(), condition.position());
        }
        cursor.leave();
        return whole;
    }

    /** Parses an assignable name. */
    String variable() throws SyntaxException {
        Lexeme lexeme = cursor.expect(Token.Type.NAME, "a name");
        if (NO_VARIABLES.contains(lexeme.text())) {
            throw SyntaxException.syntax("cannot assign to " + lexeme.text(), lexeme.position());
        }
        return lexeme.text();
    }

    private Expression operation(int minPrecedence) throws SyntaxException {
        cursor.enter();
        Expression left = prefixed();
        while (cursor.current().is(Token.Type.OPERATOR)) {
            Lexeme lexeme = cursor.current();
            int precedence = precedence(lexeme);
            if (precedence < minPrecedence) {
                break;
            }
            cursor.take();
            left = switch (lexeme.text()) {
                case "|" -> filter(left);
                case "is" -> check(left, false);
                case "is not" -> check(left, true);
                default -> new Expression.Infix(infix(lexeme), left, operation(precedence + 1), lexeme.position());
            };
        }
        cursor.leave();
        return left;
    }

    private Expression prefixed() throws SyntaxException {
        Lexeme lexeme = cursor.current();
        PrefixOperator prefix = PREFIXES.get(lexeme.text());
        if (prefix == null || !lexeme.is(Token.Type.OPERATOR)) {
            return operands.operand();
        }
        cursor.take();
        return new Expression.Prefix(prefix, operation(PREFIX_PRECEDENCE), lexeme.position());
    }

    private static int precedence(Lexeme lexeme) throws SyntaxException {
        return switch (lexeme.text()) {
            case "|" -> FILTER_PRECEDENCE;
            case "is", "is not" -> CHECK_PRECEDENCE;
            default -> infix(lexeme).precedence();
        };
    }

    private static InfixOperator infix(Lexeme lexeme) throws SyntaxException {
        String symbol = lexeme.text().equals("equals") ? "==" : lexeme.text();
        for (InfixOperator operator : InfixOperator.values()) {
            if (operator.symbol().equals(symbol)) {
                return operator;
            }
        }
        throw SyntaxException.refused("unexpected operator \"" + lexeme.text() + "\"", lexeme.position());
    }

    private Expression filter(Expression value) throws SyntaxException {
        Lexeme name = cursor.expect(Token.Type.NAME, "the name of a filter");
        if (!Functions.has(name.text())) {
            throw SyntaxException.refused(Functions.refusal(name.text()), name.position());
        }
        return operands.filter(name, value);
    }

    private Expression check(Expression operand, boolean negated) throws SyntaxException {
        Lexeme name = cursor.expect(Token.Type.NAME, "the name of a test");
        TestOperator test = TestOperator.named(name.text())
                .orElseThrow(() -> SyntaxException.refused("unknown test \"" + name.text() + "\"", name.position()));
        return new Expression.Check(operand, test, negated, name.position());
    }
}
