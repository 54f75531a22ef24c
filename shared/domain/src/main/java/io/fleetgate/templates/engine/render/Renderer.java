package io.fleetgate.templates.engine.render;

import io.fleetgate.templates.engine.budget.Meter;
import io.fleetgate.templates.engine.error.SourceLocation;
import io.fleetgate.templates.engine.error.TemplateException;
import io.fleetgate.templates.engine.function.FirstSeen;
import io.fleetgate.templates.engine.memory.LoopMemory;
import io.fleetgate.templates.engine.operation.Texts;
import io.fleetgate.templates.engine.operation.Truthiness;
import io.fleetgate.templates.engine.structure.DocumentText;
import io.fleetgate.templates.engine.structure.Output;
import io.fleetgate.templates.engine.structure.Piece;
import io.fleetgate.templates.engine.structure.Pieces;
import io.fleetgate.templates.engine.structure.PlainText;
import io.fleetgate.templates.engine.structure.StructureCheck;
import io.fleetgate.templates.engine.tree.Argument;
import io.fleetgate.templates.engine.tree.Expression;
import io.fleetgate.templates.engine.tree.Macro;
import io.fleetgate.templates.engine.tree.Statement;
import io.fleetgate.templates.engine.tree.Template;
import io.fleetgate.templates.engine.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Runs the statements of one rendering. */
public final class Renderer {
    private final Library library;
    private final Meter meter;
    private final Scope context;
    private final Trace trace = new Trace();
    private final Evaluator evaluator;
    private final Printer printer;
    private final Loops loops;

    private boolean rendersDocuments;

    public Renderer(Library library, Map<String, Value> context, Meter meter, FirstSeen seen, LoopMemory memory) {
        ReadTracker reads = new ReadTracker();
        this.library = library;
        this.meter = meter;
        this.context = Scope.of(context, reads);
        this.evaluator = new Evaluator(meter, trace, seen, reads, this::call);
        this.printer = new Printer(meter, trace, evaluator, new Pieces(meter, memory.lastNumber()), this::fragment);
        this.loops = new Loops(meter, trace, reads, memory, this::run);
    }

    /** Renders a template as plain text. After a {@link TemplateException}, {@link #chain} gives its location. */
    public String text(String entry) {
        PlainText output = new PlainText(meter);
        template(entry, context.inner(), output);
        return output.text();
    }

    /** Renders a template as Kubernetes documents. Also fails if an inserted value would become YAML structure. */
    public String documents(String entry) {
        rendersDocuments = true;
        DocumentText text = new DocumentText(meter);
        template(entry, context.inner(), text);
        Piece piece = text.piece();
        trace.enter(entry); // the check is charged too and may exceed a limit
        StructureCheck.document(piece, meter).ifPresent(this::fail);
        return piece.text();
    }

    private void fail(StructureCheck.Misplaced misplaced) {
        trace.set(misplaced.insertion().chain());
        throw TemplateException.wrongValue(misplaced.message());
    }

    /** The current call stack, or the one at which rendering stopped. */
    public List<SourceLocation> chain() {
        return trace.chain();
    }

    private void template(String name, Scope scope, Output output) {
        Template template = library.templates().get(name);
        if (template == null) {
            throw TemplateException.undefined("unknown template \"" + name + "\"");
        }
        meter.calls(trace.depth());
        trace.enter(name);
        run(template.body(), scope, output);
        trace.leave();
    }

    /** Returns the jump that ended the statements early, if any. */
    private Statement.@Nullable Jump run(List<Statement> statements, Scope scope, Output output) {
        meter.enter();
        Statement.Jump jump = null;
        for (int index = 0; jump == null && index < statements.size(); index++) {
            meter.step();
            switch (statements.get(index)) {
                case Statement.Text(String text) -> output.write(text);
                case Statement.Print(Expression value) -> print(value, scope, output);
                case Statement.If condition -> jump = branch(condition, scope, output);
                case Statement.For loop -> jump = loop(loop, scope, output);
                case Statement.Assign assign -> assign(assign, scope);
                case Statement.Include include -> include(include, scope, output);
                case Statement.While loop -> repeat(loop, scope, output);
                case Statement.Block(List<Statement> body) -> jump = run(body, scope.inner(), output);
                case Statement.Jump written -> jump = written;
            }
        }
        meter.leave();
        return jump;
    }

