package io.fleetgate.rollout.chart;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.fleetgate.api.solar.BootstrapRendering;
import io.fleetgate.api.solar.ComponentVersionSpec;
import io.fleetgate.api.solar.ObjectReference;
import io.fleetgate.api.solar.RegistrySpec;
import io.fleetgate.api.solar.ReleaseRendering;
import io.fleetgate.api.solar.ReleaseSpec;
import io.fleetgate.api.solar.RenderTaskSpec;
import io.fleetgate.api.solar.RenderedChart;
import io.fleetgate.api.solar.ResolvedResourceAccess;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.rollout.chart.artifact.Destination;
import io.fleetgate.rollout.chart.name.RenderNames;
import io.fleetgate.rollout.chart.task.TaskType;
import io.fleetgate.rollout.content.CanonicalJson;
import io.fleetgate.rollout.content.ReleaseSettings;
import io.fleetgate.rollout.reference.References;
import java.util.Map;

/** Builds the RenderTask specs of a target. */
record TaskSpecs(Destination destination) {

    /** The chart of one release. {@code resources} specifies how its artifacts are pulled. */
    static ReleaseRendering rendering(
            FleetObject<ReleaseSpec> release,
            FleetObject<ComponentVersionSpec> version,
            String tag,
            Map<String, ResolvedResourceAccess> resources) {
        RenderedChart chart = new RenderedChart(
                RenderNames.releaseChart(release.name()),
                "Release " + release.key() + " of ComponentVersion " + version.key(),
                tag,
                tag);
        return ReleaseSettings.of(release.spec())
                .rendering(
                        chart,
                        new ReleaseRendering.Input(
                                version.spec().componentRef(),
                                resources,
                                version.spec().entrypoint()));
    }

    /** The task that pushes the chart of a release. */
    RenderTaskSpec release(FleetObject<ReleaseSpec> release, ReleaseRendering rendering) {
        RegistrySpec registry = destination.registry().spec();
        ObjectKey target = destination.target().key();
        ObjectKey version = References.componentVersion(release);
        return new RenderTaskSpec(
                TaskType.RELEASE,
                rendering,
                BootstrapRendering.NONE,
                RenderNames.releaseRepository(target.namespace(), release.key()),
                rendering.chart().version(),
                registry.hostname(),
                registry.solarSecretRef(),
                registry.plainHTTP(),
                release.spec().failedJobTTL(),
                target.name(),
                target.namespace(),
                SolarKinds.TARGET.name(),
                new ObjectReference(version.name(), version.namespace()));
    }

    /** The task of a version of the bootstrap. */
    RenderTaskSpec bootstrap(long version, BootstrapContents contents) {
        ObjectKey target = destination.target().key();
        String tag = RenderNames.bootstrapTag(version);
        BootstrapRendering rendering = new BootstrapRendering(
                new RenderedChart(RenderNames.bootstrapChart(target.name()), contents.description(), tag, tag),
                new BootstrapRendering.Input(
                        contents.charts(),
                        absentIfNull(destination.target().spec().userdata())));
        RegistrySpec registry = destination.registry().spec();
        return new RenderTaskSpec(
                TaskType.BOOTSTRAP,
                ReleaseRendering.NONE,
                rendering,
                RenderNames.bootstrapRepository(target),
                tag,
                registry.hostname(),
                registry.solarSecretRef(),
                registry.plainHTTP(),
                null,
                target.name(),
                target.namespace(),
                SolarKinds.TARGET.name());
    }

    private static JsonNode absentIfNull(JsonNode node) {
        return CanonicalJson.isNothing(node) ? MissingNode.getInstance() : node;
    }
}
