package io.fleetgate.rollout.chart;

import io.fleetgate.api.solar.ObjectReference;
import io.fleetgate.api.solar.ReleaseRendering;
import io.fleetgate.api.solar.RenderTaskSpec;
import io.fleetgate.api.solar.ResolvedResourceAccess;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.api.solar.TargetSpec;
import io.fleetgate.api.solar.status.TargetStatus;
import io.fleetgate.core.condition.ConditionType;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.rollout.chart.artifact.RenderIndexes;
import io.fleetgate.rollout.chart.name.RenderNames;
import io.fleetgate.rollout.chart.task.Conditions;
import io.fleetgate.rollout.chart.task.TaskState;
import io.fleetgate.rollout.conflict.Candidate;
import io.fleetgate.rollout.content.ReleaseContent;
import io.fleetgate.rollout.content.ReleaseSettings;
import io.fleetgate.rollout.resolution.ResolvedFleet;
import io.fleetgate.rollout.resolution.ResolvedTarget;
import io.fleetgate.rollout.resolution.TargetResolution;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a paused target runs. Its Releases may have been edited or deleted since, so it is read from its RenderTasks.
 *
 * @param bootstrap the last bootstrap that was pushed; empty if none was
 * @param charts by Release; lacks a chart whose task was replaced before the pause
 */
