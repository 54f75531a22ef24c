package io.fleetgate.rollout.explain;

import io.fleetgate.api.solar.ReleaseSpec;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.selector.Selector;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.core.text.DnsLabel;
import io.fleetgate.rollout.binding.Lifecycle;
import io.fleetgate.rollout.conflict.Candidate;
import io.fleetgate.rollout.conflict.Fallback;
import io.fleetgate.rollout.reference.References;
import io.fleetgate.rollout.resolution.Rejection;
import io.fleetgate.rollout.resolution.TargetResolution;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Lists possible fixes for one rejection: changes to the losing release, changes to the winner, and missing objects to
 * create. A step may not be enough by itself; {@link FixSearch} verifies it.
 */
final class CandidateFixSteps {
    private final Snapshot snapshot;
    private final Fallback fallback;
    private final TargetResolution resolution;
    private final Rejection rejection;
    private final List<FixStep> steps = new ArrayList<>();

    private CandidateFixSteps(Snapshot snapshot, Fallback fallback, TargetResolution resolution, Rejection rejection) {
        this.snapshot = snapshot;
        this.fallback = fallback;
        this.resolution = resolution;
        this.rejection = rejection;
    }

    /** Returns the steps, the most likely first. Empty if a missing object has to be created first. */
    static List<FixStep> of(Snapshot snapshot, Fallback fallback, TargetResolution resolution, Rejection rejection) {
        CandidateFixSteps considered = new CandidateFixSteps(snapshot, fallback, resolution, rejection);
        considered.consider();
        return considered.steps.stream().distinct().toList();
    }

    private void consider() {
        switch (rejection.reason()) {
            case LOWER_PRIORITY, TIE_BROKEN_BY_NAME -> {
                considerPriority();
                deleteWinner();
            }
            case ANTI_AFFINITY -> {
                considerPriority();
                competitor().ifPresent(this::considerAntiAffinity);
                deleteWinner();
            }
            case INVALID_ANTI_AFFINITY -> steps.add(FixSteps.removeAntiAffinity(rejection.release()));
            case TARGET_NOT_GRANTED ->
                steps.add(FixSteps.createGrant(
                        snapshot,
                        SolarKinds.RELEASE_BINDING,
                        rejection.binding().namespace(),
                        SolarKinds.TARGET,
                        resolution.target().namespace()));
            case COMPONENT_VERSION_NOT_GRANTED ->
                steps.add(FixSteps.createGrant(
                        snapshot,
                        SolarKinds.RELEASE,
                        rejection.release().namespace(),
                        SolarKinds.COMPONENT_VERSION,
                        componentVersion().namespace()));
            case COMPONENT_VERSION_NOT_FOUND -> {
                String uniqueName = release().spec().uniqueName();
                if (!uniqueName.isEmpty()) {
                    steps.add(FixSteps.createComponentVersion(componentVersion(), uniqueName));
                }
            }
            case NO_UNIQUE_NAME -> {
                if (DnsLabel.isValid(rejection.release().name())) {
                    steps.add(FixSteps.setUniqueName(
                            rejection.release(), rejection.release().name()));
                }
            }
            case RELEASE_NOT_FOUND -> {}
        }
    }

    /** Raises the loser's priority as far as needed. If no priority is enough, lowers the winner's instead. */
    private void considerPriority() {
        Candidate loser = loser();
        PrioritySearch search = new PrioritySearch(resolution.candidates(), fallback, loser);
        search.toBeAccepted()
                .ifPresentOrElse(
                        priority -> steps.add(raise(loser, priority)),
                        () -> search.toComeFirst()
                                .ifPresentOrElse(
                                        priority -> raiseAbove(loser, priority),
                                        () -> competitor().ifPresent(winner -> lower(winner, loser))));
    }

    private void raiseAbove(Candidate loser, int priority) {
        if (priority > loser.priority()
                && competitor().filter(this::isOfTheSameName).isPresent()) {
            steps.add(raise(loser, priority));
        }
    }

    private FixStep raise(Candidate loser, int priority) {
        return FixSteps.setPriority(loser, priority, tie(priority));
    }

    private void lower(Candidate winner, Candidate loser) {
        boolean loserSortsFirst = loser.binding().compareTo(winner.binding()) < 0;
        if (loserSortsFirst && winner.priority() > loser.priority()) {
            steps.add(FixSteps.setPriority(winner, loser.priority(), ""));
        } else if (loser.priority() > Integer.MIN_VALUE) {
            steps.add(FixSteps.setPriority(winner, loser.priority() - 1, ""));
        }
    }

    private String tie(int priority) {
        return competitor()
                .filter(winner -> winner.priority() == priority)
                .map(winner -> ", which ties with Release " + winner.release() + ", and its binding "
                        + rejection.binding() + " sorts first")
                .orElse("");
    }

    private void considerAntiAffinity(Candidate winner) {
        Candidate loser = loser();
        considerRule(loser, winner);
        considerRule(winner, loser);
    }

    private void considerRule(Candidate owner, Candidate matched) {
        if (owner.antiAffinity() instanceof Selector rule && rule.matches(matched.labels())) {
            steps.add(FixSteps.removeAntiAffinity(owner.release()));
            rule.mismatches().forEach(edit -> steps.add(FixSteps.editLabel(matched.release(), edit)));
        }
    }

    /** Skips a binding that a Profile would recreate, or whose deletion would be blocked. */
    private void deleteWinner() {
        competitor()
                .map(Candidate::binding)
                .flatMap(binding -> snapshot.find(SolarKinds.RELEASE_BINDING, binding))
                .filter(binding -> binding.metadata().ownerReferences().isEmpty())
                .filter(binding -> Lifecycle.holders(snapshot, binding).isEmpty())
                .ifPresent(binding -> steps.add(FixSteps.deleteBinding(binding.key())));
    }

    private boolean isOfTheSameName(Candidate other) {
        return other.uniqueName().equals(loser().uniqueName());
    }

    private Candidate loser() {
        return rejection.candidate().orElseThrow();
    }

    private Optional<Candidate> competitor() {
        return rejection
                .by()
                .flatMap(by -> resolution.candidates().stream()
                        .filter(candidate -> candidate.binding().equals(by))
                        .findFirst());
    }

    private FleetObject<ReleaseSpec> release() {
        return snapshot.find(SolarKinds.RELEASE, rejection.release()).orElseThrow();
    }

    private ObjectKey componentVersion() {
        return References.componentVersion(release());
    }
}
