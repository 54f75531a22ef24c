package io.fleetgate.templates.validationtests;

import static io.fleetgate.templates.validationtests.TestedConfig.TWO;
import static io.fleetgate.templates.validationtests.TestedConfig.one;
import static io.fleetgate.templates.validationtests.TestedConfig.run;
import static io.fleetgate.templates.validationtests.TestedConfig.tests;
import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.templates.haproxy.external.HaproxyValidator;
import java.util.List;
import org.junit.jupiter.api.Test;

class TestReportTest {
    @Test
    void aTestThatAssertsNothingFails() {
        assertThat(run(TWO).error()).isEqualTo("has no assertions");
    }

    @Test
    void unexecutedTestsCountAsFailed() {
        TestResult late = tests(one("assertions: [{type: deterministic}]"), () -> true, HaproxyValidator.NONE)
                .run("one");
        TestResult good = run("assertions: [{type: contains, pattern: frontend}]");

        assertThat(late.outcome()).isEqualTo(Outcome.NOT_EXECUTED);
        assertThat(TestReport.of(List.of("one", "two", "three"), List.of(good)).failureMessage())
                .contains("""
                        2/3 tests failed
                        three: was not executed in time
                        two: was not executed in time""");
    }

    @Test
    void messageListsOnlyFailures() {
        String tests = """
                validationTests:
                  fine: {assertions: [{type: contains, pattern: frontend}]}
                  wrong:
                    assertions:
                      - {type: contains, pattern: frontend}
                      - {type: contains, pattern: listen, description: it listens}
                  worse:
                    fixtures: {ingresses: [{metadata: {namespace: ns, name: bad}, spec: {}}]}
                    assertions: [{type: deterministic}]
                """;

        assertThat(tests(tests, () -> false, HaproxyValidator.NONE).run().failureMessage())
                .contains("""
                2/3 tests failed
                worse
                  the templates can be rendered: no bad ones
                  deterministic: nothing is rendered, because a template fails
                wrong
                  it listens: no match for listen""");
    }
}
