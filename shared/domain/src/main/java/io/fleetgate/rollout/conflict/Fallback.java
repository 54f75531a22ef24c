package io.fleetgate.rollout.conflict;

/** What happens to a unique name whose winner is excluded by anti-affinity. */
public enum Fallback {
    /** Nothing is deployed for the name. This is the upstream behaviour. */
    NONE,
    /** The next candidate for the name competes instead, at its own priority. */
    RUNNER_UP
}
