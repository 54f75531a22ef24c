package io.fleetgate.templates.engine.function;

import io.fleetgate.templates.engine.budget.Meter;
import io.fleetgate.templates.engine.error.TemplateException;
import io.fleetgate.templates.engine.operation.Comparison;
import io.fleetgate.templates.engine.operation.Texts;
import io.fleetgate.templates.engine.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Stable sort functions. */
final class SortFunctions {
    private SortFunctions() {}

    static void addTo(Map<String, Signature> functions) {
        functions.put("sort", Signature.of(1, SortFunctions::sorted));
        functions.put("sort_strings", Signature.of(1, SortFunctions::sortedAsText));
        functions.put("sort_by", Signature.between(2, Signature.ANY_NUMBER, SortFunctions::sortedBy));
    }

    private static Value sorted(Arguments arguments) {
        Comparison comparison = new Comparison(arguments.meter());
        List<Value> sorted = copied(arguments);
        sorted.sort(comparison::compare);
        return new Value.Sequence(sorted);
    }

    private static Value sortedAsText(Arguments arguments) {
        List<Value> sorted = copied(arguments);
        sorted.replaceAll(item -> Value.of(Texts.of(item)));
        Comparison comparison = new Comparison(arguments.meter());
        sorted.sort(comparison::compare);
        return new Value.Sequence(sorted);
    }

    private static List<Value> copied(Arguments arguments) {
        List<Value> items = arguments.items(0);
        arguments.meter().elements(items.size());
        return new ArrayList<>(items);
    }

    /** Computes each sort key once per element. */
    private static Value sortedBy(Arguments arguments) {
        Meter meter = arguments.meter();
        List<Criterion> criteria = criteria(arguments);
        List<Value> items = arguments.items(0);
        meter.elements(2L * items.size() * (criteria.size() + 1));
        List<List<Value>> keys = new ArrayList<>(items.size());
        for (Value item : items) {
            keys.add(criteria.stream()
                    .map(criterion -> criterion.read(item, meter))
                    .toList());
        }
        List<Value> sorted = new ArrayList<>(items.size());
        IntStream.range(0, items.size())
                .boxed()
                .sorted((a, b) -> compare(criteria, keys.get(a), keys.get(b), meter))
                .forEach(index -> sorted.add(items.get(index)));
        return new Value.Sequence(sorted);
    }

    private static List<Criterion> criteria(Arguments arguments) {
        List<Criterion> criteria = new ArrayList<>();
        for (Value argument : arguments.from(1)) {
            List<Value> several = argument instanceof Value.Sequence(var all) ? all : List.of(argument);
            for (Value one : several) {
                if (!(one instanceof Value.Text(String text))) {
                    throw TemplateException.wrongValue("the sort key must be a path, but is " + one.kind());
                }
                criteria.add(Criterion.parse(text, arguments.meter()));
            }
        }
        return criteria;
    }

    private static int compare(List<Criterion> criteria, List<Value> left, List<Value> right, Meter meter) {
        for (int index = 0; index < criteria.size(); index++) {
            meter.step();
            int order = criteria.get(index).compare(left.get(index), right.get(index), meter);
            if (order != 0) {
                return order;
            }
        }
        return 0;
    }
}
