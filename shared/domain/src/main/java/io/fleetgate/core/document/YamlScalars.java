package io.fleetgate.core.document;

import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.core.document.scalar.NumberSyntax;
import io.fleetgate.core.document.scalar.Scalar;
import io.fleetgate.core.document.scalar.ScalarResolver;
import io.fleetgate.core.problem.Reason;
import org.yaml.snakeyaml.events.ScalarEvent;

/** Scalars of a YAML document as JSON values and as keys, where numbers and booleans become strings. */
final class YamlScalars {
    private final Budget budget;

    YamlScalars(Budget budget) {
        this.budget = budget;
    }

    Scalar resolve(ScalarEvent event, int line) throws DocumentException {
        String value = event.getValue();
        budget.checkText(line, value);
        if (!Utf8.isWellFormed(value)) {
            throw DocumentException.syntax(
                    line, "has an escape sequence for an unpaired surrogate", "write the character itself");
        }
        boolean plain = event.getImplicit().canOmitTagInPlainScalar();
        if (plain && NumberSyntax.looksDecimal(value)) {
            budget.checkNumber(line, value);
        }
        Scalar scalar = ScalarResolver.resolve(event.getTag(), value, plain);
        if (scalar == null) {
            throw DocumentException.syntax(
                    line, "has a value that does not match its tag", "correct the value or remove the tag");
        }
        return scalar;
    }

    static JsonNode json(Scalar scalar, int line) throws DocumentException {
        return scalar.json()
                .orElseThrow(() -> new DocumentException(
                        line, Reason.INVALID, "contains a number that JSON cannot represent", "write a finite number"));
    }

    static String key(Scalar scalar, int line) throws DocumentException {
        return scalar.key().orElseThrow(() -> noKey(line));
    }

    /** Converts the value of an alias to a key. */
    static String key(JsonNode node, int line) throws DocumentException {
        if (!node.isTextual() && !node.isBoolean() && !node.isIntegralNumber()) {
            throw noKey(line);
        }
        return node.asText();
    }

    private static DocumentException noKey(int line) {
        return DocumentException.syntax(
                line, "has a map key that cannot be a string", "use a string, a number or a boolean as the key");
    }
}
