package io.fleetgate.templates.engine.syntax;

import io.fleetgate.templates.engine.tree.Expression;
import io.fleetgate.templates.engine.tree.LoopVariables;
import io.fleetgate.templates.engine.tree.Statement;
import io.pebbletemplates.pebble.lexer.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Parses text and tags. Only the tags listed in {@link #tag} exist. */
final class StatementParser {
    private final Cursor cursor;
    private final ExpressionParser expressions;
    private final ReferenceParser references;

    StatementParser(Cursor cursor, References found) {
        this.cursor = cursor;
        this.expressions = new ExpressionParser(cursor, found);
        this.references = new ReferenceParser(cursor, expressions, this, found);
    }

    /**
     * Parses up to one of the end tags and leaves the cursor on its name. Parses to the end if {@code ends} is empty.
     */
    List<Statement> statements(Set<String> ends) throws SyntaxException {
        cursor.enter();
        List<Statement> statements = new ArrayList<>();
        while (true) {
            if (cursor.isAtEnd() && ends.isEmpty()) {
                cursor.leave();
                return List.copyOf(statements);
            }
            Lexeme lexeme = cursor.take();
            switch (lexeme.type()) {
                case TEXT -> statements.add(new Statement.Text(lexeme.text()));
                case PRINT_START -> statements.add(print());
                case EXECUTE_START -> {
                    if (ends.contains(cursor.current().text())) {
                        cursor.leave();
                        return List.copyOf(statements);
                    }
                    tag(statements);
                }
                default -> throw SyntaxException.syntax("ends before " + String.join(" or ", ends), lexeme.position());
            }
        }
    }

    private Statement print() throws SyntaxException {
        Statement print = new Statement.Print(expressions.expression());
        cursor.expect(Token.Type.PRINT_END, "\"}}\"");
        return print;
    }

    private void tag(List<Statement> statements) throws SyntaxException {
        Lexeme tag = cursor.expect(Token.Type.NAME, "the name of a tag");
        switch (tag.text()) {
            case "if" -> statements.add(condition());
            case "for" -> statements.add(loop());
            case "set" -> statements.add(assignment());
            case "include" -> statements.add(references.include(tag.position()));
            case "macro" -> references.macro(tag.position());
            case "import" -> references.importAll(tag.position());
            case "from" -> references.importSome(tag.position());
            default ->
                throw SyntaxException.refused(
                        "unexpected tag \"" + tag.text()
                                + "\"; the supported tags are if, for, set, include, macro, import, from and verbatim",
                        tag.position());
        }
    }

    private Statement condition() throws SyntaxException {
        List<Statement.Branch> branches = new ArrayList<>();
        List<Statement> otherwise = List.of();
        String end;
        do {
            Expression condition = expressions.expression();
            cursor.endOfTag();
            branches.add(new Statement.Branch(condition, statements(Set.of("elseif", "else", "endif"))));
            end = cursor.take().text();
        } while (end.equals("elseif"));
        if (end.equals("else")) {
            cursor.endOfTag();
            otherwise = statements(Set.of("endif"));
            cursor.take();
        }
        cursor.endOfTag();
        return new Statement.If(List.copyOf(branches), otherwise);
    }

    private Statement loop() throws SyntaxException {
        String variable = expressions.variable();
        if (!cursor.takeIf(Token.Type.NAME, "in")) {
            throw cursor.unexpected("\"in\"");
        }
        Expression over = expressions.expression();
        cursor.endOfTag();
        List<Statement> body = statements(Set.of("else", "endfor"));
        List<Statement> otherwise = List.of();
        if (cursor.take().text().equals("else")) {
            cursor.endOfTag();
            otherwise = statements(Set.of("endfor"));
            cursor.take();
        }
        cursor.endOfTag();
        return new Statement.For(new LoopVariables.WithPosition(variable), over, body, otherwise);
    }

    private Statement assignment() throws SyntaxException {
        String variable = expressions.variable();
        cursor.expectPunctuation("=");
        Expression value = expressions.expression();
        cursor.endOfTag();
        return new Statement.Assign(variable, value, Statement.Assign.Mode.SET);
    }
}
