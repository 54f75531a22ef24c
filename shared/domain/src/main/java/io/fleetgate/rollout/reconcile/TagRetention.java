package io.fleetgate.rollout.reconcile;

import io.fleetgate.api.solar.RenderArtifactSpec;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.core.write.Step;
import io.fleetgate.rollout.chart.artifact.RegistryOptions;
import io.fleetgate.rollout.chart.artifact.TagCredentials;
import io.fleetgate.rollout.desired.Superseded;
import io.fleetgate.rollout.desired.TagFailure;
import io.fleetgate.rollout.reference.Finalizers;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** When the tag of an unused chart is kept for a while, and when the operator stops trying to delete it. */
public sealed interface TagRetention {

    /** How long a deleted artifact waits for a Registry that does not exist. A restore creates objects in any order. */
    Duration REGISTRY_WAIT = Duration.ofSeconds(30);

    /** The grace period starts with this write. Its condition stores the time, so the period survives a restart. */
    record Start(Step.SetStatus write) implements TagRetention {}

    /** The artifact and its tag stay until then. */
    record KeepUntil(Instant end) implements TagRetention {}

    /** The artifact may be deleted now. */
    record Expired() implements TagRetention {}

    /** Decides about an artifact that no Target uses and that is not being deleted yet. */
    static TagRetention of(
            Snapshot snapshot, FleetObject<RenderArtifactSpec> artifact, Duration gracePeriod, Instant now) {
        if (!gracePeriod.isPositive() || needsNoGrace(snapshot, artifact)) {
            return new Expired();
        }
        Optional<Instant> since = Superseded.since(artifact);
        if (since.isEmpty()) {
            return new Start(OwnedStatus.step(artifact, Superseded.statusFromNow(artifact))
                    .orElseThrow());
        }
        Instant end = since.get().plus(gracePeriod);
        return now.isBefore(end) ? new KeepUntil(end) : new Expired();
    }

    /**
     * The write that lets an artifact go without deleting its tag; empty unless deleting the tag has failed. It is for credentials
     * that will not return: those of a namespace that is being deleted, or of a Registry that is gone.
     */
    static Optional<Step.SetFinalizers> abandon(FleetObject<RenderArtifactSpec> artifact) {
        return TagFailure.isReported(artifact) && artifact.isTerminating() && Finalizers.hasItsTag(artifact)
                ? Optional.of(new Step.SetFinalizers(
                        artifact, Finalizers.foreign(artifact).toList()))
                : Optional.empty();
    }

    /** When a deleted artifact stops waiting for its Registry; empty unless that Registry does not exist. */
    static Optional<Instant> endOfRegistryWait(Snapshot snapshot, FleetObject<RenderArtifactSpec> artifact) {
        return artifact.isTerminating()
                        && TagCredentials.of(snapshot, artifact) instanceof TagCredentials.Refused refused
                        && refused.reason() == TagCredentials.Reason.REGISTRY_NOT_FOUND
                ? Superseded.time(artifact.document()
                                .at("/metadata/deletionTimestamp")
                                .asText())
                        .map(deleted -> deleted.plus(REGISTRY_WAIT))
                : Optional.empty();
    }

    /** A Registry that is being deleted waits for its artifacts, and one that keeps its tags loses nothing. */
    private static boolean needsNoGrace(Snapshot snapshot, FleetObject<RenderArtifactSpec> artifact) {
        return TagCredentials.of(snapshot, artifact) instanceof TagCredentials.Given given
                && (given.registry().isTerminating() || RegistryOptions.keepsTags(given.registry()));
    }
}
