package io.fleetgate.templates.engine.operation;

import io.fleetgate.templates.engine.budget.Meter;

/**
 * Finds substrings from left to right in linear time (Knuth-Morris-Pratt), charging the budget as it goes. {@link
 * String#indexOf(String)} can take quadratic time and cannot be interrupted.
 */
public final class Occurrences {
    private static final int NOT_FOUND = -1;
    private static final int CHARACTERS_PER_STEP = 16;

    /** The number of ints that take as much memory as one list element. */
    private static final int NUMBERS_PER_ELEMENT = 8;

    private final String text;
    private final String part;
    private final Meter meter;

    /** For each prefix of the part, the length of its longest proper suffix that is also a prefix. */
    private final int[] borders;

    private int position;

    /** The length of the partial match that ends at the current position. */
    private int matched;

    /** @param part must not be empty */
    public Occurrences(String text, String part, Meter meter) {
        if (part.isEmpty()) {
            throw new IllegalArgumentException("the search string is empty");
        }
        this.text = text;
        this.part = part;
        this.meter = meter;
        boolean fits = part.length() <= text.length();
        this.position = fits ? 0 : text.length();
        this.borders = fits ? borders() : new int[0];
    }

    /** The index of the first occurrence, or -1. */
    public static int first(String text, String part, Meter meter) {
        return part.isEmpty() ? 0 : new Occurrences(text, part, meter).next();
    }

    /** The index of the last occurrence, or -1. */
    public static int last(String text, String part, Meter meter) {
        if (part.isEmpty()) {
            return text.length();
        }
        Occurrences occurrences = new Occurrences(text, part, meter);
        int last = NOT_FOUND;
        for (int next = occurrences.next(); next != NOT_FOUND; next = occurrences.next()) {
            last = next;
        }
        return last;
    }

    /** The index of the next non-overlapping occurrence, or -1. */
    public int nextApart() {
        matched = 0;
        return next();
    }

    private int next() {
        while (position < text.length()) {
            charge(position);
            matched = longer(borders, matched, text.charAt(position++));
            if (matched == part.length()) {
                matched = borders[matched - 1];
                return position - part.length();
            }
        }
        return NOT_FOUND;
    }

    private int[] borders() {
        meter.elements(part.length() / NUMBERS_PER_ELEMENT);
        int[] found = new int[part.length()];
        for (int end = 1; end < found.length; end++) {
            charge(end);
            found[end] = longer(found, found[end - 1], part.charAt(end));
        }
        return found;
    }

    /** Extends a partial match by one character and returns its new length. */
    private int longer(int[] known, int length, char next) {
        int kept = length;
        while (kept > 0 && part.charAt(kept) != next) {
            kept = known[kept - 1];
        }
        return part.charAt(kept) == next ? kept + 1 : 0;
    }

    private void charge(int at) {
        if (at % CHARACTERS_PER_STEP == 0) {
            meter.step();
        }
    }
}
