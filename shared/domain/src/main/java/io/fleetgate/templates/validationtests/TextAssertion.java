package io.fleetgate.templates.validationtests;

import io.fleetgate.api.haptic.Assertion;
import io.fleetgate.core.text.PrintableText;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Evaluates assertions on one text. */
final class TextAssertion {
    private static final int SHOWN = 100;

    private final SearchPattern search;

    TextAssertion(SearchPattern search) {
        this.search = search;
    }

    /** Why the assertion fails, or empty. */
    Optional<String> failure(Assertion assertion, String text) {
        return switch (assertion.type()) {
            case "contains" ->
                failure(search.first(assertion.pattern(), text).isPresent(), "no match for " + assertion.pattern());
            case "not_contains" ->
                failure(
                        search.first(assertion.pattern(), text).isEmpty(),
                        "unexpected match for " + assertion.pattern());
            case "match_count" -> matchCount(assertion, text);
            case "equals" ->
                failure(
                        text.equals(assertion.expected()),
                        "is " + shown(text) + " instead of " + shown(assertion.expected()));
            case "match_order" -> matchOrder(assertion.patterns(), text);
            default -> throw new InvalidAssertionException("unknown assertion type " + assertion.type());
        };
    }

    private Optional<String> matchCount(Assertion assertion, String text) {
        int expected = count(assertion.expected());
        int found = search.count(assertion.pattern(), text);
        return failure(found == expected, found + " matches of " + assertion.pattern() + " instead of " + expected);
    }

    private static int count(String expected) {
        try {
            return Integer.parseInt(expected.strip());
        } catch (NumberFormatException e) {
            throw new InvalidAssertionException("expects \"" + expected + "\" matches, which is not a whole number");
        }
    }

    private Optional<String> matchOrder(List<String> patterns, String text) {
        if (patterns.isEmpty()) {
            throw new InvalidAssertionException("lists no patterns");
        }
        int before = 0;
        for (int i = 0; i < patterns.size(); i++) {
            OptionalInt found = search.first(patterns.get(i), text);
            if (found.isEmpty()) {
                return Optional.of("no match for pattern " + (i + 1) + ", " + patterns.get(i));
            }
            if (found.getAsInt() < before) {
                return Optional.of("pattern " + (i + 1) + ", " + patterns.get(i)
                        + ", matches earlier than the previous pattern, " + patterns.get(i - 1));
            }
            before = found.getAsInt();
        }
        return Optional.empty();
    }

    private static Optional<String> failure(boolean holds, String failure) {
        return holds ? Optional.empty() : Optional.of(failure);
    }

    private static String shown(String text) {
        return "\"" + PrintableText.truncated(text, SHOWN) + "\"";
    }
}
