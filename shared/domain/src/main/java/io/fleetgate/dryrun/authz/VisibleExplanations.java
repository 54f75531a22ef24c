package io.fleetgate.dryrun.authz;

import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.dryrun.plan.PlanBudget;
import io.fleetgate.rollout.binding.SkippedProfile;
import io.fleetgate.rollout.conflict.Candidate;
import io.fleetgate.rollout.explain.BindingOutcome;
import io.fleetgate.rollout.explain.Placement;
import io.fleetgate.rollout.explain.PlacementSummary;
import io.fleetgate.rollout.explain.SuggestedFix;
import io.fleetgate.rollout.explain.TargetExplanation;
import io.fleetgate.rollout.resolution.Rejection;
import io.fleetgate.rollout.resolution.ResolvedFleet;
import io.fleetgate.rollout.resolution.RolloutPolicy;
import io.fleetgate.rollout.resolution.TargetResolution;
import io.fleetgate.rollout.selection.Selection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Builds explanations filtered by the caller's permissions. */
public record VisibleExplanations(
        Snapshot whole, RolloutPolicy policy, CallerPermissions permissions, Deadline time, PlanBudget budget) {
    /**
     * Explains a target.
     *
     * @param maxFixes the number of rejected bindings for which fixes are suggested
     */
    public TargetExplanation target(ObjectKey target, int maxFixes) {
        TargetExplanation all = TargetExplanation.of(fleet(whole), target, maxFixes);
        Snapshot visible = new VisibleFleet(whole, permissions, time, budget).around(List.of(target.namespace()));
        return visible.equals(whole)
                ? all
                : shown(
                        all,
                        TargetExplanation.of(fleet(visible), target, maxFixes).outcomes());
    }

    /** The placement of a Profile or Release on the targets that the caller may read. */
    public PlacementSummary placement(Function<ResolvedFleet, PlacementSummary> summarize) {
        ResolvedFleet fleet = fleet(whole);
        PlacementSummary all = summarize.apply(fleet);
        if (permissions.isUnlimited()) {
            return all;
        }
        List<Placement> accepted = shown(all.accepted(), fleet);
        List<Placement> rejected = shown(all.rejected(), fleet);
        VisibleResolutions resolutions = new VisibleResolutions(permissions);
        List<ObjectKey> waiting =
                all.waiting().stream().filter(resolutions::shows).toList();
        SortedMap<ObjectKey, Selection.Skipped> skipped = new TreeMap<>(all.skipped());
        skipped.keySet().removeIf(target -> !resolutions.shows(target));
        List<PlacementSummary.Stage> stages = all.stages().stream()
                .map(stage -> new PlacementSummary.Stage(
                        stage.name(),
                        stage.isReached(),
                        stage.targets().stream().filter(resolutions::shows).toList()))
                .toList();
        boolean isAll = accepted.equals(all.accepted())
                && rejected.equals(all.rejected())
                && waiting.equals(all.waiting())
                && skipped.equals(all.skipped());
        return isAll
                ? all
                : new PlacementSummary(
                        all.object(),
                        all.note().isEmpty() ? CallerPermissions.HIDDEN : all.note() + "; " + CallerPermissions.HIDDEN,
                        accepted,
                        rejected,
                        waiting,
                        skipped,
                        stages);
    }

    private List<Placement> shown(List<Placement> all, ResolvedFleet fleet) {
        VisibleResolutions resolutions = new VisibleResolutions(permissions);
        return all.stream()
                .filter(each -> resolutions.shows(each.target()))
                .flatMap(each -> {
                    TargetResolution shown =
                            resolutions.of(fleet.target(each.target()).resolution());
                    return within(shown, each.outcome(), List.of())
                            .map(outcome -> Placement.of(shown, outcome, each.isPaused()))
                            .stream();
                })
                .toList();
    }

    private TargetExplanation shown(TargetExplanation all, List<BindingOutcome> derivable) {
        TargetResolution resolution = new VisibleResolutions(permissions).of(all.resolution());
        List<BindingOutcome> outcomes = all.outcomes().stream()
                .flatMap(outcome -> within(resolution, outcome, derivable).stream())
                .toList();
        List<SkippedProfile> skipped = all.skipped().stream()
                .filter(each ->
                        permissions.mayList(SolarKinds.PROFILE, each.profile().namespace()))
                .toList();
        Optional<TargetExplanation.Pause> pause = all.pause()
                .map(held -> new TargetExplanation.Pause(held.running().map(new VisibleResolutions(permissions)::of)));
        return outcomes.equals(all.outcomes()) && pause.equals(all.pause()) && skipped.equals(all.skipped())
                ? all
                : new TargetExplanation(resolution, outcomes, skipped, pause, CallerPermissions.HIDDEN);
    }

    private Optional<BindingOutcome> within(
            TargetResolution shown, BindingOutcome outcome, List<BindingOutcome> derivable) {
        Optional<Rejection> rejection = shown.rejection(outcome.binding().key());
        Optional<SuggestedFix> suggestion = outcome.suggestion().filter(_ -> derivable.contains(outcome));
        Optional<Candidate> candidate = outcome.candidate().map(new VisibleResolutions(permissions)::of);
        return rejection
                .map(Rejection::rule)
                .or(() -> candidate.filter(shown.accepted()::contains).map(shown::rule))
                .map(rule -> new BindingOutcome(outcome.binding(), candidate, rejection, rule, suggestion));
    }

    private ResolvedFleet fleet(Snapshot snapshot) {
        return new ResolvedFleet(snapshot, policy, time);
    }
}
