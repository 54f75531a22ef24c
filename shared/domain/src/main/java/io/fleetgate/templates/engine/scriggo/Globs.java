package io.fleetgate.templates.engine.scriggo;

import io.fleetgate.templates.engine.budget.Meter;
import io.fleetgate.templates.engine.budget.RenderLimits;
import io.fleetgate.templates.engine.error.SourcePosition;
import io.fleetgate.templates.engine.error.TemplateErrorType;
import io.fleetgate.templates.engine.error.TemplateException;
import io.fleetgate.templates.engine.function.FirstSeen;
import io.fleetgate.templates.engine.function.Functions;
import io.fleetgate.templates.engine.operation.Texts;
import io.fleetgate.templates.engine.syntax.SyntaxException;
import io.fleetgate.templates.engine.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Resolves the patterns of {@code render_glob} at compile time, so that every reference of a config is known. */
final class Globs {
    private final Value names;
    private final Map<String, List<String>> matches = new HashMap<>();

    /** The patterns of a config together may cost as much as a rendering. */
    private final Meter meter = new Meter(RenderLimits.DEFAULT, () -> false);

    Globs(Set<String> templates) {
        this.names =
                new Value.Sequence(templates.stream().sorted().map(Value::of).toList());
    }

    /** The names that match, in alphabetical order. */
    List<String> matching(String pattern, SourcePosition position) throws SyntaxException {
        if (pattern.contains("[") || pattern.contains("\\")) {
            throw SyntaxException.refused("render_glob supports only the wildcards * and ?", position);
        }
        try {
            return matches.computeIfAbsent(pattern, this::match);
        } catch (TemplateException e) {
            throw new SyntaxException(TemplateErrorType.LIMIT, "has too many different render_glob patterns", position);
        }
    }

    /** The names that any pattern has matched so far. */
    Set<String> matched() {
        return matches.values().stream().flatMap(List::stream).collect(Collectors.toSet());
    }

    private List<String> match(String pattern) {
        Value found = Functions.call("glob_match", List.of(names, Value.of(pattern)), meter, new FirstSeen());
        return found instanceof Value.Sequence(List<Value> items)
                ? items.stream().map(Texts::of).toList()
                : List.of();
    }
}
