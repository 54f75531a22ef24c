package io.fleetgate.api.solar;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.core.object.Fields;
import java.util.ArrayList;
import org.jspecify.annotations.Nullable;

/**
 * One chart to render and push. The first three fields are the renderer's input and are immutable.
 *
 * @param type selects the input: {@code release}, {@code bootstrap} or {@code profile}; not validated
 * @param failedJobTTL in seconds; null means the renderer's default
 */
@WrittenWhenSet
public record RenderTaskSpec(
        @JsonPropertyDescription("Type of chart to render: release, bootstrap or profile. Immutable.")
        String type,

        @JsonPropertyDescription("Renderer input for the type release. Immutable.")
        ReleaseRendering release,

        @JsonPropertyDescription("Renderer input for the type bootstrap. Immutable.")
        BootstrapRendering bootstrap,

        @JsonPropertyDescription("Repository to push the chart to.")
        String repository,

        @JsonPropertyDescription("Tag to push the chart under.")
        String tag,

        @JsonPropertyDescription("Host of the registry to push the chart to.")
        String baseURL,

        @JsonPropertyDescription("Secret in the same namespace with the credentials for the push.")
        LocalReference pushSecretRef,

        @JsonPropertyDescription("Connect to the registry over plain HTTP instead of HTTPS. Defaults to false.")
        boolean plainHTTP,

        @JsonPropertyDescription(
                "Seconds to keep a failed render Job, for renderers that run Jobs. Defaults to one hour.")
        @JsonInclude(Include.NON_NULL)
        @Nullable
        Integer failedJobTTL,

        @JsonPropertyDescription("Name of the object that requested the chart.")
        String ownerName,

        @JsonPropertyDescription("Namespace of the object that requested the chart.")
        String ownerNamespace,

        @JsonPropertyDescription("Kind of the object that requested the chart.")
        String ownerKind,

        @JsonPropertyDescription(
                "ComponentVersion that a release chart was made from. It is informational, and renderers can ignore it.")
        ObjectReference componentVersionRef) {

    /** A task that names no ComponentVersion. */
    public RenderTaskSpec(
            String type,
            ReleaseRendering release,
            BootstrapRendering bootstrap,
            String repository,
            String tag,
            String baseURL,
            LocalReference pushSecretRef,
            boolean plainHTTP,
            @Nullable Integer failedJobTTL,
            String ownerName,
            String ownerNamespace,
            String ownerKind) {
        this(
                type,
                release,
                bootstrap,
                repository,
                tag,
                baseURL,
                pushSecretRef,
                plainHTTP,
                failedJobTTL,
                ownerName,
                ownerNamespace,
                ownerKind,
                new ObjectReference("", ""));
    }

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static RenderTaskSpec of(JsonNode json) {
        return read(Fields.of(json, "spec", new ArrayList<>()));
    }

    static RenderTaskSpec read(Fields fields) {
        return new RenderTaskSpec(
                fields.string("type"),
                fields.has("release") ? ReleaseRendering.read(fields.object("release")) : ReleaseRendering.NONE,
                fields.has("bootstrap") ? BootstrapRendering.read(fields.object("bootstrap")) : BootstrapRendering.NONE,
                fields.string("repository"),
                fields.string("tag"),
                fields.string("baseURL"),
                LocalReference.read(fields.object("pushSecretRef")),
                fields.bool("plainHTTP"),
                fields.has("failedJobTTL") ? Integer.valueOf(fields.int32("failedJobTTL", 0)) : null,
                fields.string("ownerName"),
                fields.string("ownerNamespace"),
                fields.string("ownerKind"),
                ObjectReference.read(fields.object("componentVersionRef")));
    }
}
