package io.fleetgate.templates.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.templates.engine.error.TemplateError;
import io.fleetgate.templates.engine.value.Value;
import java.util.HashMap;
import java.util.Map;

/** Renders a YAML document into which a template inserts the variable {@code v}. */
final class WrittenDocument {
    static final String STRUCTURE = "writes a value that contains YAML structure; pipe it through quote, toYaml or raw";
    static final String OTHER_TYPE =
            "writes a string that YAML would read as another type; pipe it through quote, toYaml or raw";

    private WrittenDocument() {}

    static String text(String template, String value) {
        Rendering rendering = rendering(Map.of("main", template), value);
        assertThat(rendering).isInstanceOf(Rendering.Rendered.class);
        return ((Rendering.Rendered) rendering).text();
    }

    static TemplateError failure(String template, String value) {
        return failure(Map.of("main", template), value);
    }

    static TemplateError failure(Map<String, String> sources, String value) {
        Rendering rendering = rendering(sources, value);
        assertThat(rendering).isInstanceOf(Rendering.Failed.class);
        return ((Rendering.Failed) rendering).error();
    }

    private static Rendering rendering(Map<String, String> sources, String value) {
        Map<String, Value> context = new HashMap<>(Templates.context());
        context.put("v", Value.of(value));
        return Templates.compiled(sources).render("main", Templates.documents(context));
    }
}
