package io.fleetgate.rollout.chart;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fleetgate.api.solar.ReleaseRendering;
import io.fleetgate.api.solar.RenderedChart;
import io.fleetgate.rollout.chart.name.RenderNames;
import io.fleetgate.rollout.content.ReleaseSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Gives a release chart a tag that depends on its content, for use while the usual tag is pulled by a paused Target. */
public final class ContentTag {
    /** Sorts keys, so that the tag does not depend on the order of a document. */
    private static final JsonMapper SORTED =
            JsonMapper.builder().enable(JsonNodeFeature.WRITE_PROPERTIES_SORTED).build();

    private ContentTag() {}

    public static ReleaseRendering of(ReleaseRendering usual) {
        RenderedChart chart = usual.chart();
        String tag = RenderNames.contentTag(chart.version(), content(usual));
        return ReleaseSettings.of(usual)
                .rendering(new RenderedChart(chart.name(), chart.description(), tag, tag), usual.input());
    }

    /**
     * The text that is hashed. Stored tags depend on it: the first three elements are always present, and any other
     * setting is added only if it is set.
     */
    private static String content(ReleaseRendering release) {
        ReleaseSettings settings = ReleaseSettings.of(release);
        List<Object> content = new ArrayList<>(List.of(release.input(), settings.targetNamespace(), settings.values()));
        Map<String, @Nullable Object> others = new HashMap<>();
        ReleaseSettings.NONE.differences(settings).forEach(setting -> others.put(setting.field(), setting.to()));
        others.keySet().removeAll(List.of("targetNamespace", ReleaseSettings.VALUES));
        if (!others.isEmpty()) {
            content.add(others);
        }
        try {
            return SORTED.writeValueAsString(SORTED.valueToTree(content));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot serialize a JSON tree", e);
        }
    }
}
