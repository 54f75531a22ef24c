package io.fleetgate.api.solar;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.core.object.Fields;
import java.util.ArrayList;

/** A pushed chart, kept for as long as a {@link RenderBindingSpec RenderBinding} names it. */
@WrittenWhenSet
public record RenderArtifactSpec(
        @JsonPropertyDescription("Host of the registry that stores the chart. Required.")
        String baseURL,

        @JsonPropertyDescription("Repository of the chart. Required.")
        String repository,

        @JsonPropertyDescription("Tag of the chart. Required.")
        String tag,

        @JsonPropertyDescription("Name of the RenderTask that pushed the chart. Required.")
        String renderTaskRef,

        @JsonPropertyDescription("Registry that stores the chart. Its credentials are used to delete the tag.")
        ObjectReference registryRef,

        @JsonPropertyDescription("Legacy alternative to registryRef: Secret with the registry credentials.")
        LocalReference pushSecretRef,

        @JsonPropertyDescription("Legacy alternative to registryRef: namespace of pushSecretRef.")
        String pushSecretNamespace,

        @JsonPropertyDescription("Legacy alternative to registryRef: registry product.")
        String registryFlavor,

        @JsonPropertyDescription("Legacy alternative to registryRef: connect over plain HTTP instead of HTTPS.")
        boolean plainHTTP,

        @JsonPropertyDescription("Type of the RenderTask that pushed the chart: release or bootstrap.")
        String chartType) {

    /** An artifact that does not state the type of its chart. */
    public RenderArtifactSpec(
            String baseURL,
            String repository,
            String tag,
            String renderTaskRef,
            ObjectReference registryRef,
            LocalReference pushSecretRef,
            String pushSecretNamespace,
            String registryFlavor,
            boolean plainHTTP) {
        this(
                baseURL,
                repository,
                tag,
                renderTaskRef,
                registryRef,
                pushSecretRef,
                pushSecretNamespace,
                registryFlavor,
                plainHTTP,
                "");
    }

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static RenderArtifactSpec of(JsonNode json) {
        return read(Fields.of(json, "spec", new ArrayList<>()));
    }

    static RenderArtifactSpec read(Fields fields) {
        return new RenderArtifactSpec(
                fields.string("baseURL"),
                fields.string("repository"),
                fields.string("tag"),
                fields.string("renderTaskRef"),
                ObjectReference.read(fields.object("registryRef")),
                LocalReference.read(fields.object("pushSecretRef")),
                fields.string("pushSecretNamespace"),
                fields.string("registryFlavor"),
                fields.bool("plainHTTP"),
                fields.string("chartType"));
    }
}
