package io.fleetgate.templates.validationtests;

import static io.fleetgate.templates.validationtests.TestedConfig.one;
import static io.fleetgate.templates.validationtests.TestedConfig.run;
import static io.fleetgate.templates.validationtests.TestedConfig.tests;
import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.templates.haproxy.ProxyProblem;
import io.fleetgate.templates.haproxy.external.ExternalVerdict;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests {@code haproxy_valid} with and without an HAProxy binary. */
class HaproxyAssertionTest {
    @Test
    void assertionIsSkippedWithoutHaproxy() {
        String valid = "{type: haproxy_valid}";

        TestResult alone = run("assertions: [" + valid + "]");
        TestResult besides = run("assertions: [" + valid + ", {type: deterministic}]");

        assertThat(alone.outcome()).isEqualTo(Outcome.NOT_VALIDATED);
        assertThat(besides.outcome()).isEqualTo(Outcome.PASSED);
        TestReport report = new TestReport(List.of(alone));
        assertThat(report.isGood()).isTrue();
        assertThat(report.warning())
                .contains("1 assertion was not checked: haproxy_valid needs an HAProxy binary, and none is configured");
        assertThat(new TestReport(List.of(run("assertions: [{type: deterministic}]"))).warning())
                .isEmpty();
    }

    @Test
    void syntaxErrorFailsWithoutHaproxy() {
        TestResult result = run("""
                fixtures:
                  ingresses: [{metadata: {namespace: ns, name: 'a"'}, spec: {rules: [{host: x}]}}]
                assertions: [{type: haproxy_valid}]
                """);

        assertThat(result.outcome()).isEqualTo(Outcome.FAILED);
        assertThat(result.assertions().getFirst().message())
                .startsWith("spec.haproxyConfig renders a configuration that fails the built-in syntax check");
    }

    @Test
    void haproxyResultDecidesTheOutcome() {
        ProxyProblem problem = new ProxyProblem("haproxy.cfg", 0, "no such option", "");

        assertThat(haproxyValid(new ExternalVerdict.Accepted())).isEqualTo("passed ");
        assertThat(haproxyValid(new ExternalVerdict.Rejected(List.of(problem))))
                .isEqualTo("failed haproxy.cfg: no such option");
        assertThat(haproxyValid(new ExternalVerdict.Refused(List.of(problem))))
                .isEqualTo("failed the configuration is unsafe to check with HAProxy\nhaproxy.cfg: no such option");
        assertThat(haproxyValid(new ExternalVerdict.Missing()))
                .isEqualTo("failed an HAProxy binary is required, but none is configured");
        assertThat(haproxyValid(new ExternalVerdict.Unavailable("it is gone"))).isEqualTo("notExecuted it is gone");
        assertThat(tests(
                                one("assertions: [{type: haproxy_valid}]"),
                                () -> false,
                                _ -> Optional.of(new ExternalVerdict.OutOfTime()))
                        .run("one")
                        .outcome())
                .isEqualTo(Outcome.NOT_EXECUTED);
    }

    private static String haproxyValid(ExternalVerdict verdict) {
        AssertionResult result = tests(
                        one("assertions: [{type: haproxy_valid}]"), () -> false, _ -> Optional.of(verdict))
                .run("one")
                .assertions()
                .getFirst();
        return result.outcome().wireName() + " " + result.message();
    }
}
