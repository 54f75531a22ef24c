package io.fleetgate.rollout.rules;

import io.fleetgate.core.rule.CelRule;
import java.util.function.UnaryOperator;

/** The checks of {@link io.fleetgate.core.selector.SelectorParser} in CEL. Unchanged entries always pass. */
final class SelectorCelRules {
    private static final String NAME = "[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?";

    private SelectorCelRules() {}

    static CelRule[] at(String path) {
        String labels = path + ".matchLabels";
        String everyLabel = "$.?" + labels + ".orValue({}).all(key, value, ";
        String expressions = path + ".matchExpressions";
        String every = "$.?" + expressions + ".orValue([]).all(i, entry, ";
        String old = "$old.?" + expressions + "[?i]";
        String operator = "entry.?operator.orValue('')";
        UnaryOperator<String> stays =
                field -> "(%s.hasValue() && %s.?%s == entry.?%s)".formatted(old, old, field, field);
        return new CelRule[] {
            new CelRule(
                    everyLabel + isKey("key") + ") || " + CelRule.isUnchanged(labels),
                    labels
                            + ": has an invalid label key; use [prefix/]name, where name has 1 to 63 letters, digits, '-', '_' or '.'"),
            new CelRule(
                    everyLabel + isValue("value") + " || $old.?" + labels + "[?key] == optional.of(value))",
                    labels + ": has an invalid label value; use at most 63 letters, digits, '-', '_' or '.'"),
            new CelRule(
                    every + isKey("entry.?key.orValue('')") + " || " + stays.apply("key") + ")",
                    expressions
                            + ": has an invalid label key; use [prefix/]name, where name has 1 to 63 letters, digits, '-', '_' or '.'"),
            new CelRule(
                    every + "entry.?values.orValue([]).all(j, value, " + isValue("value") + " || " + old
                            + ".?values[?j] == optional.of(value)))",
                    expressions + ": has an invalid label value; use at most 63 letters, digits, '-', '_' or '.'"),
            new CelRule(
                    every + operator + " in ['In', 'NotIn', 'Exists', 'DoesNotExist'] || " + stays.apply("operator")
                            + ")",
                    expressions + ": has an invalid selector operator; use In, NotIn, Exists or DoesNotExist"),
            new CelRule(
                    every + "!(" + operator
                            + " in (entry.?values.orValue([]).size() == 0 ? ['In', 'NotIn'] : ['Exists', 'DoesNotExist'])) || "
                            + stays.apply("operator") + " && " + stays.apply("values") + ")",
                    expressions
                            + ": In and NotIn need values, the other operators take none; correct the values or the operator")
        };
    }

    private static String isKey(String text) {
        return "%s.matches('^(%s/)?%s$') && string(%s).indexOf('/') <= 253"
                .formatted(text, CelRule.DNS_SUBDOMAIN, NAME, text);
    }

    private static String isValue(String text) {
        return text + ".matches('^(" + NAME + ")?$')";
    }
}
