package io.fleetgate.templates.validationtests;

import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.templates.config.CompiledConfig;
import io.fleetgate.templates.config.TemplateConfig;
import io.fleetgate.templates.validation.ConfigCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Converts test results to problems for the config's author. A test that was not executed counts as failed. A test that
 * already failed in the same way is only a warning, so that it does not block other fixes.
 */
public final class TestProblems {
    private static final String PATH = "spec.validationTests";

    private TestProblems() {}

    /**
     * Adds the test results to the problems of a proposed config. Tests run only if there are no other errors.
     *
     * @param problems the problems with its output
     * @param run runs all tests of a config
     */
    public static List<Problem> after(
            List<Problem> problems,
            TemplateConfig proposed,
            Optional<CompiledConfig> stored,
            Function<TemplateConfig, TestReport> run) {
        if (problems.stream().anyMatch(Problem::isError)) {
            return problems;
        }
        TestReport report = run.apply(proposed);
        List<Problem> tested = of(report, report.isGood() ? Optional.empty() : stored.flatMap(old -> report(old, run)));
        List<Problem> all = new ArrayList<>(beside(report, problems));
        all.addAll(tested);
        return all;
    }

    /** Drops the rendering's warning about a missing HAProxy if the report has its own. */
    public static List<Problem> beside(TestReport report, List<Problem> problems) {
        return report.warning().isEmpty()
                ? problems
                : problems.stream()
                        .filter(problem -> !problem.path().equals(ConfigCheck.HAPROXY_CONFIG))
                        .toList();
    }

    private static Optional<TestReport> report(CompiledConfig stored, Function<TemplateConfig, TestReport> run) {
        return stored instanceof TemplateConfig config ? Optional.of(run.apply(config)) : Optional.empty();
    }

    /**
     * The test failures, plus one warning if some assertions were skipped.
     *
     * @param stored the report of the stored config; empty if the config is new or the report is unknown
     */
    public static List<Problem> of(TestReport proposed, Optional<TestReport> stored) {
        Map<Boolean, List<TestResult>> bad = proposed.bad().stream()
                .collect(Collectors.partitioningBy(test -> stored.flatMap(report -> report.find(test.name()))
                        .filter(test::failsAs)
                        .isPresent()));
        List<TestResult> old = bad.getOrDefault(true, List.of());
        List<TestResult> fresh = bad.getOrDefault(false, List.of());
        List<Problem> problems = new ArrayList<>();
        if (!fresh.isEmpty()) {
            problems.add(Problem.error(
                    PATH, Reason.TESTS_FAILED, failureMessage(fresh, proposed), "fix the template or the test"));
        }
        if (!old.isEmpty()) {
            problems.add(Problem.warning(
                    PATH, Reason.TESTS_FAILED, "with or without this change, " + failureMessage(old, proposed)));
        }
        proposed.warning()
                .ifPresent(warning -> problems.add(Problem.warning(
                        PATH, Reason.NOT_COMPUTED, warning, "set --haproxy-binary to an HAProxy executable")));
        return problems;
    }

    /** On one line, to suit terminals and admission warnings. */
    private static String failureMessage(List<TestResult> bad, TestReport of) {
        return TestReport.failureMessage(bad, of.tests()).replace("\n  ", ", ").replace("\n", "; ");
    }
}
