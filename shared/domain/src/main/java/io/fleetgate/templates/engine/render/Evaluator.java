package io.fleetgate.templates.engine.render;

import io.fleetgate.templates.engine.budget.Meter;
import io.fleetgate.templates.engine.error.SourcePosition;
import io.fleetgate.templates.engine.error.TemplateErrorType;
import io.fleetgate.templates.engine.error.TemplateException;
import io.fleetgate.templates.engine.function.FirstSeen;
import io.fleetgate.templates.engine.function.Functions;
import io.fleetgate.templates.engine.operation.Infixes;
import io.fleetgate.templates.engine.operation.Members;
import io.fleetgate.templates.engine.operation.Numbers;
import io.fleetgate.templates.engine.operation.Texts;
import io.fleetgate.templates.engine.operation.Truthiness;
import io.fleetgate.templates.engine.tree.Entry;
import io.fleetgate.templates.engine.tree.Expression;
import io.fleetgate.templates.engine.tree.InfixOperator;
import io.fleetgate.templates.engine.tree.PrefixOperator;
import io.fleetgate.templates.engine.tree.TestOperator;
import io.fleetgate.templates.engine.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Evaluates expressions. */
final class Evaluator {
    private final Meter meter;
    private final Trace trace;
    private final FirstSeen seen;
    private final ReadTracker reads;
    private final Infixes infixes;
    private final BiFunction<Expression.Fragment, Scope, Value> fragments;

    Evaluator(
            Meter meter,
            Trace trace,
            FirstSeen seen,
            ReadTracker reads,
            BiFunction<Expression.Fragment, Scope, Value> fragments) {
        this.meter = meter;
        this.trace = trace;
        this.seen = seen;
        this.reads = reads;
        this.infixes = new Infixes(meter);
        this.fragments = fragments;
    }

    Value evaluate(Expression expression, Scope scope) {
        meter.step();
        meter.enter();
        trace.at(expression.position());
        Value value = switch (expression) {
            case Expression.Literal(Value literal, SourcePosition _) -> literal;
            case Expression.Variable(String name, SourcePosition _) -> variable(name, scope);
            case Expression.Items(List<Expression> items, SourcePosition _) -> new Value.Sequence(all(items, scope));
            case Expression.Entries(List<Entry> entries, SourcePosition _) ->
                new Value.Mapping(entries(entries, scope));
            case Expression.Member member -> member(member, scope);
            case Expression.Index index -> index(index, scope);
            case Expression.MethodCall call -> method(call, scope);
            case Expression.FunctionCall call -> function(call, scope);
            case Expression.Fragment fragment -> fragments.apply(fragment, scope);
            case Expression.Infix infix -> infix(infix, scope);
            case Expression.Prefix prefix -> prefix(prefix, scope);
            case Expression.Choice(Expression condition, Expression yes, Expression no, SourcePosition _) ->
                evaluate(Truthiness.of(evaluate(condition, scope)) ? yes : no, scope);
            case Expression.Check check -> check(check, scope);
        };
        meter.leave();
        return value;
    }

    /** Like {@link #evaluate}, with a shortcut for the operator that surrounds nearly everything that Scriggo prints. */
    Value printed(Expression expression, Scope scope) {
        return expression instanceof Expression.Prefix prefix && prefix.operator() == PrefixOperator.SHORTEST
                ? prefix(prefix, scope)
                : evaluate(expression, scope);
    }

    /** Assigns a declared variable. {@code s += x} and {@code s = s + x + y} do not copy the string in {@code s}. */
    void update(String name, Expression value, Scope scope) {
        Expression first = value;
        while (first instanceof Expression.Infix sum && sum.operator() == InfixOperator.PLUS) {
            first = sum.left();
        }
        GrowingText text =
                first instanceof Expression.Variable variable && variable.name().equals(name)
                        ? scope.text(name, meter)
                        : null;
        if (text == null) {
            scope.update(name, evaluate(value, scope));
        } else {
            scope.update(name, appended(text, value, scope));
        }
    }

    /** Evaluates a sum whose first operand is {@code first}. */
    private GrowingText appended(GrowingText first, Expression expression, Scope scope) {
        meter.step();
        meter.enter();
        trace.at(expression.position());
        GrowingText text = first;
        if (expression instanceof Expression.Infix sum) {
            GrowingText left = appended(first, sum.left(), scope);
            Value right = evaluate(sum.right(), scope);
            trace.at(sum.position());
            text = left.append(Texts.of(right));
        }
        meter.leave();
        return text;
    }

    /** Evaluates in source order. The last entry with a key wins. */
    Map<String, Value> entries(List<Entry> entries, Scope scope) {
        meter.map(entries.size());
        Map<String, Value> values = new LinkedHashMap<>();
        for (Entry entry : entries) {
            values.put(Texts.of(evaluate(entry.key(), scope)), evaluate(entry.value(), scope));
        }
        return values;
    }

