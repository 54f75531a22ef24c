package io.fleetgate.templates.engine.operation;

import io.fleetgate.templates.engine.budget.Meter;
import io.fleetgate.templates.engine.error.TemplateException;
import io.fleetgate.templates.engine.value.Value;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * Equality and ordering of values. Charges for every value visited, because a list may contain the same list many
 * times.
 */
public final class Comparison {
    private final Meter meter;

    public Comparison(Meter meter) {
        this.meter = meter;
    }

    public boolean equal(Value left, Value right) {
        meter.step();
        if (isNumber(left) && isNumber(right)) {
            return Numbers.compare(left, right) == 0;
        }
        return switch (left) {
            case Value.Text(String text) -> right instanceof Value.Text(String other) && equalTexts(text, other);
            case Value.Truth(boolean truth) -> right instanceof Value.Truth(boolean other) && truth == other;
            case Value.Nothing _ -> right instanceof Value.Nothing;
            case Value.Sequence(var items) -> right instanceof Value.Sequence(var others) && equalItems(items, others);
            case Value.Mapping(var entries) ->
                right instanceof Value.Mapping(var others) && equalEntries(entries, others);
            case Value.Whole _, Value.Decimal _, Value.Receiver _ -> false;
        };
    }

    /** Orders numbers numerically and strings lexicographically. Other values have no order. */
    public int compare(Value left, Value right) {
        meter.step();
        if (isNumber(left) && isNumber(right)) {
            return Numbers.compare(left, right);
        }
        if (left instanceof Value.Text(String text) && right instanceof Value.Text(String other)) {
            return compare(text, other);
        }
        throw TemplateException.wrongValue("cannot compare " + left.kind() + " with " + right.kind());
    }

    public int compare(String left, String right) {
        meter.read(Math.min(left.length(), right.length()));
        return left.compareTo(right);
    }

    public boolean contains(Value whole, Value part) {
        return switch (whole) {
            case Value.Nothing _ -> false;
            case Value.Text(String text) -> Occurrences.first(text, Texts.of(part), meter) >= 0;
            case Value.Sequence(List<Value> items) -> {
                boolean found = false;
                for (Value item : items) {
                    found = found || equal(item, part);
                }
                yield found;
            }
            case Value.Mapping(Map<String, Value> entries) -> entries.containsKey(Texts.of(part));
            case Value.Truth _, Value.Whole _, Value.Decimal _, Value.Receiver _ ->
                throw TemplateException.wrongValue("cannot search in " + whole.kind());
        };
    }

    private boolean equalTexts(String left, String right) {
        meter.read(Math.min(left.length(), right.length()));
        return left.equals(right);
    }

    private boolean equalItems(List<Value> left, List<Value> right) {
        meter.enter();
        boolean equal = left.size() == right.size();
        Iterator<Value> others = right.iterator();
        for (Iterator<Value> items = left.iterator(); equal && items.hasNext(); ) {
            equal = equal(items.next(), others.next());
        }
        meter.leave();
        return equal;
    }

    private boolean equalEntries(Map<String, Value> left, Map<String, Value> right) {
        meter.enter();
        boolean equal = left.size() == right.size();
        for (Iterator<Map.Entry<String, Value>> entries = left.entrySet().iterator(); equal && entries.hasNext(); ) {
            Map.Entry<String, Value> entry = entries.next();
            Value other = right.get(entry.getKey());
            equal = other != null && equal(entry.getValue(), other);
        }
        meter.leave();
        return equal;
    }

    private static boolean isNumber(Value value) {
        return value instanceof Value.Whole || value instanceof Value.Decimal;
    }
}
