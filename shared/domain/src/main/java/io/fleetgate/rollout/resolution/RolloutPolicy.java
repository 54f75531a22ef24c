package io.fleetgate.rollout.resolution;

import io.fleetgate.rollout.conflict.Fallback;

/**
 * The rollout settings of an installation. The webhook and the operator need the same settings, or previews will be
 * wrong.
 */
public record RolloutPolicy(Fallback fallback, UnmatchedHosts unmatchedHosts) {

    public static final RolloutPolicy DEFAULT = new RolloutPolicy(Fallback.NONE, UnmatchedHosts.PULL_ANONYMOUSLY);

    /** How to handle an artifact on a host for which the target has no RegistryBinding. */
    public enum UnmatchedHosts {
        PULL_ANONYMOUSLY,
        REFUSE
    }
}
