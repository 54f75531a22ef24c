package io.fleetgate.rollout.blastradius;

import io.fleetgate.api.solar.ProfileSpec;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.rule.policy.BlastRadiusLimits;
import io.fleetgate.core.text.FirstFew;
import io.fleetgate.rollout.binding.ProfileSelection;
import io.fleetgate.rollout.binding.ProfileTargets;
import io.fleetgate.rollout.resolution.ResolvedFleet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The targets of a Profile that lose its release.
 *
 * @param targets number of targets of the Profile before the change
 * @param limit maximum number of targets that may lose the release without approval
 */
record ProfileLoss(ObjectKey profile, ObjectKey release, int targets, int limit, SortedSet<Undeployed> undeployed) {

    /**
     * Returns the Profiles whose loss exceeds their limit, sorted by release and Profile.
     *
     * @throws io.fleetgate.core.store.UndecidableException if the fleet's deadline has passed
     */
    static List<ProfileLoss> exceeding(ResolvedFleet before, SortedSet<Undeployed> loss, BlastRadiusLimits limits) {
        List<ProfileLoss> exceeding = new ArrayList<>();
        Map<ObjectKey, SortedSet<Undeployed>> byRelease = loss.stream()
                .collect(Collectors.groupingBy(
                        Undeployed::release, TreeMap::new, Collectors.toCollection(TreeSet::new)));
        byRelease.forEach((release, undeployed) -> {
            if (undeployed.size() > limits.targets()) {
                ProfileSelection.rollingOut(before.snapshot(), release).stream()
                        .map(profile -> lossOf(before, profile, undeployed, limits))
                        .filter(ProfileLoss::isExceeding)
                        .forEach(exceeding::add);
            }
        });
        return exceeding;
    }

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

    private static ProfileLoss lossOf(
            ResolvedFleet before,
            FleetObject<ProfileSpec> profile,
            SortedSet<Undeployed> loss,
            BlastRadiusLimits limits) {
        before.deadline().check();
        ProfileTargets targets = ProfileTargets.of(before.snapshot(), profile);
        SortedSet<Undeployed> ofProfile = loss.stream()
                .filter(lost -> targets.contains(lost.target())
                        || before.target(lost.target()).isPaused())
                .collect(Collectors.toCollection(TreeSet::new));
        // A paused target still runs the release, although the Profile may have stopped binding it.
        int count = targets.count()
                + (int) ofProfile.stream()
                        .filter(lost -> !targets.contains(lost.target()))
                        .count();
        return new ProfileLoss(profile.key(), ProfileSelection.release(profile), count, limits.of(count), ofProfile);
    }
}
