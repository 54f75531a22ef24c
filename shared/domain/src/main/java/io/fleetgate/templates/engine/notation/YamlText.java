package io.fleetgate.templates.engine.notation;

import io.fleetgate.templates.engine.budget.BoundedText;
import io.fleetgate.templates.engine.budget.Meter;
import io.fleetgate.templates.engine.error.TemplateException;
import io.fleetgate.templates.engine.value.Value;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Writes a value as block YAML with two-space indentation and no trailing newline. Every string takes one line. */
public final class YamlText {
    /** YAML parsers need an explicit {@code ?} before much longer keys. */
    private static final int MAX_KEY_LENGTH = 1000;

    private final Meter meter;
    private final BoundedText text;

    private YamlText(Meter meter) {
        this.meter = meter;
        this.text = new BoundedText(meter);
    }

    public static String of(Value value, Meter meter) {
        YamlText yaml = new YamlText(meter);
        yaml.write(value, "");
        return yaml.text.toString();
    }

    /** @param margin a newline plus the indentation for all lines of the value after the first */
    private void write(Value value, String margin) {
        switch (value) {
            case Value.Sequence(List<Value> items) -> items(items, margin.isEmpty() ? "\n" : margin);
            case Value.Mapping(Map<String, Value> entries) -> fields(entries, margin.isEmpty() ? "\n" : margin);
            case Value.Receiver _ -> throw TemplateException.wrongValue("cannot convert " + value.kind() + " to YAML");
            case Value.Nothing _, Value.Truth _, Value.Whole _, Value.Decimal _, Value.Text _ ->
                text.append(Scalars.yaml(value));
        }
    }

    private void items(List<Value> items, String margin) {
        meter.enter();
        boolean first = true;
        for (Value item : items) {
            text.append(first ? "- " : margin + "- ");
            write(item, margin + "  ");
            first = false;
        }
        text.append(items.isEmpty() ? "[]" : "");
        meter.leave();
    }

    private void fields(Map<String, Value> fields, String margin) {
        meter.enter();
        meter.elements(fields.size());
        boolean first = true;
        for (Map.Entry<String, Value> field : new TreeMap<>(fields).entrySet()) {
            text.append(first ? "" : margin).append(key(field.getKey())).append(":");
            below(field.getValue(), margin);
            first = false;
        }
        text.append(fields.isEmpty() ? "{}" : "");
        meter.leave();
    }

    private static String key(String name) {
        String key = Scalars.yaml(Value.of(name));
        if (key.length() > MAX_KEY_LENGTH) {
            throw TemplateException.wrongValue(
                    "cannot convert a key of more than " + MAX_KEY_LENGTH + " characters to YAML");
        }
        return key;
    }

    /** Writes a map value: a scalar or empty collection on the same line, anything else indented below. */
    private void below(Value value, String margin) {
        boolean isBlock = switch (value) {
            case Value.Sequence(List<Value> items) -> !items.isEmpty();
            case Value.Mapping(Map<String, Value> entries) -> !entries.isEmpty();
            case Value.Nothing _, Value.Truth _, Value.Whole _, Value.Decimal _, Value.Text _, Value.Receiver _ ->
                false;
        };
        text.append(isBlock ? margin + "  " : " ");
        write(value, margin + "  ");
    }
}
