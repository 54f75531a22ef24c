package io.fleetgate.bench.templates;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.bench.Goal;
import io.fleetgate.templates.engine.Compilation;
import io.fleetgate.templates.engine.CompiledTemplates;
import io.fleetgate.templates.engine.Form;
import io.fleetgate.templates.engine.RenderRequest;
import io.fleetgate.templates.engine.Rendering;
import io.fleetgate.templates.engine.budget.Meter;
import io.fleetgate.templates.engine.budget.RenderLimits;
import io.fleetgate.templates.engine.value.JsonValues;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Renders the same templates in both syntaxes, in alternating rounds, and takes the median of the rounds' ratios. */
public final class SyntaxBenchmark {
    private static final int WARMUP = 1_000;
    private static final int ROUNDS = 1_001;
    private static final List<ObjectNode> INGRESSES = ingresses(500);
    private static final String SERVER = "  server {{ name }} {{ i.spec.host | lower }}:{{ i.spec.port }}\n";
    private static final Map<String, String> PEBBLE = Map.of("server", SERVER, "main", """
            {% set secure = 0 %}{% for i in ingresses %}{% set name = i.metadata.namespace + "_" + i.metadata.name -%}
            backend {{ name }}
            {% if i.spec.port == 443 and len(i.spec.host) > 3 %}{% set secure = secure + 1 %}  mode tcp{% endif %}
            {%- include "server" %}{% for slot in 1..3 %}  server spare{{ slot }} disabled;{% endfor %}
            {%- endfor %}{{ secure }}""");
    private static final Map<String, String> SCRIGGO = Map.of("server", SERVER, "main", """
            {% secure := 0 %}{% for _, i := range ingresses %}{% name := i.metadata.namespace + "_" + i.metadata.name -%}
            backend {{ name }}
            {% if i.spec.port == 443 && len(i.spec.host) > 3 %}{% secure++ %}  mode tcp{% end %}
            {{- render "server" inherit_context }}{% for slot := 1; slot <= 3; slot++ %}  server spare{{ slot }} disabled;{% end %}
            {%- end %}{{ secure }}""");
    private static final String SERVICES = """
            {% for i in ingresses %}---
            apiVersion: v1
            kind: Service
            metadata:
              name: {{ i.metadata.name }}
              namespace: {{ i.metadata.namespace }}
              labels:
                app: {{ i.metadata.labels.app | quote }}
            spec:
              ports:
                - port: {{ i.spec.port }}
            {% endfor %}""";

    private SyntaxBenchmark() {}

    public static void main(String[] arguments) {
        compare("Scriggo, backends as text", PEBBLE, SCRIGGO, Form.TEXT);
        String services = SERVICES.replace("for i in", "for _, i := range").replace("endfor", "end");
        compare("Scriggo, Services as documents", Map.of("main", SERVICES), Map.of("main", services), Form.DOCUMENTS);
    }

    private static void compare(String name, Map<String, String> pebble, Map<String, String> scriggo, Form form) {
        CompiledTemplates baseline = compiled(pebble);
        CompiledTemplates measured = compiled(scriggo);
        if (!render(baseline, form).equals(render(measured, form))) {
            throw new IllegalStateException(name + ": the two templates print different text");
        }
        double[] ratios = new double[ROUNDS];
        for (int round = -WARMUP; round < ROUNDS; round++) {
            ratios[Math.max(0, round)] = nanos(measured, form) / nanos(baseline, form);
        }
        Arrays.sort(ratios);
        System.out.println(new Goal(name, ratios[ROUNDS / 2], Goal.Bound.AT_MOST, 1.2, "× Pebble").line());
    }

    private static double nanos(CompiledTemplates templates, Form form) {
        long start = System.nanoTime();
        render(templates, form);
        return (double) (System.nanoTime() - start);
    }

    private static Rendering render(CompiledTemplates templates, Form form) {
        RenderRequest request = RenderRequest.text(
                Map.of("ingresses", JsonValues.list(INGRESSES)), new Meter(RenderLimits.DEFAULT, () -> false));
        Rendering rendering = templates.render("main", form == Form.DOCUMENTS ? request.documents() : request);
        if (!(rendering instanceof Rendering.Rendered)) {
            throw new IllegalStateException(rendering.toString());
        }
        return rendering;
    }

    private static CompiledTemplates compiled(Map<String, String> sources) {
        if (CompiledTemplates.compile(sources) instanceof Compilation.Compiled(CompiledTemplates templates)) {
            return templates;
        }
        throw new IllegalStateException("the templates of the benchmark do not compile");
    }

    private static List<ObjectNode> ingresses(int count) {
        List<ObjectNode> ingresses = new ArrayList<>();
        for (int index = 0; index < count; index++) {
            ObjectNode ingress = JsonNodeFactory.instance.objectNode();
            ingress.put("kind", "Ingress");
            ObjectNode metadata = ingress.putObject("metadata");
            metadata.put("name", "shop-" + index).put("namespace", "team-" + index % 20);
            metadata.putObject("labels").put("app", "shop-" + index % 7);
            ingress.putObject("spec")
                    .put("host", "shop-" + index + ".example.test")
                    .put("port", index % 2 == 0 ? 80 : 443);
            ingresses.add(ingress);
        }
        return ingresses;
    }
}
