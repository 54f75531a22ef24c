package io.fleetgate.rollout.chart;

import io.fleetgate.api.solar.ComponentVersionSpec;
import io.fleetgate.api.solar.ReleaseSpec;
import io.fleetgate.api.solar.RenderTaskSpec;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.rollout.binding.EffectiveBindings;
import io.fleetgate.rollout.binding.Lifecycle;
import io.fleetgate.rollout.chart.helm.ChartNaming;
import io.fleetgate.rollout.chart.helm.HelmCharts;
import io.fleetgate.rollout.chart.helm.InvalidChartException;
import io.fleetgate.rollout.chart.name.RenderNames;
import io.fleetgate.rollout.chart.task.DesiredTask;
import io.fleetgate.rollout.chart.task.TaskType;
import io.fleetgate.rollout.conflict.Candidate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Why an accepted release gets no new chart, in the cases that a Target's conditions do not show in advance. For one snapshot. */
public final class RenderBlockers {
    private final Snapshot snapshot;

    /** The description of a chart names its Release and ComponentVersion, and a failure depends on nothing else. */
    private final Map<String, Optional<String>> failureByChart = new HashMap<>();

    public RenderBlockers(Snapshot snapshot) {
        this.snapshot = snapshot;
    }

    /** Says which object of a release is being deleted. Such a release keeps the chart that it has. */
    public Optional<String> deletion(Candidate candidate) {
        return deletion(
                snapshot,
                candidate,
                snapshot.find(SolarKinds.RELEASE, candidate.release()).orElseThrow(),
                snapshot.find(SolarKinds.COMPONENT_VERSION, candidate.content().componentVersion())
                        .orElseThrow());
    }

    /** Whether a target has no RenderTask of a release. */
    public boolean hasNoChart(Candidate candidate, ObjectKey target) {
        return new OwnedTasks(snapshot, target)
                .newest(RenderNames.releaseRepository(target.namespace(), candidate.release()))
                .isEmpty();
    }

    /** The errors with which the renderer will fail the new release tasks of a target. */
    public List<String> failures(TargetCharts rendered) {
        return rendered.tasks().values().stream()
                .flatMap(task -> newSpec(task).stream())
                .filter(task -> !TaskType.isBootstrap(task))
                .flatMap(task ->
                        failureByChart
                                .computeIfAbsent(task.release().chart().description(), _ -> failure(task))
                                .stream())
                .toList();
    }

    static Optional<String> deletion(
            Snapshot snapshot,
            Candidate candidate,
            FleetObject<ReleaseSpec> release,
            FleetObject<ComponentVersionSpec> version) {
        if (isLeaving(snapshot, candidate.binding())) {
            return Optional.of("its ReleaseBinding " + candidate.binding() + " is being deleted");
        }
        if (release.isTerminating()) {
            return Optional.of("it is being deleted");
        }
        return version.isTerminating()
                ? Optional.of("its ComponentVersion " + version.key() + " is being deleted")
                : Optional.empty();
    }

    /** Whether a binding exists only because a foreign finalizer holds it. The operator may still have to delete it. */
    private static boolean isLeaving(Snapshot snapshot, ObjectKey binding) {
        return snapshot.find(SolarKinds.RELEASE_BINDING, binding)
                .filter(stored -> !Lifecycle.isGone(stored.terminating()))
                .filter(stored -> !EffectiveBindings.isWanted(snapshot, stored))
                .isPresent();
    }

    private static Optional<RenderTaskSpec> newSpec(DesiredTask task) {
        return switch (task) {
            case DesiredTask.Created created -> Optional.of(created.task().spec());
            case DesiredTask.Replaced replaced -> Optional.of(replaced.task().spec());
            case DesiredTask.Kept _ -> Optional.empty();
        };
    }

    private static Optional<String> failure(RenderTaskSpec task) {
        try {
            var _ = HelmCharts.build(task, ChartNaming.CONSTANT);
            return Optional.empty();
        } catch (InvalidChartException e) {
            return Optional.of(task.release().chart().description() + " cannot be rendered: " + e.getMessage());
        }
    }
}
