package io.fleetgate.core.problem;

import io.fleetgate.core.text.PrintableText;
import java.util.Collection;
import java.util.function.Consumer;

/** Checks of one field that several kinds share. */
public final class FieldProblems {
    private FieldProblems() {}

    public static void requireSet(String value, String path, Consumer<Problem> problems) {
        if (value.isEmpty()) {
            problems.accept(Problem.error(path, Reason.REQUIRED, "must be set", "give it a value"));
        }
    }

    /** The message lists the allowed values in the given order. */
    public static void requireOneOf(String value, Collection<String> allowed, String path, Consumer<Problem> problems) {
        if (!allowed.contains(value)) {
            problems.accept(Problem.invalid(
                    path,
                    PrintableText.quoted(value) + " is not a supported value",
                    "write one of " + String.join(", ", allowed)));
        }
    }
}
