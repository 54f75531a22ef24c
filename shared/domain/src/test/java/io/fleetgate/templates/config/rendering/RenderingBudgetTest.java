package io.fleetgate.templates.config.rendering;

import static io.fleetgate.templates.config.Configs.WATCH;
import static io.fleetgate.templates.config.Configs.config;
import static io.fleetgate.templates.config.Configs.ingress;
import static io.fleetgate.templates.config.Configs.stores;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.templates.config.TemplateConfig;
import io.fleetgate.templates.config.context.RenderInput;
import io.fleetgate.templates.engine.budget.RenderLimits;
import io.fleetgate.templates.engine.memory.LoopMemory;
import java.util.Arrays;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All entries of a config and their side effects share one budget. */
class RenderingBudgetTest {
    private static final RenderLimits SMALL = new RenderLimits(20_000, 1000, 1000, 100_000, 400, 40);

    @Test
    void twoHundredFilesOfTheLargestSizeAreNotHeldAtOnce() {
        String file = "{% for i in seq(4000) %}" + "x".repeat(1000) + "{% endfor %}";

        ConfigRendering rendering = render(files(200, _ -> file), RenderLimits.DEFAULT);

        assertThat(stopped(rendering))
                .isEqualTo(
                        "spec.files.f001: writes more than 4194304 characters, including the output of earlier templates");
    }

    @ParameterizedTest(name = "{0} by ten files: {1}")
    @CsvSource(delimiterString = " => ", quoteCharacter = '`', textBlock = """
            {% for i in seq(20) %}xxxxxx{% endfor %}              => writes more than 1000 characters, including the output of earlier templates
            {{ fileRegistry.Register("map", "NAME", 'x' | repeat(120)) }} => writes more than 1000 characters, including the output of earlier templates
            {% set s = seq(50) %}{% for i in s %}{% for j in s %}{% endfor %}{% endfor %} => takes more than 20000 steps
            {% for i in seq(40) %}{% set x = '600 x' ~ i %}{% endfor %} => builds strings of more than 100000 characters in total
            """)
    void limitsApplyAcrossEntries(String template, String message) {
        String one = files(1, number -> of(template, number));
        String ten = files(10, number -> of(template, number));

        assertThat(render(one, SMALL)).isInstanceOf(RenderedConfig.class);
        assertThat(stopped(render(ten, SMALL))).endsWith(message);
    }

    private static String of(String template, int number) {
        return template.replace("NAME", "n" + number).replace("600 x", "x".repeat(600));
    }

    @ParameterizedTest(name = "{0} in a loop")
    @CsvSource(delimiterString = " => ", quoteCharacter = '`', textBlock = """
            {{ shared.ComputeIfAbsent("n" ~ i, i) | length }}    => 400
            {{ fileRegistry.Register("map", "n" ~ i, "") }}      => 250
            {{ first_seen("n", i) }}                             => 400
            """)
    void retainedSideEffectsAreCharged(String template, int times) {
        RenderLimits limits = new RenderLimits(1_000_000, 100_000, 1000, 100_000, 400, 40);
        String loop = "{% for i in seq(" + times + ") %}" + template + "{% endfor %}";

        assertThat(render(files(1, _ -> loop), limits)).isInstanceOf(RenderedConfig.class);
        assertThat(stopped(render(files(1, _ -> loop.replace("seq(", "seq(4 * ")), limits)))
                .endsWith("builds strings of more than 100000 characters in total");
    }

    @Test
    void statusPatchesAreChargedForTheirContent() {
        String patches = "{% for i in resources.ingresses.List() %}{{ statusPatch(i, s) }}{% endfor %}";
        TemplateConfig config =
                config(WATCH + "k8sResources: {k: {template: '{% set s = {\"s\": seq(500)} %}" + patches + "'}}");
        ObjectNode[] ingresses = IntStream.range(0, 12)
                .mapToObj(number -> ingress("n" + number, "a.example"))
                .toArray(ObjectNode[]::new);
        RenderLimits limits = new RenderLimits(1_000_000, 100_000, 1000, 100_000, 400, 40);

        ConfigRendering few = render(config, limits, Arrays.copyOf(ingresses, 6));
        ConfigRendering many = render(config, limits, ingresses);

        assertThat(few).isInstanceOf(RenderedConfig.class);
        assertThat(stopped(many)).endsWith("builds strings of more than 100000 characters in total");
    }

    private static ConfigRendering render(TemplateConfig config, RenderLimits limits, ObjectNode... ingresses) {
        return new ConfigRenderer(limits, () -> false)
                .render(config, RenderInput.of(stores(config, ingresses).views()), LoopMemory.none());
    }

    @Test
    void postProcessingSharesTheBudget() {
        String grows = "{template: '" + "x".repeat(90)
                + "', postProcessing: [{type: regex_replace, params: {pattern: x, replace: yyyyy}}]}";
        String spec = "files:\n" + entries(3, _ -> grows);

        assertThat(render("files:\n" + entries(2, _ -> grows), SMALL)).isInstanceOf(RenderedConfig.class);
        assertThat(render(spec, SMALL)).isInstanceOfSatisfying(ConfigRendering.NotProcessed.class, stopped -> {
            assertThat(stopped.entry().path()).isEqualTo("spec.files.f002");
            assertThat(stopped.index()).isZero();
            assertThat(stopped.message())
                    .isEqualTo(
                            "line 1 of the rendered output: writes more than 1000 characters, including the output of earlier templates");
        });
    }

    @Test
    void eachRenderingGetsAFreshBudget() {
        TemplateConfig config = config(files(9, _ -> "x".repeat(100)));
        ConfigRenderer renderer = new ConfigRenderer(SMALL, () -> false);
        RenderInput nothing = RenderInput.of(Map.of());

        assertThat(renderer.render(config, nothing, LoopMemory.none()))
                .isInstanceOf(RenderedConfig.class)
                .isEqualTo(renderer.render(config, nothing, LoopMemory.none()));
    }

    private static String stopped(ConfigRendering rendering) {
        return rendering instanceof ConfigRendering.Failed failed
                ? failed.entry().path() + ": " + failed.error().message()
                : rendering.toString();
    }

    private static ConfigRendering render(String spec, RenderLimits limits) {
        return new ConfigRenderer(limits, () -> false)
                .render(config(spec), RenderInput.of(Map.of()), LoopMemory.none());
    }

    private static String files(int count, IntFunction<String> template) {
        return "files:\n" + entries(count, number -> "{template: \"" + escaped(template.apply(number)) + "\"}");
    }

    private static String entries(int count, IntFunction<String> entry) {
        return IntStream.range(0, count)
                .mapToObj(number -> "  f%03d: %s%n".formatted(number, entry.apply(number)))
                .collect(Collectors.joining());
    }

    private static String escaped(String template) {
        return template.replace("\\", "\\\\").replace("\"", "\\\"");
    }
}
