package io.fleetgate.rollout.reconcile;

import io.fleetgate.api.solar.RenderArtifactSpec;
import io.fleetgate.api.solar.RenderTaskSpec;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.core.write.Step;
import io.fleetgate.rollout.chart.artifact.RenderIndexes;
import io.fleetgate.rollout.chart.artifact.TagCredentials;
import io.fleetgate.rollout.chart.task.TaskState;
import io.fleetgate.rollout.reference.Finalizers;
import java.util.List;
import java.util.Optional;

/**
 * Orders the deletion of a chart's tag before the removal of its cleanup finalizer. No tag is deleted without that
 * finalizer. If several artifacts share a tag, the last one deletes it.
 */
final class TagOrder {
    private final Snapshot snapshot;

    TagOrder(Snapshot snapshot) {
        this.snapshot = snapshot;
    }

    /** Wraps the write in a tag step if it removes the cleanup finalizer. */
    Step before(Step.SetFinalizers write) {
        if (!removesCleanupFinalizer(write)) {
            return write;
        }
        FleetObject<RenderArtifactSpec> artifact = SolarKinds.RENDER_ARTIFACT.cast(write.object());
        return deleteTag(artifact, write)
                .<Step>map(deletion -> isShared(artifact) ? deletion.kept() : deletion)
                .orElseGet(() -> leave(artifact, write));
    }

    private boolean isShared(FleetObject<RenderArtifactSpec> artifact) {
        return snapshot.lookup(RenderIndexes.ARTIFACTS_BY_TAG, RenderIndexes.Tag.of(artifact)).stream()
                .filter(other -> !other.key().equals(artifact.key()))
                .anyMatch(other -> !other.isTerminating()
                        || (Finalizers.hasItsTag(other) && other.key().compareTo(artifact.key()) > 0));
    }

    /** Returns the deletion, or first the write that adds an artifact's missing cleanup finalizer. */
    Step before(Step.Delete deletion) {
        FleetObject<?> object = deletion.object();
        if (!object.kind().equals(SolarKinds.RENDER_ARTIFACT)) {
            return deletion;
        }
        List<String> stored = object.metadata().finalizers();
        List<String> holding = Finalizers.desired(object, List.of(Finalizers.TAG_CLEANUP));
        return holding.equals(stored) ? deletion : new Step.SetFinalizers(object, holding);
    }

    private static boolean removesCleanupFinalizer(Step.SetFinalizers write) {
        return write.object().kind().equals(SolarKinds.RENDER_ARTIFACT)
                && Finalizers.hasItsTag(write.object())
                && !write.finalizers().contains(Finalizers.TAG_CLEANUP);
    }

    /** Empty if the registry must not be contacted. */
    private Optional<TagStep.DeleteTag> deleteTag(FleetObject<RenderArtifactSpec> artifact, Step.SetFinalizers write) {
        return TagCredentials.of(snapshot, artifact) instanceof TagCredentials.Given given
                ? Optional.of(new TagStep.DeleteTag(artifact, given, write.finalizers(), pushers(artifact)))
                : Optional.empty();
    }

    /** The tasks in the artifact's namespace that push this tag. Failed tasks are excluded, because they never push. */
    private List<FleetObject<RenderTaskSpec>> pushers(FleetObject<RenderArtifactSpec> artifact) {
        RenderIndexes.LocalTag tag = new RenderIndexes.LocalTag(artifact.namespace(), RenderIndexes.Tag.of(artifact));
        return snapshot.lookup(RenderIndexes.TASKS_BY_TAG, tag).stream()
                .filter(task -> !task.isTerminating()
                        && !RenderIndexes.owningTarget(task).isEmpty()
                        && !(TaskState.of(task) instanceof TaskState.Failed))
                .toList();
    }

    private Step leave(FleetObject<RenderArtifactSpec> artifact, Step.SetFinalizers write) {
        if (!isShared(artifact)) {
            throw new IllegalStateException(
                    "cannot remove the finalizer of " + artifact.key() + ": its tag cannot be deleted");
        }
        return write;
    }
}
