package io.fleetgate.templates.validationtests;

import static io.fleetgate.templates.validationtests.TestedConfig.TWO;
import static io.fleetgate.templates.validationtests.TestedConfig.run;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AssertionsTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiterString = " => ", quoteCharacter = '`', textBlock = """
            {type: contains, pattern: "backend ns_[ab]"}                                     => passed
            {type: contains, target: haproxy.cfg, pattern: "backend ns_c"}                   => failed: no match for backend ns_c
            {type: contains, pattern: "(?m)^  # west"}                                       => passed
            {type: contains, pattern: "("}                                                   => failed: pattern (: invalid regular expression: missing closing )
            {type: not_contains, pattern: "backend ns_c"}                                    => passed
            {type: not_contains, pattern: "backend ns_a"}                                    => failed: unexpected match for backend ns_a
            {type: match_count, pattern: "(?m)^backend ", expected: "2"}                     => passed
            {type: match_count, pattern: "(?m)^backend ", expected: "3"}                     => failed: 2 matches of (?m)^backend  instead of 3
            {type: match_count, pattern: "backend", expected: "x"}                           => failed: expects "x" matches, which is not a whole number
            {type: match_order, patterns: [frontend, ns_a, ns_b]}                            => passed
            {type: match_order, patterns: [ns_b, ns_a]}                                      => failed: pattern 2, ns_a, matches earlier than the previous pattern, ns_b
            {type: match_order, patterns: [ns_a, ns_c]}                                      => failed: no match for pattern 2, ns_c
            {type: match_order}                                                              => failed: lists no patterns
            {type: equals, target: "crt-list:/etc/haproxy/general/all.list", expected: a b}  => passed
            {type: equals, target: "crt-list:all.list", expected: a}                         => failed: is "a b" instead of "a"
            {type: contains, target: "map:hosts.map", pattern: "a.example Ingress"}          => passed
            {type: contains, target: "map:other.map", pattern: frontend}                     => failed: the config does not render map:other.map
            {type: not_contains, target: "cert:other.pem", pattern: frontend}                => failed: the config does not render cert:other.pem
            {type: contains, target: other, pattern: frontend}                               => failed: the config does not render other
            {type: contains, target: "k8s:settings", pattern: "kind: ConfigMap"}             => passed
            {type: contains, target: rendering_error, pattern: bad}                          => failed: expected a rendering error, but rendering succeeded
            {type: jsonpath, jsonpath: "{.extraContext.region}", expected: west}             => passed
            {type: jsonpath, jsonpath: size, expected: "3"}                                  => passed
            {type: jsonpath, jsonpath: "resources.ingresses.List()[1].metadata.name", expected: b} => passed
            {type: jsonpath, jsonpath: "resources.ingresses.List()[*].spec"}                 => passed
            {type: jsonpath, jsonpath: extraContext.region, expected: east}                  => failed: the value at extraContext.region is west instead of east
            {type: jsonpath, jsonpath: extraContext.zone}                                    => failed: no value found at extraContext.zone
            {type: jsonpath, jsonpath: currentConfig}                                        => failed: no value found at currentConfig
            {type: jsonpath, jsonpath: "a..b"}                                               => failed: a..b descends recursively with "..", which is not supported
            {type: deterministic}                                                            => passed
            {type: sounds_good}                                                              => failed: unknown assertion type sounds_good
            """)
    void assertionHasTheExpectedOutcome(String assertion, String expected) {
        AssertionResult result =
                run(TWO + "assertions: [" + assertion + "]").assertions().getFirst();

        String message = result.message().isEmpty() ? "" : ": " + result.message();
        assertThat(result.outcome().wireName() + message).isEqualTo(expected);
    }
}
