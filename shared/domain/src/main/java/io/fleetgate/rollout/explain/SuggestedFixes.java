package io.fleetgate.rollout.explain;

import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.rollout.conflict.Candidate;
import io.fleetgate.rollout.resolution.Rejection;
import io.fleetgate.rollout.resolution.ResolvedFleet;
import io.fleetgate.rollout.resolution.TargetResolution;
import java.util.List;
import java.util.Optional;

/** Suggests fixes for the rejected bindings of one target. */
public final class SuggestedFixes {
    private final ResolvedFleet fleet;
    private final TargetResolution resolution;

    public SuggestedFixes(ResolvedFleet fleet, ObjectKey target) {
        this.fleet = fleet;
        this.resolution = fleet.target(target).resolution();
    }

    public SuggestedFix of(Rejection rejection) {
        Optional<Candidate> running = resolution.accepted().stream()
                .filter(accepted -> accepted.release().equals(rejection.release()))
                .findFirst();
        if (running.isPresent()) {
            return new SuggestedFix(
                    List.of(),
                    "Release " + rejection.release() + " is already accepted through binding "
                            + running.get().binding());
        }
        if (lostToSameRelease(rejection)) {
            return new SuggestedFix(
                    List.of(),
                    "binding " + rejection.by().orElseThrow()
                            + " of the same Release takes precedence; fix that binding");
        }
        List<VerifiedFix> fixes =
                new FixSearch(fleet, resolution.target(), rejection.binding()).search(resolution, rejection);
        return new SuggestedFix(fixes, note(rejection, fixes));
    }

    /** Whether a binding lost to another binding of the same release, so that editing the release cannot help. */
    private boolean lostToSameRelease(Rejection rejection) {
        return resolution.candidates().stream()
                .filter(candidate -> candidate.release().equals(rejection.release()))
                .anyMatch(candidate ->
                        rejection.by().filter(candidate.binding()::equals).isPresent());
    }

    private String note(Rejection rejection, List<VerifiedFix> fixes) {
        return switch (rejection.reason()) {
            case LOWER_PRIORITY, TIE_BROKEN_BY_NAME, ANTI_AFFINITY -> aboutPriority(rejection, fixes);
            case RELEASE_NOT_FOUND ->
                rejection.release().name().isEmpty()
                        ? "name a Release in spec.releaseRef.name"
                        : "create Release " + rejection.release()
                                + "; whether it is deployed then depends on its priority, labels and anti-affinity";
            case COMPONENT_VERSION_NOT_FOUND ->
                fixes.isEmpty()
                        ? "create the ComponentVersion; whether the Release is deployed then depends on the Component that it refers to"
                        : "";
            case INVALID_ANTI_AFFINITY, TARGET_NOT_GRANTED, COMPONENT_VERSION_NOT_GRANTED, NO_UNIQUE_NAME ->
                fixes.isEmpty() ? "no fix was found" : "";
        };
    }

    /** Explains why raising the priority does not help, because users try that first. */
    private String aboutPriority(Rejection rejection, List<VerifiedFix> fixes) {
        Candidate loser = rejection.candidate().orElseThrow();
        if (new PrioritySearch(resolution.candidates(), fleet.policy().fallback(), loser)
                .toBeAccepted()
                .isPresent()) {
            return "";
        }
        String because = loser.priority() == Integer.MAX_VALUE
                ? "its priority is already the maximum"
                : "raising its priority cannot help: at " + Integer.MAX_VALUE + ", "
                        + ruleWithTheHighestPriority(loser);
        return fixes.isEmpty() ? because + "; no fix was found" : because;
    }

    private String ruleWithTheHighestPriority(Candidate loser) {
        Snapshot raised = FixSteps.setPriority(loser, Integer.MAX_VALUE, "").applied(fleet.snapshot());
        return fleet.over(raised)
                .target(resolution.target())
                .resolution()
                .rejection(loser.binding())
                .map(Rejection::rule)
                .orElseThrow();
    }
}
