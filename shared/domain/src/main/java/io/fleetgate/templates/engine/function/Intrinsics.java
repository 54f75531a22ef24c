package io.fleetgate.templates.engine.function;

import io.fleetgate.templates.engine.budget.Meter;
import io.fleetgate.templates.engine.error.TemplateException;
import io.fleetgate.templates.engine.operation.Members;
import io.fleetgate.templates.engine.operation.Texts;
import io.fleetgate.templates.engine.operation.Utf8;
import io.fleetgate.templates.engine.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongBinaryOperator;

/**
 * The functions behind Go's operators and built-ins. Only the Scriggo parser calls them: their names contain a space,
 * so no template can. The names appear in error messages.
 */
public final class Intrinsics {
    /** {@code x[from:to]}. A null bound is the start or the end. */
    public static final String SLICE = "slice expression";

    /** The first argument with the second one at the path of keys that follows. */
    public static final String WITH_ELEMENT = "element assignment";

    /** The first argument, which must have the type that the second names. */
    public static final String ASSERT_TYPE = "type assertion";

    /** Whether {@link #ASSERT_TYPE} would succeed. */
    public static final String HAS_TYPE = "type test";

    /** What {@code for x in xs} iterates over: the keys of a map, or else the argument. */
    public static final String MEMBERS = "in clause";

    /** {@code append(xs, ys...)}. */
    public static final String APPEND_ALL = "variadic append";

    /** {@code string(x)}. */
    public static final String TO_STRING = "string conversion";

    /** The functions that count bytes in Scriggo and characters in Pebble. */
    public static final Set<String> COUNT_BYTES = Set.of("len", "index", "lastIndex", "indexAny");

    private static final Map<String, LongBinaryOperator> BITWISE = Map.of(
            "&", (a, b) -> a & b,
            "^", (a, b) -> a ^ b,
            "&^", (a, b) -> a & ~b,
            "<<", (a, b) -> shift(b) < Long.SIZE ? a << b : 0,
            ">>", (a, b) -> a >> Math.min(shift(b), Long.SIZE - 1));

    private Intrinsics() {}

    /** The name of the variant of one of {@link #COUNT_BYTES} that counts bytes. */
    public static String inBytes(String function) {
        return "built-in " + function;
    }

    /** The name of a bitwise operator's function. */
    public static String bitwise(String symbol) {
        return "operator " + symbol;
    }

    static void addTo(Map<String, Signature> functions, Map<String, Signature> ordinary) {
        functions.put(SLICE, Signature.of(3, Intrinsics::slice));
        functions.put(
                WITH_ELEMENT,
                Signature.between(3, Signature.ANY_NUMBER, a -> with(a.value(0), a.from(2), a.value(1), a.meter())));
        functions.put(ASSERT_TYPE, Signature.of(2, Intrinsics::assertType));
        functions.put(HAS_TYPE, Signature.of(2, a -> Value.of(hasType(a))));
        functions.put(
                MEMBERS, Signature.of(1, a -> a.value(0) instanceof Value.Mapping ? MapFunctions.keys(a) : a.value(0)));
        functions.put(APPEND_ALL, Signature.of(2, a -> ListFunctions.append(a, a.items(1))));
        functions.put(TO_STRING, Signature.of(1, Intrinsics::string));
        BITWISE.forEach((symbol, operator) -> functions.put(
                bitwise(symbol), Signature.of(2, a -> Value.of(operator.applyAsLong(a.whole(0), a.whole(1))))));
        ordinary.forEach((name, signature) -> {
            if (name.equals("len")) {
                functions.put(inBytes(name), Signature.of(1, a -> Value.of(length(a.value(0), a.meter()))));
            } else if (COUNT_BYTES.contains(name)) {
                functions.put(
                        inBytes(name),
                        Signature.of(2, a -> offset(a, signature.function().apply(a))));
            }
        });
    }

    private static long length(Value value, Meter meter) {
        return value instanceof Value.Text(String text)
                ? Utf8.offset(text, text.length(), meter)
                : ListFunctions.length(value, meter);
    }

    private static Value offset(Arguments arguments, Value found) {
        return found instanceof Value.Whole(long index) && index > 0
                ? Value.of(Utf8.offset(Texts.of(arguments.value(0)), (int) index, arguments.meter()))
                : found;
    }

    private static long shift(long count) {
        if (count < 0) {
            throw TemplateException.wrongValue("cannot shift by a negative number");
        }
        return count;
    }

    private static Value slice(Arguments arguments) {
        long length = length(arguments.value(0), arguments.meter());
        long from = arguments.value(1) instanceof Value.Nothing ? 0 : arguments.whole(1);
        long to = arguments.value(2) instanceof Value.Nothing ? length : arguments.whole(2);
        if (from < 0 || from > to || to > length) {
            throw TemplateException.wrongValue("[" + from + ":" + to + "] is out of range for a length of " + length);
        }
        if (arguments.value(0) instanceof Value.Text(String text)) {
            return Value.of(Utf8.slice(text, (int) from, (int) to, arguments.meter()));
        }
        return ListFunctions.slice(arguments, (int) from, (int) to);
    }

    private static Value with(Value container, List<Value> path, Value element, Meter meter) {
        if (path.isEmpty()) {
            return element;
        }
        meter.enter();
        Value key = path.getFirst();
        Value earlier = Members.index(container, key, Value.NOTHING, meter);
        Value inner = with(earlier, path.subList(1, path.size()), element, meter);
        meter.leave();
        return switch (container) {
            case Value.Mapping(var entries) -> new Value.Mapping(GrowingMap.with(entries, Texts.of(key), inner, meter));
            case Value.Sequence(var items)
            when key instanceof Value.Whole(long index) -> {
                meter.elements(items.size());
                List<Value> changed = new ArrayList<>(items);
                changed.set((int) index, inner);
                yield new Value.Sequence(changed);
            }
            case Value other -> throw TemplateException.wrongValue("cannot change an element of " + other.kind());
        };
    }

    private static Value assertType(Arguments arguments) {
        String type = Texts.of(arguments.value(1));
        if (!hasType(arguments)) {
            throw TemplateException.wrongValue("found " + arguments.value(0).kind() + " instead of the type " + type);
        }
        return type.equals("float") ? NumberFunctions.toFloat(arguments) : arguments.value(0);
    }

    /** An integer also counts as a float, because JSON does not tell them apart. */
    private static boolean hasType(Arguments arguments) {
        Value value = arguments.value(0);
        return switch (Texts.of(arguments.value(1))) {
            case "string" -> value instanceof Value.Text;
            case "bool" -> value instanceof Value.Truth;
            case "int" -> value instanceof Value.Whole;
            case "float" -> value instanceof Value.Whole || value instanceof Value.Decimal;
            case "slice" -> value instanceof Value.Sequence;
            case "map" -> value instanceof Value.Mapping;
            default -> !(value instanceof Value.Nothing);
        };
    }

    private static Value string(Arguments arguments) {
        if (arguments.value(0) instanceof Value.Whole(long number)) {
            boolean isValid = number >= 0
                    && number <= Character.MAX_CODE_POINT
                    && (number < Character.MIN_SURROGATE || number > Character.MAX_SURROGATE);
            return Value.of(Character.toString(isValid ? (int) number : 0xFFFD));
        }
        return Value.of(arguments.text(0));
    }
}
