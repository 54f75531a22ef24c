package io.fleetgate.tenancy.ceiling;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.api.Quantity;
import io.fleetgate.core.object.FieldName;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.selector.LabelSyntax;
import io.fleetgate.core.text.PrintableText;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Maps from resource name to quantity. */
final class Amounts {

    private Amounts() {}

    /** Converts the quantities in a field to canonical form. Invalid values are left unchanged. */
    static void normalize(JsonNode parent, String field) {
        if (parent.get(field) instanceof ObjectNode amounts) {
            amounts.properties()
                    .forEach(entry -> Quantity.of(entry.getValue())
                            .ifPresent(amount -> entry.setValue(amounts.textNode(amount.toString()))));
        }
    }

    /**
     * Reports invalid resource names and quantities.
     *
     * @param standard the names that need no domain prefix
     */
    static void check(JsonNode amounts, String path, Pattern standard, Consumer<Problem> problems) {
        amounts.forEachEntry((name, amount) -> {
            String where = FieldName.below(path, name);
            if (!isQualified(name)
                    && !(LabelSyntax.isKey(name) && standard.matcher(name).matches())) {
                problems.accept(Problem.invalid(
                        where,
                        "is not a supported resource name",
                        "use a standard name such as cpu or memory, or one with a prefix such as example.com/gpu"));
            }
            if (Quantity.of(amount).isEmpty()) {
                problems.accept(Problem.invalid(
                        where,
                        PrintableText.quoted(amount.isValueNode() ? amount.asText() : amount.toString())
                                + " is not a quantity between 0 and 2^63",
                        "write one such as 10, 500m or 4Gi"));
            }
        });
    }

    /** Returns true for an extended resource, which must be an integer and cannot be overcommitted. */
    static boolean isExtended(String name) {
        return isQualified(name) && !name.contains("kubernetes.io/") && !name.startsWith("requests.");
    }

    static boolean isQualified(String name) {
        return name.contains("/") && LabelSyntax.isKey(name);
    }
}