    private void assign(Statement.Assign assign, Scope scope) {
        switch (assign.mode()) {
            case SET -> scope.set(assign.name(), evaluator.evaluate(assign.value(), scope));
            case DECLARE -> scope.define(assign.name(), evaluator.evaluate(assign.value(), scope));
            case UPDATE -> evaluator.update(assign.name(), assign.value(), scope);
        }
    }

    private void print(Expression value, Scope scope, Output output) {
        if (value instanceof Expression.Render render) {
            fragment(render, scope, output); // in place, so that nested snippets are charged once
            return;
        }
        switch (output) {
            case PlainText plain -> plain.write(Texts.of(evaluator.printed(value, scope)));
            case DocumentText text -> text.write(printer.piece(value, scope));
        }
    }

    private Statement.@Nullable Jump branch(Statement.If condition, Scope scope, Output output) {
        for (Statement.Branch branch : condition.branches()) {
            if (Truthiness.of(evaluator.evaluate(branch.condition(), scope))) {
                return run(branch.body(), scope, output);
            }
        }
        return run(condition.otherwise(), scope, output);
    }

    private Statement.@Nullable Jump loop(Statement.For loop, Scope scope, Output output) {
        Elements elements = Elements.of(evaluator.evaluate(loop.over(), scope), loop.variables(), meter);
        loops.run(loop, elements, scope, output);
        return elements.items().isEmpty() ? run(loop.otherwise(), scope, output) : null;
    }

    private void repeat(Statement.While loop, Scope scope, Output output) {
        while (Truthiness.of(evaluator.evaluate(loop.condition(), scope))
                && run(loop.body(), scope, output) != Statement.Jump.BREAK) {
            run(loop.after(), scope, output);
        }
    }

    private void include(Statement.Include include, Scope scope, Output output) {
        trace.at(include.position());
        Scope inner = scope.inner();
        evaluator.entries(include.with(), scope).forEach(inner::define);
        trace.at(include.position());
        template(include.template(), inner, output);
    }

    /**
     * Returns a fragment as a value. In documents it could end up anywhere, so it may contain only safe values.
     */
    private Value call(Expression.Fragment fragment, Scope caller) {
        String text;
        if (rendersDocuments) {
            DocumentText written = new DocumentText(meter);
            fragment(fragment, caller, written);
            StructureCheck.fragment(written.piece(), meter).ifPresent(this::fail);
            text = written.piece().text();
        } else {
            PlainText output = new PlainText(meter);
            fragment(fragment, caller, output);
            text = output.text();
        }
        meter.text(text.length());
        return Value.of(text);
    }

    private void fragment(Expression.Fragment fragment, Scope caller, Output output) {
        switch (fragment) {
            case Expression.MacroCall call -> macro(call, caller, output);
            case Expression.Render render -> {
                for (String name : render.templates()) {
                    meter.step();
                    trace.at(render.position());
                    template(name, render.inherits() ? caller.inner() : context.innerFor(caller), output);
                }
            }
        }
    }

    /** A macro sees its parameters and the context, but not the caller's variables. */
    private void macro(Expression.MacroCall call, Scope caller, Output output) {
        Macro macro = library.macros().getOrDefault(trace.template(), Map.of()).get(call.macro());
        if (macro == null) {
            throw TemplateException.undefined("unknown macro \"" + call.macro() + "\"");
        }
        Map<String, Value> given = given(macro, call.arguments(), caller);
        trace.at(call.position());
        meter.calls(trace.depth());
        trace.enter(macro.definedIn());
        Scope scope = context.innerFor(caller);
        for (Macro.Parameter parameter : macro.parameters()) {
            Value value = given.get(parameter.name());
            scope.define(parameter.name(), value == null ? evaluator.evaluate(parameter.defaultValue(), scope) : value);
        }
        run(macro.body(), scope, output);
        trace.leave();
    }

    private Map<String, Value> given(Macro macro, List<Argument> arguments, Scope caller) {
        Map<String, Value> given = new LinkedHashMap<>();
        List<String> names =
                macro.parameters().stream().map(Macro.Parameter::name).toList();
        for (int index = 0; index < arguments.size(); index++) {
            Argument argument = arguments.get(index);
            boolean positional = argument.name().isEmpty();
            if (positional ? index >= names.size() : !names.contains(argument.name())) {
                throw TemplateException.wrongValue("calls " + macro.name() + " with an argument that it does not take");
            }
            given.put(positional ? names.get(index) : argument.name(), evaluator.evaluate(argument.value(), caller));
        }
        return given;
    }
}
