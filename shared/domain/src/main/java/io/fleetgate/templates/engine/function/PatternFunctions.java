package io.fleetgate.templates.engine.function;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import io.fleetgate.templates.engine.budget.Meter;
import io.fleetgate.templates.engine.error.TemplateException;
import io.fleetgate.templates.engine.regex.LinearPattern;
import io.fleetgate.templates.engine.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Regular expression and glob functions. */
final class PatternFunctions {

    private PatternFunctions() {}

    static void addTo(Map<String, Signature> functions) {
        functions.put("regexp", Signature.of(1, a -> new Regexp(compiled(a, 0), a.meter())));
        functions.put("regex_search", Signature.of(2, PatternFunctions::search));
        functions.put("regex_replace", Signature.of(3, PatternFunctions::replace));
        functions.put("glob_match", Signature.of(2, PatternFunctions::glob));
    }

    private static LinearPattern compiled(Arguments arguments, int index) {
        return LinearPattern.compile(arguments.text(index), arguments.meter());
    }

    private static Value search(Arguments arguments) {
        Matcher matcher = compiled(arguments, 1).matcher(arguments.text(0), arguments.meter());
        return Value.of(matcher.find());
    }

    private static Value replace(Arguments arguments) {
        return Value.of(compiled(arguments, 1).replaceAll(arguments.text(0), arguments.text(2), arguments.meter()));
    }

    /** For a string, whether it matches. For a list, the matching strings. */
    private static Value glob(Arguments arguments) {
        Meter meter = arguments.meter();
        String glob = arguments.text(1);
        meter.steps(glob.length());
        LinearPattern pattern = LinearPattern.compile(regularExpression(glob), meter);
        if (!(arguments.value(0) instanceof Value.Sequence)) {
            return Value.of(pattern.matcher(arguments.text(0), meter).matches());
        }
        List<Value> matching = new ArrayList<>();
        for (Value item : arguments.items(0)) {
            if (!(item instanceof Value.Text(String text))) {
                throw TemplateException.wrongValue("the list must contain only strings, but contains " + item.kind());
            }
            meter.elements(1);
            if (pattern.matcher(text, meter).matches()) {
                matching.add(item);
            }
        }
        return new Value.Sequence(matching);
    }

    /** In a glob, {@code *} matches any text and {@code ?} matches one character. */
    private static String regularExpression(String glob) {
        return glob.codePoints()
                .mapToObj(c -> c == '*' ? ".*" : c == '?' ? "." : Pattern.quote(Character.toString(c)))
                .collect(Collectors.joining("", "(?s)", ""));
    }
}
