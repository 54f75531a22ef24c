package io.fleetgate.templates.engine.budget;

import io.fleetgate.templates.engine.error.DeadlineExceededException;
import io.fleetgate.templates.engine.error.TemplateException;
import java.util.function.BooleanSupplier;

/**
 * Tracks the {@link RenderLimits} of one rendering across all its entries. Callers charge it before they allocate. Not
 * thread-safe.
 */
public final class Meter {
    private static final int STEPS_PER_DEADLINE_CHECK = 256;
    private static final int CHARACTERS_PER_STEP = 16;

    /** The approximate memory of a list or map element, in characters. */
    private static final int CHARACTERS_PER_ELEMENT = 16;

    /** The approximate memory overhead of a map, in elements. */
    private static final int ELEMENTS_PER_MAP = 6;

    private final RenderLimits limits;
    private final BooleanSupplier outOfTime;
    private long steps;
    private long nextDeadlineCheck;
    private long built;
    private long kept;
    private int depth;

    /** @param outOfTime whether the caller's deadline has passed; polled every few microseconds */
    public Meter(RenderLimits limits, BooleanSupplier outOfTime) {
        this.limits = limits;
        this.outOfTime = outOfTime;
    }

    public void step() {
        steps(1);
    }

    public void steps(long count) {
        steps += count;
        if (steps > limits.steps()) {
            throw TemplateException.limit("takes more than " + limits.steps() + " steps");
        }
        if (steps >= nextDeadlineCheck) {
            nextDeadlineCheck = steps + STEPS_PER_DEADLINE_CHECK;
            if (outOfTime.getAsBoolean()) {
                throw new DeadlineExceededException();
            }
        }
    }

    /** Charges for scanning characters without allocating. */
    public void read(long characters) {
        steps(characters / CHARACTERS_PER_STEP);
    }

    /** Charges for a new string. */
    public void text(long characters) {
        grow(0, characters);
    }

    /** Charges for appending to a string. */
    public void grow(long length, long more) {
        if (length + more > limits.text()) {
            throw TemplateException.limit("builds a string of more than " + limits.text() + " characters");
        }
        built(more);
    }

    /** Charges for the elements of a list or map. */
    public void elements(long count) {
        steps(count);
        built(count * CHARACTERS_PER_ELEMENT);
    }

    /** Charges for a new map and its entries. */
    public void map(long entries) {
        elements(ELEMENTS_PER_MAP + entries);
    }

    /** Charges for appending to an output. Finished outputs count towards the same limit. */
    public void output(long length, long more) {
        if (kept + length + more > limits.output()) {
            throw TemplateException.limit("writes more than " + limits.output() + " characters"
                    + (kept == 0 ? "" : ", including the output of earlier templates"));
        }
        built(more);
    }

    /** Records a finished output, which is retained until the rendering ends. */
    public void keep(long characters) {
        kept += characters;
    }

    /** Whether an output of this length can grow by {@code more} characters. */
    public boolean hasRoom(long length, long more) {
        return kept + length + more <= limits.output();
    }

    /** The total charged so far. */
    public Cost cost() {
        return new Cost(steps, built);
    }

    /** Whether the remaining budget covers the cost. */
    public boolean canCharge(Cost more) {
        return steps + more.steps() <= limits.steps() && built + more.built() <= limits.built();
    }

    /** Charges the recorded cost of replayed work. */
    public void pay(Cost recorded) {
        built += recorded.built();
        steps(recorded.steps());
    }

    public void enter() {
        if (++depth > limits.depth()) {
            throw TemplateException.limit("is nested deeper than " + limits.depth() + " levels");
        }
    }

    public void leave() {
        depth--;
    }

    public int depth() {
        return depth;
    }

    /** Restores the nesting depth after a recoverable failure. */
    public void returnTo(int earlierDepth) {
        depth = earlierDepth;
    }

    /** Checks the call depth of snippets and macros. */
    public void calls(int count) {
        if (count > limits.calls()) {
            throw TemplateException.limit("nests snippet and macro calls deeper than " + limits.calls() + " levels");
        }
    }

    private void built(long units) {
        built += units;
        if (built > limits.built()) {
            throw TemplateException.limit("builds strings of more than " + limits.built() + " characters in total");
        }
        read(units);
    }
}