    private static Value variable(String name, Scope scope) {
        Value value = scope.get(name);
        if (value == null) {
            throw TemplateException.undefined("undefined variable \"" + name + "\"");
        }
        return value;
    }

    private List<Value> all(List<Expression> expressions, Scope scope) {
        meter.elements(expressions.size());
        List<Value> values = new ArrayList<>(expressions.size());
        for (Expression expression : expressions) {
            values.add(evaluate(expression, scope));
        }
        return values;
    }

    private Value member(Expression.Member member, Scope scope) {
        Value target = evaluate(member.target(), scope);
        Value name = evaluate(member.name(), scope);
        trace.at(member.position());
        return Members.read(target, name);
    }

    private Value index(Expression.Index index, Scope scope) {
        Value target = evaluate(index.target(), scope);
        Value key = evaluate(index.key(), scope);
        trace.at(index.position());
        return Members.index(target, key, index.missing(), meter);
    }

    private Value method(Expression.MethodCall call, Scope scope) {
        Value target = evaluate(call.target(), scope);
        List<Value> arguments = all(call.arguments(), scope);
        trace.at(call.position());
        if (!(target instanceof Value.Receiver receiver)) {
            throw TemplateException.wrongValue("cannot call " + call.method() + " on " + target.kind());
        }
        if (!receiver.methods().contains(call.method())) {
            throw TemplateException.undefined("unknown method \"" + call.method() + "\"; use one of "
                    + String.join(", ", new TreeSet<>(receiver.methods())));
        }
        reads.touchExternalState();
        try {
            return receiver.call(call.method(), arguments);
        } catch (IllegalArgumentException e) {
            throw TemplateException.wrongValue(call.method() + ": " + e.getMessage());
        }
    }

    private Value function(Expression.FunctionCall call, Scope scope) {
        boolean acceptsUndefined = Functions.acceptsUndefined(call.function());
        List<Value> arguments = new ArrayList<>(call.arguments().size());
        for (Expression argument : call.arguments()) {
            arguments.add(acceptsUndefined ? evaluateOrNothing(argument, scope) : evaluate(argument, scope));
        }
        trace.at(call.position());
        return call(call.function(), arguments);
    }

    Value call(String function, List<Value> arguments) {
        if (Functions.isStateful(function)) {
            reads.touchExternalState();
        }
        return Functions.call(function, arguments, meter, seen);
    }

    private Value infix(Expression.Infix infix, Scope scope) {
        GrowingText tested = testedForEmptiness(infix, scope);
        if (tested != null) {
            trace.at(infix.position());
            return Value.of(tested.isEmpty() == (infix.operator() == InfixOperator.EQUAL));
        }
        Value left = evaluate(infix.left(), scope);
        if (infix.operator() == InfixOperator.AND || infix.operator() == InfixOperator.OR) {
            boolean decided = Truthiness.of(left) == (infix.operator() == InfixOperator.OR);
            return Value.of(decided ? Truthiness.of(left) : Truthiness.of(evaluate(infix.right(), scope)));
        }
        Value right = evaluate(infix.right(), scope);
        trace.at(infix.position());
        return infixes.apply(infix.operator(), left, right);
    }

    /** The string in {@code s == ""} or {@code s != ""}. Loops test this before they append a separator. */
    private @Nullable GrowingText testedForEmptiness(Expression.Infix infix, Scope scope) {
        return (infix.operator() == InfixOperator.EQUAL || infix.operator() == InfixOperator.NOT_EQUAL)
                        && infix.left() instanceof Expression.Variable variable
                        && infix.right() instanceof Expression.Literal literal
                        && literal.value().equals(Value.EMPTY_TEXT)
                ? scope.text(variable.name(), meter)
                : null;
    }

    private Value prefix(Expression.Prefix prefix, Scope scope) {
        Value operand = evaluate(prefix.operand(), scope);
        return switch (prefix.operator()) {
            case NOT -> Value.of(!Truthiness.of(operand));
            case PLUS -> Numbers.add(Value.of(0), operand);
            case MINUS -> Numbers.negate(operand);
            case SHORTEST -> Numbers.shortest(operand);
        };
    }

    private Value check(Expression.Check check, Scope scope) {
        Value operand = check.test() == TestOperator.DEFINED
                ? evaluateOrNothing(check.operand(), scope)
                : evaluate(check.operand(), scope);
        trace.at(check.position());
        return Value.of(Truthiness.answer(check.test(), operand) != check.negated());
    }

    /**
     * Returns the null value for anything undefined. Other errors propagate, and the consumed budget is not refunded.
     */
    private Value evaluateOrNothing(Expression expression, Scope scope) {
        int depth = meter.depth();
        int frames = trace.depth();
        try {
            return evaluate(expression, scope);
        } catch (TemplateException e) {
            if (e.fault() != TemplateErrorType.UNDEFINED) {
                throw e;
            }
            meter.returnTo(depth);
            trace.returnTo(frames);
            return Value.NOTHING;
        }
    }
}
