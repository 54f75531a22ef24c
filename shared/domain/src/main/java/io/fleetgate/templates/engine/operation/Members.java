package io.fleetgate.templates.engine.operation;

import io.fleetgate.core.text.PrintableText;
import io.fleetgate.templates.engine.budget.Meter;
import io.fleetgate.templates.engine.error.TemplateException;
import io.fleetgate.templates.engine.value.Value;

/** Reads fields and elements of values by name or index. */
public final class Members {
    private Members() {}

    public static Value read(Value target, Value name) {
        return switch (target) {
            case Value.Mapping(var entries) -> {
                Value found = entries.get(Texts.of(name));
                if (found == null) {
                    throw TemplateException.undefined(
                            "undefined field \"" + PrintableText.truncated(Texts.of(name), 80) + "\"");
                }
                yield found;
            }
            case Value.Sequence(var items) -> {
                if (!(name instanceof Value.Whole(long index))) {
                    throw TemplateException.wrongValue("a list index must be a whole number, but is " + name.kind());
                }
                if (index < 0 || index >= items.size()) {
                    throw TemplateException.undefined(
                            "index " + index + " is out of range for a list of length " + items.size());
                }
                yield items.get((int) index);
            }
            case Value.Nothing _ -> throw TemplateException.undefined("cannot read a field of null");
            case Value.Truth _, Value.Whole _, Value.Decimal _, Value.Text _, Value.Receiver _ ->
                throw TemplateException.wrongValue("cannot read a field of " + target.kind());
        };
    }

    /** Reads by Go's rules. Null counts as an empty map, and the elements of a string are its bytes. */
    public static Value index(Value target, Value key, Value missing, Meter meter) {
        return switch (target) {
            case Value.Mapping(var entries) -> {
                Value found = entries.get(Texts.of(key));
                yield found == null ? missing : found;
            }
            case Value.Nothing _ when key instanceof Value.Text -> missing;
            case Value.Text(String text) when key instanceof Value.Whole(long index) -> Utf8.byteAt(text, index, meter);
            case Value _ -> read(target, key);
        };
    }

    /** Like {@link #read}, but returns the null value for anything missing. */
    public static Value readOrNothing(Value target, Value name) {
        return switch (target) {
            case Value.Mapping(var entries) -> entries.getOrDefault(Texts.of(name), Value.NOTHING);
            case Value.Sequence(var items)
            when name instanceof Value.Whole(long index) ->
                index >= 0 && index < items.size() ? items.get((int) index) : Value.NOTHING;
            case Value _ -> Value.NOTHING;
        };
    }
}
