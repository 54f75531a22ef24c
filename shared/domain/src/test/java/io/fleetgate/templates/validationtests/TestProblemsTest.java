package io.fleetgate.templates.validationtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.templates.config.Configs;
import io.fleetgate.templates.haproxy.external.HaproxyValidator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TestProblemsTest {
    private static final TestResult FAILS = TestResult.failed("hosts", "", "has no assertions");
    private static final TestResult FAILS_OTHERWISE = TestResult.failed("hosts", "", "there is no store");
    private static final TestResult NOT_EXECUTED = TestResult.notExecuted("hosts", "", "was not executed in time");

    /** The CLI uses the report, and admission uses the problems. */
    @ParameterizedTest
    @EnumSource
    void aConfigIsDeniedExactlyWhereTheCommandLineDeniesIt(Outcome outcome) {
        TestReport report = report(
                new TestResult("hosts", "", outcome, "", "", List.of()),
                new TestResult("maps", "", Outcome.PASSED, "", "", List.of()));

        assertThat(TestProblems.of(report, Optional.empty()).stream().anyMatch(Problem::isError))
                .isEqualTo(!report.isGood());
    }

    @Test
    void everyTestThatFailsIsNamed() {
        assertThat(TestProblems.of(report(FAILS), Optional.empty()))
                .containsExactly(Problem.error(
                        "spec.validationTests",
                        Reason.TESTS_FAILED,
                        "1/1 tests failed; hosts: has no assertions",
                        "fix the template or the test"));
    }

    @Test
    void testThatAlreadyFailedTheSameWayIsOnlyAWarning() {
        assertThat(TestProblems.of(report(FAILS), Optional.of(report(FAILS)))).noneMatch(Problem::isError);
        assertThat(TestProblems.of(report(FAILS), Optional.of(report(FAILS_OTHERWISE))))
                .anyMatch(Problem::isError);
        assertThat(TestProblems.of(report(FAILS), Optional.of(report()))).anyMatch(Problem::isError);
    }

    @Test
    void failedAssertionIsRecognizedAfterTheOutputChanges() {
        String count = "{type: match_count, pattern: a, expected: '9'}";
        TestReport before = tested("a", count);

        assertThat(TestProblems.of(tested("a a", count), Optional.of(before))).noneMatch(Problem::isError);
        assertThat(TestProblems.of(tested("a a", count + ", {type: contains, pattern: b}"), Optional.of(before)))
                .anyMatch(Problem::isError);
    }

    @Test
    void unexecutedTestIsAlwaysAnError() {
        assertThat(TestProblems.of(report(NOT_EXECUTED), Optional.of(report(NOT_EXECUTED))))
                .anyMatch(Problem::isError);
        assertThat(report(NOT_EXECUTED).isWhole()).isFalse();
    }

    private static TestReport tested(String text, String assertions) {
        return TestedConfig.tests(
                        Configs.config("haproxyConfig: {template: \"# %s\"}\n".formatted(text)
                                + TestedConfig.one("assertions: [" + assertions + "]")),
                        () -> false,
                        HaproxyValidator.NONE)
                .run();
    }

    private static TestReport report(TestResult... tests) {
        return new TestReport(List.of(tests));
    }
}
