package io.fleetgate.core.object;

import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of a JSON object leniently. An absent or {@code null} field reads as the empty value of its type. So
 * does a field of the wrong JSON type, which is also reported with its path. After all reads, {@link #reportUnknown}
 * reports the fields that were not read, so that a typo does not silently widen a selector.
 */
public final class Fields {
    /** Keys that are rarely intended, with the unquoted words that YAML converts to them. */
    private static final Map<String, String> DOUBTFUL_KEYS = Map.of("true", "yes, on or y", "false", "no, off or n");

    private final JsonNode node;
    private final @Nullable Fields parent;
    private final String step;
    private final List<Problem> problems;
    private final int problemsBefore;
    private final Set<String> known = new HashSet<>();
    private final List<Fields> children = new ArrayList<>();
    private boolean isOpen;

    /** The path is a chain of steps, because it is needed as text only when a problem is reported. */
    private Fields(JsonNode node, @Nullable Fields parent, String step, List<Problem> problems) {
        this.node = node;
        this.parent = parent;
        this.step = step;
        this.problems = problems;
        this.problemsBefore = problems.size();
        if (!node.isObject() && !isNull(node)) {
            reportAt("", "an object", node);
        }
    }

    /**
     * Starts reading an object.
     *
     * @param node the object; any value other than an object or null is reported and read as empty
     * @param name the object's path, which prefixes every reported path
     * @param problems receives the problems in reading order
     */
    public static Fields of(JsonNode node, String name, List<Problem> problems) {
        return new Fields(node, null, name, problems);
    }

    /** The JSON path of this object. */
    public String path() {
        return parent == null ? step : parent.path() + step;
    }

    /** Returns true if a field read so far, at any depth, had the wrong type. */
    public boolean hasErrors() {
        return problems.subList(problemsBefore, problems.size()).stream().anyMatch(Problem::isError);
    }

    public JsonNode raw() {
        return node;
    }

    /** Returns true if the field is present and not {@code null}. */
    public boolean has(String name) {
        known.add(name);
        return !isNull(node.path(name));
    }

    public String string(String name) {
        JsonNode value = take(name);
        return isNull(value) ? "" : value.isTextual() ? value.textValue() : report(name, "a string", value, "");
    }

    public boolean bool(String name) {
        JsonNode value = take(name);
        return isNull(value)
                ? false
                : value.isBoolean() ? value.booleanValue() : report(name, "true or false", value, false);
    }

    /** Returns a 32-bit integer, or {@code absent} if there is none. A float is rejected even without a fraction. */
    public int int32(String name, int absent) {
        JsonNode value = take(name);
        if (isNull(value)) {
            return absent;
        }
        return value.isIntegralNumber() && value.canConvertToInt()
                ? value.intValue()
                : report(name, "a whole number between -2147483648 and 2147483647", value, absent);
    }

    public long int64(String name) {
        JsonNode value = take(name);
        if (isNull(value)) {
            return 0;
        }
        return value.isIntegralNumber() && value.canConvertToLong()
                ? value.longValue()
                : report(name, "a whole number of at most 64 bits", value, 0L);
    }

    /** Returns the raw JSON, or a missing node if the field is absent. */
    public JsonNode any(String name) {
        return take(name);
    }

    /** Returns the fields of a nested object, which are empty if it is absent. */
    public Fields object(String name) {
        return child(take(name), FieldName.step(name));
    }

    public List<String> strings(String name) {
        List<String> values = new ArrayList<>();
        int index = 0;
        for (JsonNode element : array(name)) {
            String where = FieldName.step(name) + "[" + index++ + "]";
            values.add(element.isTextual() ? element.textValue() : reportAt(where, "a string", element, ""));
        }
        return List.copyOf(values);
    }

    /** Returns the elements of a list as raw JSON. */
    public List<JsonNode> anyList(String name) {
        List<JsonNode> values = new ArrayList<>();
        array(name).forEach(values::add);
        return List.copyOf(values);
    }

    public <T> List<T> list(String name, Function<Fields, T> reader) {
        List<T> values = new ArrayList<>();
        int index = 0;
        for (JsonNode element : array(name)) {
            values.add(reader.apply(child(element, FieldName.step(name) + "[" + index++ + "]")));
        }
        return List.copyOf(values);
    }

    /** Reads a map in document order. */
    public <T> Map<String, T> map(String name, Function<Fields, T> reader) {
        Fields entries = object(name);
        Map<String, T> values = LinkedHashMap.newLinkedHashMap(entries.node.size());
        for (Iterator<String> keys = entries.node.fieldNames(); keys.hasNext(); ) {
            String key = keys.next();
            values.put(key, reader.apply(entries.object(key)));
        }
        return unmodifiable(values);
    }

    /** Reads a string map in document order. As in the API server, {@code null} becomes the empty string. */
    public Map<String, String> stringMap(String name) {
        Fields entries = object(name);
        Map<String, String> values = LinkedHashMap.newLinkedHashMap(entries.node.size());
        for (Iterator<String> keys = entries.node.fieldNames(); keys.hasNext(); ) {
            String key = keys.next();
            values.put(key, entries.string(key));
            if (DOUBTFUL_KEYS.containsKey(key)) {
                problems.add(doubtful(entries.path() + FieldName.step(key), key));
            }
        }
        return unmodifiable(values);
    }

    /** Reads a map of raw JSON in document order. */
    public Map<String, JsonNode> anyMap(String name) {
        Fields entries = object(name);
        Map<String, JsonNode> values = new LinkedHashMap<>();
        entries.node.fieldNames().forEachRemaining(key -> values.put(key, entries.any(key)));
        return unmodifiable(values);
    }

    /** Marks a spec as only partly modelled, so that no field of the object is reported as unknown. */
    public void leaveOpen() {
        isOpen = true;
    }

    boolean isOpen() {
        return isOpen;
    }

    /** Reports a warning for each field that was not read, at any depth. */
    public void reportUnknown() {
        problems.addAll(UnknownFields.of(node, this::path, known));
        children.forEach(Fields::reportUnknown);
    }

    /** Preserves the order. Most maps in a large fleet have at most one entry and get the compact form. */
    private static <T> Map<String, T> unmodifiable(Map<String, T> values) {
        return values.size() < 2 ? Map.copyOf(values) : Collections.unmodifiableMap(values);
    }

    private Fields child(JsonNode value, String stepTo) {
        Fields child = new Fields(value, this, stepTo, problems);
        children.add(child);
        return child;
    }

    private JsonNode take(String name) {
        known.add(name);
        return node.path(name);
    }

    private Iterable<JsonNode> array(String name) {
        JsonNode value = take(name);
        if (value.isArray()) {
            return value;
        }
        if (!isNull(value)) {
            reportAt(FieldName.step(name), "a list", value);
        }
        return List.of();
    }

    private <T> T report(String name, String wanted, JsonNode value, T empty) {
        return reportAt(FieldName.step(name), wanted, value, empty);
    }

    private <T> T reportAt(String stepTo, String wanted, JsonNode value, T empty) {
        reportAt(stepTo, wanted, value);
        return empty;
    }

    private void reportAt(String stepTo, String wanted, JsonNode value) {
        problems.add(TypeMismatch.problem(path() + stepTo, wanted, value));
    }

    private static Problem doubtful(String path, String key) {
        return Problem.warning(
                path,
                Reason.INVALID_TYPE,
                "has the key " + key + ", which YAML also produces from an unquoted " + DOUBTFUL_KEYS.get(key),
                "if you meant one of those words, put it in quotes");
    }

    private static boolean isNull(JsonNode node) {
        return node.isNull() || node.isMissingNode();
    }
}
