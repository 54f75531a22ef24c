package io.fleetgate.templates.rules;

import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.text.PrintableText;
import java.util.Collection;
import java.util.function.Consumer;

/** Field errors shared by several parts of a config. */
final class FieldProblems {
    private FieldProblems() {}

    static void requireSet(String value, String path, Consumer<Problem> problems) {
        if (value.isEmpty()) {
            problems.accept(Problem.error(path, Reason.REQUIRED, "must be set", "give it a value"));
        }
    }

    /** @param allowed in the order in which the message lists them */
    static void requireOneOf(String value, Collection<String> allowed, String path, Consumer<Problem> problems) {
        if (!allowed.contains(value)) {
            problems.accept(invalid(
                    path,
                    PrintableText.quoted(value) + " is not a supported value",
                    "write one of " + String.join(", ", allowed)));
        }
    }

    static Problem invalid(String path, String message, String fix) {
        return Problem.error(path, Reason.INVALID, message, fix);
    }
}
