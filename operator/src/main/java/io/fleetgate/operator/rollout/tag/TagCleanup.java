package io.fleetgate.operator.rollout.tag;

import io.fleetgate.api.solar.RenderArtifactSpec;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.core.write.Step;
import io.fleetgate.operator.rollout.StepWriter;
import io.fleetgate.operator.runtime.gateway.Outcome;
import io.fleetgate.rollout.chart.BootstrapSuccession;
import io.fleetgate.rollout.chart.artifact.RegistryOptions;
import io.fleetgate.rollout.reconcile.TagStep;
import java.util.Optional;

/**
 * Everything that decides what happens to the tag of an unused chart.
 *
 * @param deletion empty with {@code --delete-tags=false}
 */
public record TagCleanup(Optional<TagDeletion> deletion, GracePeriod grace, AbandonedTags abandoned)
        implements AutoCloseable {

    /** Returns the step to take in place of this one, or empty while it has to wait. */
    public Optional<Step> due(Step step, Snapshot fleet) {
        if (step instanceof TagStep tag && isKept(tag, fleet)) {
            return Optional.of(tag.whenDone());
        }
        return deletion.isEmpty() ? Optional.of(step) : grace.apply(step, fleet);
    }

    /** Lets a deleted artifact go without its tag if the tag can no longer be deleted. Empty if it writes nothing. */
    public Optional<Outcome> abandon(FleetObject<RenderArtifactSpec> artifact, Snapshot fleet, StepWriter writer)
            throws InterruptedException {
        return abandoned.release(artifact, grace.isRegistryGone(artifact, fleet), writer);
    }

    private boolean isKept(TagStep tag, Snapshot fleet) {
        return deletion.isEmpty()
                || RegistryOptions.keepsTags(tag.credentials().registry())
                || (tag instanceof TagStep.DeleteTag && BootstrapSuccession.isRunning(fleet, tag.object()));
    }

    @Override
    public void close() {
        deletion.ifPresent(TagDeletion::close);
        grace.close();
    }
}
