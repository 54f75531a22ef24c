package io.fleetgate.rollout.reconcile;

import io.fleetgate.api.solar.RenderArtifactSpec;
import io.fleetgate.api.solar.RenderTaskSpec;
import io.fleetgate.core.condition.ConditionReason;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.write.Step;
import io.fleetgate.rollout.chart.artifact.TagCredentials;
import io.fleetgate.rollout.chart.name.RenderNames;
import io.fleetgate.rollout.chart.task.TaskType;
import io.fleetgate.rollout.desired.TagFailure;
import java.util.List;
import java.util.Optional;

/** A step that needs a registry request about a chart's tag before any write. */
public sealed interface TagStep extends Step {
    FleetObject<RenderArtifactSpec> object();

    TagCredentials.Given credentials();

    /** The finalizers that stay, in order. */
    List<String> finalizers();

    /** The tasks that have pushed the chart or are about to. If the tag is gone, they have to push again. */
    List<FleetObject<RenderTaskSpec>> pushers();

    @Override
    default ObjectId id() {
        return ObjectId.of(object());
    }

    /** An artifact that was stored by release 0.2.0 or earlier has no {@code chartType}, so its repository decides. */
    default boolean isOfBootstrap() {
        RenderArtifactSpec chart = object().spec();
        return chart.chartType().isEmpty()
                ? RenderNames.bootstrapTarget(object().namespace(), chart.repository())
                        .filter(target -> !target.name().contains("/"))
                        .isPresent()
                : chart.chartType().equals(TaskType.BOOTSTRAP);
    }

    /**
     * The writes to send before {@link #whenDone} if the tag is gone. Targets that still need the chart then
     * recreate these tasks.
     */
    default List<Delete> whenGone() {
        return pushers().stream().map(Delete::new).toList();
    }

    /** The status write that reports a failed registry request; empty if the status already reports it. */
    default Optional<SetStatus> whenFailed(ConditionReason reason, String message) {
        return TagFailure.of(object(), reason, message)
                .document()
                .flatMap(document -> OwnedStatus.step(object(), document.path("status")));
    }

    /** The final write. */
    default SetFinalizers whenDone() {
        return new SetFinalizers(object(), finalizers());
    }

    /**
     * Deletes the tag of an unused chart from its registry, then removes the cleanup finalizer. The step is idempotent:
     * if the write is lost, the retry finds the tag already gone.
     */
    record DeleteTag(
            FleetObject<RenderArtifactSpec> object,
            TagCredentials.Given credentials,
            List<String> finalizers,
            List<FleetObject<RenderTaskSpec>> pushers)
            implements TagStep {

        /** Converts the step for a chart that is needed again. */
        KeepTag kept() {
            return new KeepTag(object, credentials, finalizers, pushers);
        }
    }

    /**
     * Removes the cleanup finalizer but keeps the tag, because another artifact shares it or a target needs it again.
     * An earlier request may have deleted the tag or may still be in flight, so the step waits for that.
     */
    record KeepTag(
            FleetObject<RenderArtifactSpec> object,
            TagCredentials.Given credentials,
            List<String> finalizers,
            List<FleetObject<RenderTaskSpec>> pushers)
            implements TagStep {}
}
