package io.fleetgate.rollout.blastradius;

import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.rule.policy.BlastRadiusLimits;
import io.fleetgate.core.store.Change;
import io.fleetgate.rollout.impact.ChangeImpact;
import io.fleetgate.rollout.impact.Transition;
import io.fleetgate.rollout.resolution.ResolvedFleet;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Limits the number of targets from which one change may undeploy a release. Exceeding the limit of an existing Profile
 * is an error, unless the object carries the {@linkplain Approval approval} of exactly that loss.
 */
public final class BlastRadius {
    private final BlastRadiusLimits limits;

    public BlastRadius(BlastRadiusLimits limits) {
        this.limits = limits;
    }

    /** Whether a change that affects this many targets can exceed the limit of any Profile. */
    public boolean canBeExceeded(int reached) {
        return reached > limits.targets();
    }

    /**
     * Returns an error for each Profile whose limit the change exceeds. If the rest of the change set repairs the loss,
     * returns a warning instead: the change is denied only if it is applied before the others.
     *
     * @param alone the impact of the change by itself
     * @param together the impact of the whole change set on the targets that the change affects
     */
    public List<Problem> problems(ChangeImpact alone, ChangeImpact together) {
        SortedSet<Undeployed> loss = Undeployed.of(alone.transitions());
        List<ProfileLoss> exceeding = ProfileLoss.exceeding(alone.base(), loss, limits);
        if (exceeding.isEmpty()) {
            return List.of();
        }
        String digest = Approval.digest(alone.change(), loss);
        String given = Approval.given(alone.change());
        if (given.equals(digest)) {
            return List.of();
        }
        SortedSet<Undeployed> lasting = Undeployed.of(together.transitions());
        return exceeding.stream()
                .map(profile -> problem(profile, lasts(profile, lasting), alone.change(), given, digest))
                .toList();
    }

    /**
     * Finds a loss that exceeds the limit for the whole change set but not for any single change.
     *
     * @param together the transitions of all targets under the change set
     * @param alone the impact of each change by itself; consumed only if the set exceeds a limit
     */
    public Optional<AccumulatedLoss> accumulated(
            ResolvedFleet base, Collection<Transition> together, Stream<ChangeImpact> alone) {
        List<ProfileLoss> exceeding = ProfileLoss.exceeding(base, Undeployed.of(together), limits);
        if (exceeding.isEmpty()) {
            return Optional.empty();
        }
        Set<ObjectKey> byOne = alone.flatMap(
                        impact -> ProfileLoss.exceeding(base, Undeployed.of(impact.transitions()), limits).stream())
                .map(ProfileLoss::profile)
                .collect(Collectors.toSet());
        List<ProfileLoss> bySeveral = exceeding.stream()
                .filter(loss -> !byOne.contains(loss.profile()))
                .sorted(Comparator.comparingInt(ProfileLoss::count).reversed().thenComparing(ProfileLoss::profile))
                .toList();
        return bySeveral.stream().findFirst().map(largest -> accumulated(largest, bySeveral.size() - 1));
    }

    private static AccumulatedLoss accumulated(ProfileLoss largest, int others) {
        return new AccumulatedLoss(
                largest.profile(),
                Problem.warning(
                        "",
                        Reason.BLAST_RADIUS,
                        "together, the documents undeploy " + largest.phrase()
                                + (others == 0 ? "" : "; other Profiles exceed their limits too"),
                        "admission checks one object at a time, so it will not stop this"));
    }

    private static boolean lasts(ProfileLoss loss, SortedSet<Undeployed> lasting) {
        SortedSet<Undeployed> both = new TreeSet<>(loss.undeployed());
        both.retainAll(lasting);
        return loss.on(both).isExceeding();
    }

    private static Problem problem(ProfileLoss loss, boolean lasts, Change change, String given, String digest) {
        String path = given.isEmpty() ? "" : Approval.PATH;
        String message = "undeploys " + loss.phrase()
                + (given.isEmpty() ? "" : "; the existing approval is for a different change");
        return (lasts
                        ? Problem.error(
                                path,
                                Reason.BLAST_RADIUS,
                                message,
                                "split the change into smaller steps, or " + approve(change, digest))
                        : Problem.warning(
                                path,
                                Reason.BLAST_RADIUS,
                                "applied alone, " + message,
                                "apply its replacement first, or " + approve(change, digest)))
                .approvedBy(digest);
    }

    private static String approve(Change change, String digest) {
        String annotation = Approval.ANNOTATION + ": " + digest;
        return change instanceof Change.Delete
                ? "approve it with the annotation " + annotation + " on the stored object"
                : "approve it with the annotation " + annotation;
    }
}