public record PausedCharts(
        TargetResolution running, Optional<RenderTaskSpec> bootstrap, Map<ObjectKey, ReleaseRendering> charts) {
    private static final String UNKNOWN = "unknown";
    private static final Pattern OLD_DESCRIPTION = Pattern.compile(".* of ComponentVersion ([^/]+)/(.+)");

    /** Empty if the target is not paused, or if its tasks are not known, as in files. */
    public static Optional<PausedCharts> of(ResolvedFleet fleet, ObjectKey target) {
        ResolvedTarget resolved = fleet.target(target);
        if (!resolved.isPaused()) {
            return Optional.empty();
        }
        Snapshot snapshot = fleet.snapshot();
        Optional<FleetObject<RenderTaskSpec>> bootstrap = new OwnedTasks(snapshot, target)
                .bootstrapsByVersion().values().stream()
                        .filter(PausedCharts::isPushed)
                        .reduce((_, higher) -> higher);
        if (bootstrap.isPresent()) {
            return Optional.of(
                    read(snapshot, resolved.resolution(), bootstrap.get().spec()));
        }
        TargetResolution nothing =
                new TargetResolution(target, List.of(), resolved.resolution().rejected());
        return snapshot.find(SolarKinds.TARGET, target)
                .filter(PausedCharts::hasNeverPublished)
                .map(_ -> new PausedCharts(nothing, Optional.empty(), Map.of()));
    }

    /** Whether the content of every running release is known. */
    public boolean isComplete() {
        return running.accepted().stream().map(Candidate::release).allMatch(charts::containsKey);
    }

    private static PausedCharts read(Snapshot snapshot, TargetResolution desired, RenderTaskSpec bootstrap) {
        Map<String, RenderTaskSpec> pushed = new HashMap<>();
        snapshot.lookup(RenderIndexes.TASKS_BY_TARGET, desired.target()).stream()
                .filter(PausedCharts::isPushed)
                .map(FleetObject::spec)
                .forEach(task -> pushed.put(
                        RenderNames.releaseOf(task.baseURL() + "/" + task.repository()) + ":" + task.tag(), task));
        Map<ObjectKey, ReleaseRendering> charts = new HashMap<>();
        List<Candidate> running = new ArrayList<>();
        bootstrap.bootstrap().input().releases().forEach((uniqueName, address) -> {
            String name = RenderNames.releaseOf(address.repository());
            int slash = name.indexOf('/');
            ObjectKey release = new ObjectKey(name.substring(0, Math.max(slash, 0)), name.substring(slash + 1));
            RenderTaskSpec task = pushed.get(name + ":" + address.tag());
            if (task != null) {
                charts.put(release, task.release());
            }
            running.add(candidate(
                    desired,
                    release,
                    uniqueName,
                    task == null ? unknown(release) : content(snapshot, release, task, desired.accepted(uniqueName))));
        });
        running.sort(Candidate.WINNER_FIRST.thenComparing(Candidate::uniqueName));
        return new PausedCharts(
                new TargetResolution(desired.target(), List.copyOf(running), desired.rejected()),
                Optional.of(bootstrap),
                charts);
    }

    /** A release that is no longer bound has a binding without a name. */
    private static Candidate candidate(
            TargetResolution desired, ObjectKey release, String uniqueName, ReleaseContent content) {
        return desired.candidates().stream()
                .filter(bound ->
                        bound.release().equals(release) && bound.uniqueName().equals(uniqueName))
                .findFirst()
                .map(bound -> bound.with(content))
                .orElseGet(() -> new Candidate(
                        new ObjectKey(release.namespace(), ""), release, uniqueName, 0, Map.of(), null, content));
    }

    /** A task lacks the tag of the ComponentVersion, so it is read from that object while it has the same chart. */
    private static ReleaseContent content(
            Snapshot snapshot, ObjectKey release, RenderTaskSpec task, Optional<Candidate> next) {
        ReleaseRendering rendering = task.release();
        ReleaseContent.Chart chart = entrypoint(rendering)
                .map(each -> ReleaseContent.Chart.of(each.repository(), each.tag(), each.insecure(), each.helm()))
                .orElse(ReleaseContent.Chart.UNKNOWN);
        ObjectKey key = componentVersion(task).orElse(release);
        String version = snapshot.readable()
                .find(SolarKinds.COMPONENT_VERSION, key)
                .filter(found -> ReleaseContent.Chart.of(found.spec()).tag().equals(chart.tag()))
                .map(ReleaseContent::versionOf)
                .orElseGet(() -> next.filter(PausedCharts::hasOwnChartVersion).isPresent() ? UNKNOWN : chart.tag());
        return new ReleaseContent(
                key, rendering.input().component().name(), version, chart, ReleaseSettings.of(rendering));
    }

    /** A task that was stored by release 0.2.0 or earlier names its ComponentVersion only in the chart's description. */
    private static Optional<ObjectKey> componentVersion(RenderTaskSpec task) {
        ObjectReference reference = task.componentVersionRef();
        if (!reference.name().isEmpty()) {
            return Optional.of(new ObjectKey(reference.namespace(), reference.name()));
        }
        Matcher old = OLD_DESCRIPTION.matcher(task.release().chart().description());
        return old.matches() ? Optional.of(new ObjectKey(old.group(1), old.group(2))) : Optional.empty();
    }

    /** If an add-on numbers its charts separately, a chart's tag cannot be compared with its version. */
    private static boolean hasOwnChartVersion(Candidate release) {
        return !release.content().version().equals(release.content().chart().tag());
    }

    private static ReleaseContent unknown(ObjectKey release) {
        return new ReleaseContent(release, "", UNKNOWN, ReleaseContent.Chart.UNKNOWN, ReleaseSettings.NONE);
    }

    /** The application's chart in a release chart. */
    public static Optional<ResolvedResourceAccess> entrypoint(ReleaseRendering release) {
        return Optional.ofNullable(
                release.input().resources().get(release.input().entrypoint().resourceName()));
    }

    private static boolean hasNeverPublished(FleetObject<TargetSpec> target) {
        return !target.status().isEmpty()
                && TargetStatus.of(target.status()).conditions().stream()
                        .noneMatch(condition -> Conditions.isOf(condition, ConditionType.BOOTSTRAP_READY));
    }

    private static boolean isPushed(FleetObject<RenderTaskSpec> task) {
        return TaskState.of(task) instanceof TaskState.Succeeded;
    }
}
