package io.fleetgate.core.selector;

import static io.fleetgate.core.text.PrintableText.quoted;

import io.fleetgate.api.solar.LabelSelector;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Validates a label selector and reports every error with its path. */
public final class SelectorParser {
    private final List<Requirement> requirements = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();

    private SelectorParser() {}

    /**
     * Parses a selector.
     *
     * @param path the path of the field, such as {@code spec.targetSelector}
     */
    public static ParsedSelector parse(LabelSelector selector, String path) {
        if (selector.equals(LabelSelector.UNREADABLE)) {
            return new ParsedSelector.Invalid(List.of(
                    Problem.error(path, Reason.INVALID_TYPE, "cannot be read", "correct the types of its fields")));
        }
        SelectorParser parser = new SelectorParser();
        selector.matchLabels().forEach((key, value) -> parser.label(key, value, path + ".matchLabels"));
        int index = 0;
        for (LabelSelector.Requirement expression : selector.matchExpressions()) {
            parser.expression(expression, path + ".matchExpressions[" + index++ + "]");
        }
        return parser.problems.isEmpty()
                ? new Selector(parser.requirements)
                : new ParsedSelector.Invalid(List.copyOf(parser.problems));
    }

    private void label(String key, String value, String path) {
        checkKey(key, path);
        checkValue(value, path + "['" + key + "']");
        requirements.add(new Requirement(key, Set.of(value), false));
    }

    private void expression(LabelSelector.Requirement expression, String path) {
        String key = expression.key();
        checkKey(key, path + ".key");
        int index = 0;
        for (String value : expression.values()) {
            checkValue(value, path + ".values[" + index++ + "]");
        }
        Set<String> values = new LinkedHashSet<>(expression.values());
        String operator = expression.operator();
        boolean needsValues = operator.equals("In") || operator.equals("NotIn");
        if (!needsValues && !operator.equals("Exists") && !operator.equals("DoesNotExist")) {
            invalid(
                    path + ".operator",
                    quoted(operator) + " is not a valid selector operator",
                    "use In, NotIn, Exists or DoesNotExist");
        } else if (needsValues && values.isEmpty()) {
            invalid(path + ".values", operator + " needs at least one value", "list the values, or use Exists");
        } else if (!needsValues && !values.isEmpty()) {
            invalid(path + ".values", operator + " takes no values", "remove the values, or use In or NotIn");
        }
        requirements.add(new Requirement(key, values, operator.equals("NotIn") || operator.equals("DoesNotExist")));
    }

    private void checkKey(String key, String path) {
        if (!LabelSyntax.isKey(key)) {
            invalid(path, quoted(key) + " is not a valid label key", LabelSyntax.KEY_RULE);
        }
    }

    private void checkValue(String value, String path) {
        if (!LabelSyntax.isValue(value)) {
            invalid(path, quoted(value) + " is not a valid label value", LabelSyntax.VALUE_RULE);
        }
    }

    private void invalid(String path, String message, String fix) {
        problems.add(Problem.invalid(path, message, fix));
    }
}
