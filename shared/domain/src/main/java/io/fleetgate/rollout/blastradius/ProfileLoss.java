package io.fleetgate.rollout.blastradius;

import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.text.FirstFew;
import java.util.SortedSet;

/**
 * The targets of a Profile that lose its release.
 *
 * @param targets number of targets of the Profile before the change
 * @param limit maximum number of targets that may lose the release without approval
 */
record ProfileLoss(ObjectKey profile, ObjectKey release, int targets, int limit, SortedSet<Undeployed> undeployed) {

    int count() {
        return undeployed.size();
    }

    boolean isExceeding() {
        return count() > limit;
    }

    /** Restricts the loss to some of the targets. */
    ProfileLoss on(SortedSet<Undeployed> some) {
        return new ProfileLoss(profile, release, targets, limit, some);
    }

    /** {@code Release apps/kyverno on 30 of the 40 targets of Profile apps/edge, more than the limit of 8: …}. */
    String phrase() {
        return "Release " + release + " on " + undeployed.size() + " of the " + targets + " targets of Profile "
                + profile
                + ", more than the limit of " + limit + ": "
                + FirstFew.of(undeployed.stream().map(Undeployed::target).toList());
    }
}
