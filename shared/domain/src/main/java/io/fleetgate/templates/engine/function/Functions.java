package io.fleetgate.templates.engine.function;

import io.fleetgate.templates.engine.budget.Meter;
import io.fleetgate.templates.engine.error.TemplateErrorType;
import io.fleetgate.templates.engine.error.TemplateException;
import io.fleetgate.templates.engine.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The registry of all template functions by name. */
public final class Functions {
    private static final Map<String, Signature> BY_NAME = byName();
    private static final Map<String, Signature> WITH_INTRINSICS = withIntrinsics();
    private static final Set<String> ACCEPT_UNDEFINED = Set.of("default", "coalesce", "fallback", "isNil");

    private static final String NO_CACHE = "values are not cached between renders; store the value with set or var";

    /** Upstream functions that this engine does not support, with their alternatives. */
    private static final Map<String, String> UNSUPPORTED = Map.of(
            "now", "templates cannot read the clock, because rendering must be deterministic; pass the time as input",
            "unmarshal", "write unmarshalJSON or unmarshalYAML",
            "has_cached", NO_CACHE,
            "get_cached", NO_CACHE,
            "set_cached", NO_CACHE,
            "namespace", "use set, or = in Scriggo, which also changes an outer variable from inside a loop",
            "render", "write {% include 'name' %}",
            "render_glob", "include each snippet by its literal name",
            "print", "write {{ value }}",
            "println", "write {{ value }}");

    private Functions() {}

    public static boolean has(String name) {
        return BY_NAME.containsKey(name);
    }

    /** The error message for an unknown function, with an alternative if there is one. */
    public static String refusal(String name) {
        String alternative = UNSUPPORTED.get(name);
        return "unknown function, filter or macro \"" + name + "\"" + (alternative == null ? "" : ": " + alternative);
    }

    /** The error message if a known function does not take this number of arguments. */
    public static Optional<String> arityError(String name, int count) {
        Signature signature = BY_NAME.get(name);
        return signature == null || (count >= signature.min() && count <= signature.max())
                ? Optional.empty()
                : Optional.of("calls " + name + " with " + count + " arguments instead of " + signature.range());
    }

    /** All function names, for the reference documentation. */
    public static Set<String> names() {
        return new TreeSet<>(BY_NAME.keySet());
    }

    /** Whether the function accepts undefined arguments, which it receives as null. */
    public static boolean acceptsUndefined(String name) {
        return ACCEPT_UNDEFINED.contains(name);
    }

    /** Whether the result also depends on earlier calls. */
    public static boolean isStateful(String name) {
        return name.equals("first_seen");
    }

    /** Calls a known function. The number of arguments must already have been checked. */
    public static Value call(String name, List<Value> arguments, Meter meter, FirstSeen seen) {
        Signature signature = WITH_INTRINSICS.get(name);
        if (signature == null) {
            throw TemplateException.undefined("unknown function \"" + name + "\"");
        }
        try {
            return signature.function().apply(new Arguments(arguments, meter, seen));
        } catch (TemplateException e) {
            throw e.fault() == TemplateErrorType.WRONG_VALUE ? TemplateException.wrongValue(name + ": " + e.text()) : e;
        }
    }

    private static Map<String, Signature> withIntrinsics() {
        Map<String, Signature> functions = new LinkedHashMap<>(BY_NAME);
        Intrinsics.addTo(functions, BY_NAME);
        return Map.copyOf(functions);
    }

    private static Map<String, Signature> byName() {
        Map<String, Signature> functions = new LinkedHashMap<>();
        TextFunctions.addTo(functions);
        CaseFunctions.addTo(functions);
        SplitFunctions.addTo(functions);
        SearchFunctions.addTo(functions);
        PatternFunctions.addTo(functions);
        FormatFunctions.addTo(functions);
        TimeFunctions.addTo(functions);
        DigestFunctions.addTo(functions);
        NotationFunctions.addTo(functions);
        SortFunctions.addTo(functions);
        GroupFunctions.addTo(functions);
        AffixFunctions.addTo(functions);
        CodecFunctions.addTo(functions);
        NumberFunctions.addTo(functions);
        ListFunctions.addTo(functions);
        MapFunctions.addTo(functions);
        ChoiceFunctions.addTo(functions);
        return Map.copyOf(functions);
    }
}
