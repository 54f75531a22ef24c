package io.fleetgate.templates.engine.operation;

import io.fleetgate.templates.engine.error.TemplateException;
import io.fleetgate.templates.engine.tree.TestOperator;
import io.fleetgate.templates.engine.value.Value;

/** Evaluates values as conditions. */
public final class Truthiness {
    private Truthiness() {}

    /** Null, zero and empty values are false. */
    public static boolean of(Value value) {
        return switch (value) {
            case Value.Truth(boolean truth) -> truth;
            case Value.Whole(long number) -> number != 0;
            case Value.Decimal(double number) -> number != 0;
            case Value.Nothing _, Value.Text _, Value.Sequence _, Value.Mapping _ -> !isEmpty(value);
            case Value.Receiver _ -> true;
        };
    }

    /** Evaluates an {@code is} test on a defined value. */
    public static boolean answer(TestOperator test, Value value) {
        return switch (test) {
            case DEFINED, NULL -> (value instanceof Value.Nothing) == (test == TestOperator.NULL);
            case EMPTY -> isEmpty(value);
            case ITERABLE -> value instanceof Value.Sequence || value instanceof Value.Mapping;
            case MAP -> value instanceof Value.Mapping;
            case EVEN -> Math.floorMod(whole(value), 2) == 0;
            case ODD -> Math.floorMod(whole(value), 2) == 1;
        };
    }

    public static boolean isEmpty(Value value) {
        return switch (value) {
            case Value.Nothing() -> true;
            case Value.Text(String text) -> text.isEmpty();
            case Value.Sequence(var items) -> items.isEmpty();
            case Value.Mapping(var entries) -> entries.isEmpty();
            case Value.Truth _, Value.Whole _, Value.Decimal _, Value.Receiver _ -> false;
        };
    }

    private static long whole(Value value) {
        if (value instanceof Value.Whole(long number)) {
            return number;
        }
        throw TemplateException.wrongValue("cannot test whether " + value.kind() + " is even or odd");
    }
}
