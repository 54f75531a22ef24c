package io.fleetgate.dryrun.authz;

import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.dryrun.plan.StagePlan;
import io.fleetgate.dryrun.plan.TargetPlan;
import io.fleetgate.dryrun.plan.TargetScope;
import io.fleetgate.rollout.conflict.Candidate;
import io.fleetgate.rollout.resolution.Rejection;
import io.fleetgate.rollout.resolution.TargetResolution;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Filters resolutions to the bindings that the caller may read together with their releases. A winner is named only if
 * it is visible too.
 */
record VisibleResolutions(CallerPermissions permissions) {
    TargetResolution of(TargetResolution whole) {
        TargetResolution bound = withReadableBindings(whole);
        return new TargetResolution(
                bound.target(),
                bound.accepted().stream().map(this::of).toList(),
                bound.rejected().stream()
                        .map(each -> new Rejection(
                                each.binding(),
                                each.release(),
                                each.candidate().map(this::of),
                                each.reason(),
                                each.by(),
                                each.rule()))
                        .toList());
    }

    /** Version and chart are shown only to a caller who may list the ComponentVersion. */
    Candidate of(Candidate candidate) {
        return permissions.mayList(
                        SolarKinds.COMPONENT_VERSION,
                        candidate.content().componentVersion().namespace())
                ? candidate
                : candidate.with(candidate.content().withoutComponentVersion());
    }

    private TargetResolution withReadableBindings(TargetResolution whole) {
        Set<ObjectKey> shown = Stream.concat(
                        whole.accepted().stream()
                                .filter(each -> shows(each.binding(), each.release()))
                                .map(Candidate::binding),
                        whole.rejected().stream()
                                .filter(each -> shows(each.binding(), each.release()))
                                .map(Rejection::binding))
                .collect(Collectors.toSet());
        if (shown.size() == whole.accepted().size() + whole.rejected().size()) {
            return whole;
        }
        return new TargetResolution(
                whole.target(),
                whole.accepted().stream()
                        .filter(each -> shown.contains(each.binding()))
                        .toList(),
                whole.rejected().stream()
                        .filter(each -> shown.contains(each.binding()))
                        .map(each -> each.by().map(shown::contains).orElse(true) ? each : withoutWinner(each))
                        .toList());
    }

    /** Derives gains, switches and losses from the visible part of each target only. */
    List<TargetPlan> of(List<TargetPlan> whole, TargetScope scope) {
        return whole.stream()
                .filter(target -> shows(target.target()))
                .map(this::of)
                .filter(target -> scope == TargetScope.ALL || target.isChanged())
                .toList();
    }

    private TargetPlan of(TargetPlan whole) {
        TargetPlan shown = TargetPlan.between(
                of(whole.before()),
                of(whole.after()),
                whole.pause().map(TargetPlan.Pause::delivery).orElse(whole.delivery()));
        return whole.pause().map(pause -> shown.paused(of(pause.running()))).orElse(shown);
    }

    /** The stages of visible Profiles, with their visible targets. */
    List<StagePlan> ofStages(List<StagePlan> whole) {
        return whole.stream()
                .filter(stage ->
                        permissions.mayList(SolarKinds.PROFILE, stage.profile().namespace()))
                .map(stage -> new StagePlan(
                        stage.profile(),
                        stage.name(),
                        stage.isReached(),
                        stage.targets().stream().filter(this::shows).toList(),
                        of(stage.later(), TargetScope.CHANGED)))
                .toList();
    }

    boolean shows(ObjectKey target) {
        return permissions.mayList(SolarKinds.TARGET, target.namespace());
    }

    private boolean shows(ObjectKey binding, ObjectKey release) {
        return permissions.mayList(SolarKinds.RELEASE_BINDING, binding.namespace())
                && permissions.mayList(SolarKinds.RELEASE, release.namespace());
    }

    private static Rejection withoutWinner(Rejection lost) {
        return new Rejection(
                lost.binding(),
                lost.release(),
                lost.candidate(),
                lost.reason(),
                Optional.empty(),
                "lost to a release that you may not read");
    }
}
