package io.fleetgate.templates.validationtests;

import static io.fleetgate.templates.validationtests.TestedConfig.run;
import static io.fleetgate.templates.validationtests.TestedConfig.tests;
import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.templates.config.Configs;
import io.fleetgate.templates.config.TemplateConfig;
import io.fleetgate.templates.haproxy.external.HaproxyValidator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FixturesTest {
    @Test
    void testFixturesOverrideGlobalOnes() {
        String tests = """
                validationTests:
                  _global:
                    fixtures:
                      ingresses:
                        - {metadata: {namespace: ns, name: a}, spec: {rules: [{host: all.example}]}}
                        - {metadata: {namespace: ns, name: c}, spec: {rules: [{host: c.example}]}}
                      haproxy-pods: [{metadata: {namespace: ns, name: proxy-0}}]
                    assertions: [{type: contains, pattern: never}]
                  one:
                    fixtures:
                      ingresses: [{metadata: {namespace: ns, name: a}, spec: {rules: [{host: one.example}]}}]
                    extraContext: {region: north}
                    assertions:
                      - {type: contains, target: "map:hosts.map", pattern: "^one.example Ingress\\nc.example Ingress\\n"}
                      - {type: contains, pattern: north}
                      - {type: jsonpath, jsonpath: region, expected: north}
                      - {type: jsonpath, jsonpath: "controller.haproxy_pods.List()[0].metadata.name", expected: proxy-0}
                  two:
                    assertions: [{type: contains, pattern: west}, {type: contains, target: "map:hosts.map", pattern: all}]
                """;

        TestReport report = tests(tests, () -> false, HaproxyValidator.NONE).run();

        assertThat(report.tests()).extracting(TestResult::name).containsExactly("one", "two");
        assertThat(report.failureMessage()).isEmpty();
        assertThat(report.isGood()).isTrue();
    }

    @Test
    void testSuppliesHttpResponsesAndCurrentConfig() {
        TemplateConfig config = Configs.config(Configs.WATCH + """
                haproxyConfig:
                  template: '# {{ currentConfig }} {{ http.Fetch("http://lists.example/a") }}'
                validationTests:
                  _global:
                    httpResources: [{url: "http://lists.example/a", content: everywhere}]
                    assertions: []
                  given:
                    currentConfig: old
                    httpResources: [{url: "http://lists.example/a", content: here}]
                    assertions: [{type: equals, expected: "# old here\\n"}]
                  missing:
                    assertions: [{type: equals, expected: "#  everywhere\\n"}]
                """);

        assertThat(tests(config, () -> false, HaproxyValidator.NONE).run().failureMessage())
                .isEmpty();
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource(delimiterString = " => ", quoteCharacter = '`', textBlock = """
            {services: []}                           => fixtures are for store "services", which the config does not have
            {ingresses: [{metadata: {name: a}}]}     => fixture ingresses[0] has no value for one of the indexBy paths, so lookups cannot find it
            {ingresses: [{metadata: {namespace: a}}]} => fixture ingresses[0] has no metadata.name
            {ingresses: [a]}                         => fixture ingresses[0] is not an object
            """)
    void invalidFixtureFailsTheTest(String fixtures, String error) {
        TestResult result =
                run("fixtures: " + fixtures + "\nassertions: [{type: contains, target: rendering_error, pattern: .}]");

        assertThat(result.outcome()).isEqualTo(Outcome.FAILED);
        assertThat(result.error()).isEqualTo(error);
    }
}
