package io.fleetgate.core.queue;

/** How soon a key is reconciled, the soonest first. */
public enum Priority {
    /** A user has changed something that affects few targets. */
    URGENT,

    /** Work that has begun, or that other work waits for. It comes first, so that a rollout finishes target by target. */
    STARTED,

    /** The targets of a large rollout, status counts, cleanup and resyncs. */
    NORMAL;

    /** The sooner of two priorities. */
    public Priority or(Priority other) {
        return compareTo(other) <= 0 ? this : other;
    }
}
