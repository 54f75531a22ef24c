package io.fleetgate.templates.engine.syntax;

import io.fleetgate.templates.engine.error.SourcePosition;
import io.fleetgate.templates.engine.tree.Entry;
import io.fleetgate.templates.engine.tree.Expression;
import io.fleetgate.templates.engine.tree.Import;
import io.fleetgate.templates.engine.tree.Macro;
import io.fleetgate.templates.engine.tree.Statement;
import io.fleetgate.templates.engine.value.Value;
import io.pebbletemplates.pebble.lexer.Token;
import java.util.List;
import java.util.Set;

/** Parses the tags that link templates: macro, include, import and from. */
final class ReferenceParser {
    private final Cursor cursor;
    private final ExpressionParser expressions;
    private final StatementParser statements;
    private final References found;

    ReferenceParser(Cursor cursor, ExpressionParser expressions, StatementParser statements, References found) {
        this.cursor = cursor;
        this.expressions = expressions;
        this.statements = statements;
        this.found = found;
    }

    Statement include(SourcePosition position) throws SyntaxException {
        String template = literalName();
        List<Entry> with = cursor.takeIf(Token.Type.NAME, "with") ? entries() : List.of();
        cursor.endOfTag();
        Statement.Include include = new Statement.Include(template, with, position);
        found.add(include);
        return include;
    }

    private List<Entry> entries() throws SyntaxException {
        if (!(expressions.expression() instanceof Expression.Entries(List<Entry> entries, SourcePosition _))) {
            throw cursor.unexpected("a map of variables before this");
        }
        return entries;
    }

    void macro(SourcePosition position) throws SyntaxException {
        String macro = expressions.variable();
        cursor.expectPunctuation("(");
        List<Macro.Parameter> parameters = cursor.list(")", () -> {
            String parameter = expressions.variable();
            Expression defaultValue = cursor.takePunctuation("=")
                    ? expressions.expression()
                    : new Expression.Literal(Value.NOTHING, cursor.position());
            return new Macro.Parameter(parameter, defaultValue);
        });
        cursor.endOfTag();
        List<Statement> body = statements.statements(Set.of("endmacro"));
        cursor.take();
        cursor.endOfTag();
        found.add(macro, parameters, body, position);
    }

    void importAll(SourcePosition position) throws SyntaxException {
        found.add(new Import(literalName(), "", "", position));
        cursor.endOfTag();
    }

    void importSome(SourcePosition position) throws SyntaxException {
        String template = literalName();
        if (!cursor.takeIf(Token.Type.NAME, "import")) {
            throw cursor.unexpected("\"import\"");
        }
        do {
            String macro = expressions.variable();
            String alias = cursor.takeIf(Token.Type.NAME, "as") ? expressions.variable() : macro;
            found.add(new Import(template, macro, alias, position));
        } while (cursor.takePunctuation(","));
        cursor.endOfTag();
    }

    /** Template names must be literals, so that all references are known at compile time. */
    private String literalName() throws SyntaxException {
        SourcePosition position = cursor.position();
        if (expressions.expression() instanceof Expression.Literal(Value.Text(String template), SourcePosition _)) {
            return template;
        }
        throw SyntaxException.refused("the template name must be a string literal", position);
    }
}
