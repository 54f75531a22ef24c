package io.fleetgate.rollout.content;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.fleetgate.api.solar.ReleaseRendering;
import io.fleetgate.api.solar.ReleaseSpec;
import io.fleetgate.api.solar.RenderedChart;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a Release that are copied into its chart. Equality, plan entries and content tags are derived from the
 * components of this record, so each has the name of its field in the Release.
 *
 * @param values the Helm values; a missing node if there are none
 */
public record ReleaseSettings(JsonNode values, String targetNamespace) {
    /** The settings of a Release that sets none of these fields. */
    public static final ReleaseSettings NONE = of(ReleaseRendering.NONE);

    /** The name of the field that holds the Helm values. */
    public static final String VALUES = "values";

    private static final List<RecordComponent> FIELDS = List.of(ReleaseSettings.class.getRecordComponents());

    /** A field with two different values. */
    public record Difference(
            String field, @Nullable Object from, @Nullable Object to) {}

    public ReleaseSettings {
        values = CanonicalJson.isNothing(values) ? MissingNode.getInstance() : values;
    }

    public static ReleaseSettings of(ReleaseSpec release) {
        return new ReleaseSettings(release.values(), release.targetNamespace());
    }

    public static ReleaseSettings of(ReleaseRendering task) {
        return new ReleaseSettings(task.values(), task.targetNamespace());
    }

    /** The input of a RenderTask with these settings. */
    public ReleaseRendering rendering(RenderedChart chart, ReleaseRendering.Input input) {
        return new ReleaseRendering(chart, input, targetNamespace, values);
    }

    /** The names of the fields that are strings. */
    public static List<String> stringFields() {
        return FIELDS.stream()
                .filter(field -> field.getType() == String.class)
                .map(RecordComponent::getName)
                .toList();
    }

    /** The fields that differ, in the order of their declaration. JSON is {@linkplain CanonicalJson compared semantically}. */
    public List<Difference> differences(ReleaseSettings next) {
        List<Difference> differences = new ArrayList<>();
        for (RecordComponent field : FIELDS) {
            Object from = get(field);
            Object to = next.get(field);
            if (!areEqual(from, to)) {
                differences.add(new Difference(field.getName(), from, to));
            }
        }
        return differences;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || (other instanceof ReleaseSettings settings
                        && differences(settings).isEmpty());
    }

    /** Omits JSON, which is costly to hash and has several spellings. */
    @Override
    public int hashCode() {
        int hash = 0;
        for (RecordComponent field : FIELDS) {
            hash = 31 * hash + (field.getType() == JsonNode.class ? 0 : Objects.hashCode(get(field)));
        }
        return hash;
    }

    private static boolean areEqual(@Nullable Object one, @Nullable Object other) {
        if (one instanceof JsonNode a && other instanceof JsonNode b) {
            return CanonicalJson.areEqual(a, b);
        }
        return Objects.equals(one, other);
    }

    private @Nullable Object get(RecordComponent field) {
        try {
            return field.getAccessor().invoke(this);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot read the field " + field.getName(), e);
        }
    }
}
