package io.fleetgate.templates.engine.function;

import io.fleetgate.templates.engine.budget.Meter;
import io.fleetgate.templates.engine.error.TemplateException;
import io.fleetgate.templates.engine.notation.JsonText;
import io.fleetgate.templates.engine.operation.Comparison;
import io.fleetgate.templates.engine.operation.Numbers;
import io.fleetgate.templates.engine.operation.ValuePath;
import io.fleetgate.templates.engine.value.Value;

/**
 * A {@code sort_by} criterion: a path, optionally followed by {@code | length}, {@code :exists} and {@code :desc}.
 * Numbers sort before all other values, which are compared as text. Missing values sort last, or first when descending.
 */
final class Criterion {
    private final ValuePath path;
    private final Reading reading;
    private final int sign;

    private enum Reading {
        VALUE,
        EXISTS,
        LENGTH
    }

    private Criterion(ValuePath path, Reading reading, int sign) {
        this.path = path;
        this.reading = reading;
        this.sign = sign;
    }

    static Criterion parse(String written, Meter meter) {
        meter.read(written.length());
        String rest = written.strip();
        boolean descending = rest.endsWith(":desc");
        rest = descending ? before(":desc", rest) : rest;
        boolean exists = rest.endsWith(":exists");
        rest = exists ? before(":exists", rest) : rest;
        String counted = rest.endsWith("length") ? before("length", rest) : "";
        boolean counts = counted.endsWith("|");
        rest = counts ? before("|", counted) : rest;
        Reading reading = exists ? Reading.EXISTS : counts ? Reading.LENGTH : Reading.VALUE;
        return new Criterion(ValuePath.parse(rest, meter), reading, descending ? -1 : 1);
    }

    private static String before(String end, String written) {
        return written.substring(0, written.length() - end.length()).stripTrailing();
    }

    /** The sort key: a number, a string or null. */
    Value read(Value item, Meter meter) {
        Value found = path.read(item, meter);
        return switch (reading) {
            case EXISTS -> Value.of(found instanceof Value.Nothing ? 0 : 1);
            case LENGTH -> found instanceof Value.Nothing ? found : Value.of(ListFunctions.length(found, meter));
            case VALUE -> comparable(found, meter);
        };
    }

    private static Value comparable(Value found, Meter meter) {
        return switch (found) {
            case Value.Nothing _, Value.Whole _, Value.Decimal _, Value.Text _ -> found;
            case Value.Truth _, Value.Sequence _, Value.Mapping _ -> Value.of(JsonText.of(found, meter));
            case Value.Receiver _ -> throw TemplateException.wrongValue("cannot sort by " + found.kind());
        };
    }

    int compare(Value left, Value right, Meter meter) {
        int rank = Integer.compare(rank(left), rank(right));
        if (rank != 0) {
            return sign * rank;
        }
        return sign
                * (left instanceof Value.Text(String text) && right instanceof Value.Text(String other)
                        ? new Comparison(meter).compare(text, other)
                        : left instanceof Value.Nothing ? 0 : Numbers.compare(left, right));
    }

    private static int rank(Value value) {
        return switch (value) {
            case Value.Whole _, Value.Decimal _ -> 0;
            case Value.Nothing _ -> 2;
            case Value _ -> 1;
        };
    }
}
