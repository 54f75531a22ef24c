package io.fleetgate.rollout.desired;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.api.solar.ObjectReference;
import io.fleetgate.api.solar.RenderArtifactSpec;
import io.fleetgate.core.object.NewObject;
import io.fleetgate.rollout.chart.name.ChartAddress;
import io.fleetgate.rollout.desired.state.Draft;
import io.fleetgate.rollout.reference.Finalizers;

/** A RenderArtifact to create, with the registry through which its tag can be deleted. */
record NewArtifact(NewObject<RenderArtifactSpec> artifact, ObjectReference registry) implements Draft {
    @Override
    public ObjectNode document() {
        ObjectNode document = artifact.document();
        document.withObjectProperty("metadata").putArray("finalizers").add(Finalizers.TAG_CLEANUP);
        if (!registry.name().isEmpty()) {
            document.set("spec", withRegistry(document, registry));
        }
        document.putObject("status").put("chartURL", url(artifact.spec()));
        return document;
    }

    /** The spec of an artifact with another registry. */
    static ObjectNode withRegistry(ObjectNode artifact, ObjectReference registry) {
        ObjectNode spec = artifact.objectNode();
        if (artifact.get("spec") instanceof ObjectNode given) {
            spec.setAll(given);
        }
        ObjectNode reference = spec.putObject("registryRef").put("name", registry.name());
        if (!registry.namespace().isEmpty()) {
            reference.put("namespace", registry.namespace());
        }
        return spec;
    }

    static String url(RenderArtifactSpec spec) {
        return ChartAddress.in(spec.baseURL(), spec.repository(), spec.tag()).url();
    }
}
