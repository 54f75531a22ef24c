package io.fleetgate.operator.rollout.tag;

import io.fleetgate.api.solar.RenderArtifactSpec;
import io.fleetgate.cluster.read.ApiServer;
import io.fleetgate.cluster.watch.Location;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.write.Step;
import io.fleetgate.operator.rollout.StepWriter;
import io.fleetgate.operator.runtime.gateway.Outcome;
import io.fleetgate.rollout.chart.name.ChartAddress;
import io.fleetgate.rollout.chart.name.RegistryAddress;
import io.fleetgate.rollout.reconcile.TagRetention;
import io.fleetgate.rollout.reference.References;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets an artifact go when the credentials for its tag are gone. The tag stays in the registry, and is logged and counted. */
public final class AbandonedTags {

    private static final Logger LOG = LoggerFactory.getLogger(AbandonedTags.class);

    private final ApiServer server;
    private final TagMetrics metrics;

    public AbandonedTags(ApiServer server, MeterRegistry registry) {
        this.server = server;
        this.metrics = new TagMetrics(registry);
    }

    /**
     * Removes the finalizer of an artifact whose tag could not be deleted, if its Registry is gone, or if its namespace
     * or its Registry's is terminating.
     */
    Optional<Outcome> release(FleetObject<RenderArtifactSpec> artifact, boolean isRegistryGone, StepWriter writer)
            throws InterruptedException {
        Optional<Step.SetFinalizers> write = TagRetention.abandon(artifact)
                .filter(_ -> isRegistryGone
                        || Stream.of(
                                        artifact.namespace(),
                                        References.artifactRegistry(artifact).namespace())
                                .distinct()
                                .anyMatch(this::isTerminating));
        if (write.isEmpty()) {
            return Optional.empty();
        }
        Outcome outcome = writer.write(write.get());
        if (outcome instanceof Outcome.Written || outcome instanceof Outcome.Deleted) {
            RenderArtifactSpec spec = artifact.spec();
            metrics.countAbandoned();
            LOG.atWarn()
                    .addKeyValue("object", ObjectId.of(artifact))
                    .addKeyValue(
                            "chart",
                            ChartAddress.in(RegistryAddress.shown(spec.baseURL()), spec.repository(), spec.tag())
                                    .url())
                    .log(
                            "tag could not be deleted and stays in the registry, because its Registry or namespace was deleted");
        }
        return Optional.of(outcome);
    }

    /** False if the namespace cannot be read: the artifact stays, and the next reconcile asks again. */
    private boolean isTerminating(String namespace) {
        try {
            return server.read("api/v1/namespaces/" + Location.encoded(namespace))
                    .path("metadata")
                    .has("deletionTimestamp");
        } catch (IOException _) {
            return false;
        }
    }
}
