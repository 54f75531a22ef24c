package io.fleetgate.templates.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.core.problem.Problem;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConfigCompilerTest {

    @Test
    void entriesAreRenderedByKindAndThenAsWritten() {
        TemplateConfig config = Configs.config("""
                k8sResources: {services: {template: s}}
                files: {b.txt: {template: b}, a.txt: {template: a}}
                maps: {hosts.map: {template: m}}
                haproxyConfig: {template: h}
                templateSnippets: {zone: {template: z}, area: {template: a}}
                """);

        assertThat(config.entries())
                .extracting(EntryPoint::path)
                .containsExactly(
                        "spec.haproxyConfig",
                        "spec.maps['hosts.map']",
                        "spec.files['b.txt']",
                        "spec.files['a.txt']",
                        "spec.k8sResources.services");
        assertThat(config.snippets()).containsExactly("area", "zone");
    }

    @Test
    void errorNamesItsFieldAndLine() {
        assertThat(errors("""
                maps:
                  hosts.map:
                    template: |
                      first
                      {% if %}
                """)).singleElement().satisfies(problem -> {
            assertThat(problem.path()).isEqualTo("spec.maps['hosts.map'].template");
            assertThat(problem.message()).startsWith("line 2, column 7: ");
        });
    }

    @Test
    void unusedSnippetIsCompiled() {
        assertThat(errors("haproxyConfig: {template: h}\ntemplateSnippets: {unused: {template: '{{ 1 + }}'}}"))
                .extracting(Problem::path)
                .containsExactly("spec.templateSnippets.unused.template");
    }

    @Test
    void compilerEnforcesTheTemplateLimit() {
        StringBuilder spec = new StringBuilder("files:\n");
        for (int number = 0; number <= 500; number++) {
            spec.append("  f").append(number).append(": {template: x}\n");
        }

        assertThat(errors(spec.toString())).extracting(Problem::path).containsExactly("spec");
    }

    @Test
    void invalidPostProcessorDoesNotHideTemplateErrors() {
        String spec =
                "haproxyConfig: {template: '{% if', postProcessing: [{type: regex_replace, params: {pattern: '('}}]}";

        assertThat(ConfigCompiler.templateProblems(Configs.read(spec)))
                .extracting(Problem::path)
                .containsExactly("spec.haproxyConfig.postProcessing[0]", "spec.haproxyConfig.template");
    }

    @Test
    void admissionRuleGetsNoWarningsBecauseItWouldDenyThem() {
        String ambiguous = "haproxyConfig: {template: '{{ len(name) }}'}\ntemplatingSettings: {engine: scriggo}";
        String unused = "haproxyConfig: {template: '{% var n = 1 %}'}\ntemplateSnippets: {old: {template: '{{ f( }}'}}";

        assertThat(ConfigCompiler.templateProblems(Configs.read(ambiguous))).isEmpty();
        assertThat(ConfigCompiler.templateProblems(Configs.read(unused))).isEmpty();
    }

    @Test
    void twoTemplatesOfOneNameAreRefused() {
        assertThat(errors("maps: {x: {template: m}}\ntemplateSnippets: {x: {template: s}}"))
                .singleElement()
                .satisfies(problem -> {
                    assertThat(problem.path()).isEqualTo("spec.templateSnippets.x");
                    assertThat(problem.message()).isEqualTo("has the same name as the template at spec.maps.x");
                });
    }

    @Test
    void invalidWatchIsRejected() {
        assertThat(errors("haproxyConfig: {template: h}\nwatchedResources: {pods: {apiVersion: v1, resources: pods}}"))
                .extracting(Problem::path)
                .containsExactly("spec.watchedResources.pods.indexBy");
    }

    private static List<Problem> errors(String spec) {
        return ((CompiledConfig.Broken) Configs.compile(spec)).problems();
    }
}
