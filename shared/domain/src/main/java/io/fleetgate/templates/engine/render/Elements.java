package io.fleetgate.templates.engine.render;

import io.fleetgate.templates.engine.budget.Meter;
import io.fleetgate.templates.engine.error.TemplateException;
import io.fleetgate.templates.engine.operation.Comparison;
import io.fleetgate.templates.engine.operation.Utf8;
import io.fleetgate.templates.engine.tree.LoopVariables;
import io.fleetgate.templates.engine.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The elements that a loop iterates over.
 *
 * @param keys one for each element, or empty if the keys are the indexes
 */
record Elements(List<Value> items, List<Value> keys) {
    /** The memory of a two-entry map, in elements. */
    private static final int PAIR = 8;

    static Elements of(Value over, LoopVariables variables, Meter meter) {
        boolean hasKeys = variables instanceof LoopVariables.WithKey;
        return switch (over) {
            case Value.Mapping(Map<String, Value> entries) when hasKeys -> byKey(entries, meter);
            case Value.Text(String text) when hasKeys -> byOffset(text, meter);
            case Value _ -> new Elements(items(over, meter), List.of());
        };
    }

    Value key(int index) {
        return keys.isEmpty() ? Value.of(index) : keys.get(index);
    }

    /** Go leaves the order open. Key order makes the output independent of how the map was built. */
    private static Elements byKey(Map<String, Value> entries, Meter meter) {
        meter.elements(2L * entries.size());
        Map<String, Value> sorted = new TreeMap<>(new Comparison(meter)::compare);
        entries.forEach(sorted::put);
        return new Elements(
                List.copyOf(sorted.values()),
                sorted.keySet().stream().map(Value::of).toList());
    }

    private static Elements byOffset(String text, Meter meter) {
        meter.elements(2L * text.length());
        List<Value> codePoints = new ArrayList<>();
        List<Value> offsets = new ArrayList<>();
        long offset = 0;
        for (int codePoint : text.codePoints().toArray()) {
            codePoints.add(Value.of(codePoint));
            offsets.add(Value.of(offset));
            offset += Utf8.length(codePoint);
        }
        return new Elements(codePoints, offsets);
    }

    /** The elements of a list, or the entries of a map, each with {@code key} and {@code value}; none for null. */
    private static List<Value> items(Value over, Meter meter) {
        return switch (over) {
            case Value.Nothing _ -> List.of();
            case Value.Sequence(List<Value> items) -> items;
            case Value.Mapping(Map<String, Value> entries) -> {
                meter.elements(PAIR * (long) entries.size());
                List<Value> pairs = new ArrayList<>(entries.size());
                entries.forEach((key, value) -> {
                    Map<String, Value> pair = new LinkedHashMap<>();
                    pair.put("key", Value.of(key));
                    pair.put("value", value);
                    pairs.add(new Value.Mapping(pair));
                });
                yield pairs;
            }
            case Value.Truth _, Value.Whole _, Value.Decimal _, Value.Text _, Value.Receiver _ ->
                throw TemplateException.wrongValue("cannot loop over " + over.kind());
        };
    }
}
