package io.fleetgate.rollout.explain;

import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.rollout.binding.EffectiveBinding;
import io.fleetgate.rollout.binding.SkippedProfile;
import io.fleetgate.rollout.change.ReleaseChange;
import io.fleetgate.rollout.chart.PausedCharts;
import io.fleetgate.rollout.conflict.Candidate;
import io.fleetgate.rollout.resolution.Rejection;
import io.fleetgate.rollout.resolution.ResolvedFleet;
import io.fleetgate.rollout.resolution.ResolvedTarget;
import io.fleetgate.rollout.resolution.TargetResolution;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Explains why a target accepts or rejects each of its bindings.
 *
 * @param outcomes all bindings: first the candidates in order of precedence, then those that cannot compete, by key
 * @param skipped the Profiles that select the target but create no binding for it
 * @param pause present if the target is paused
 * @param note set if something is omitted; otherwise empty
 */
public record TargetExplanation(
        TargetResolution resolution,
        List<BindingOutcome> outcomes,
        List<SkippedProfile> skipped,
        Optional<Pause> pause,
        String note) {

    /**
     * The pause of a target.
     *
     * @param running what the target has run since; empty if its RenderTasks are not known
     */
    public record Pause(Optional<TargetResolution> running) {}

    /** The changes that a paused target gets when it is unpaused. */
    public List<ReleaseChange> waiting() {
        return pause.flatMap(Pause::running)
                .map(running -> ReleaseChange.between(running, resolution))
                .orElse(List.of());
    }

    /**
     * Explains a target.
     *
     * @param maxFixes the number of rejected bindings, in order, for which fixes are suggested
     */
    public static TargetExplanation of(ResolvedFleet fleet, ObjectKey target, int maxFixes) {
        ResolvedTarget resolved = fleet.target(target);
        TargetResolution resolution = resolved.resolution();
        List<ObjectKey> order = inOrder(resolution);
        SuggestedFixes fixes = new SuggestedFixes(fleet, target);
        List<BindingOutcome> outcomes = new ArrayList<>();
        int losers = 0;
        for (EffectiveBinding binding : resolved.bindings().stream()
                .sorted(Comparator.comparingInt(binding -> order.indexOf(binding.key())))
                .toList()) {
            Optional<Rejection> rejection = resolution.rejection(binding.key());
            Optional<SuggestedFix> suggestion =
                    rejection.isPresent() && losers++ < maxFixes ? rejection.map(fixes::of) : Optional.empty();
            outcomes.add(outcome(resolution, binding, rejection, suggestion));
        }
        Optional<Pause> pause = resolved.isPaused()
                ? Optional.of(new Pause(PausedCharts.of(fleet, target).map(PausedCharts::running)))
                : Optional.empty();
        return new TargetExplanation(resolution, List.copyOf(outcomes), resolved.skipped(), pause, "");
    }

    private static List<ObjectKey> inOrder(TargetResolution resolution) {
        List<ObjectKey> keys = new ArrayList<>();
        resolution.candidates().forEach(candidate -> keys.add(candidate.binding()));
        resolution.rejected().stream()
                .filter(rejection -> rejection.candidate().isEmpty())
                .forEach(rejection -> keys.add(rejection.binding()));
        return keys;
    }

    private static BindingOutcome outcome(
            TargetResolution resolution,
            EffectiveBinding binding,
            Optional<Rejection> rejection,
            Optional<SuggestedFix> suggestion) {
        if (rejection.isPresent()) {
            return new BindingOutcome(
                    binding,
                    rejection.get().candidate(),
                    rejection,
                    rejection.get().rule(),
                    suggestion);
        }
        Candidate winner = resolution.accepted().stream()
                .filter(candidate -> candidate.binding().equals(binding.key()))
                .findFirst()
                .orElseThrow();
        return new BindingOutcome(binding, Optional.of(winner), rejection, resolution.rule(winner), suggestion);
    }
}
