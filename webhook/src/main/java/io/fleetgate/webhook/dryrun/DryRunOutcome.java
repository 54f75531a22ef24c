package io.fleetgate.webhook.dryrun;

import io.fleetgate.dryrun.plan.Plan;

/** The outcome of a {@code /v1/dry-run} request, for metrics and the audit log. */
public enum DryRunOutcome {
    UNCHANGED,
    CHANGED,
    DENIED,
    /** HTTP 4xx: the request was rejected. */
    REFUSED,
    /** HTTP 5xx: the cache is not synced, the server is overloaded, or the deadline passed. */
    UNDECIDED;

    static DryRunOutcome of(Plan plan) {
        return switch (plan.outcome()) {
            case UNCHANGED -> UNCHANGED;
            case CHANGED -> CHANGED;
            case DENIED -> DENIED;
        };
    }
}
