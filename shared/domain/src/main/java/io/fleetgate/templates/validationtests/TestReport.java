package io.fleetgate.templates.validationtests;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The results of all tests of a config.
 *
 * @param tests sorted by name
 */
public record TestReport(List<TestResult> tests) {

    public TestReport {
        tests = tests.stream().sorted(Comparator.comparing(TestResult::name)).toList();
    }

    /** A report with an entry for every name. Tests without a result are marked as not executed. */
    public static TestReport of(Collection<String> names, Collection<TestResult> results) {
        List<TestResult> all = new ArrayList<>(results);
        Set<String> executed = results.stream().map(TestResult::name).collect(Collectors.toSet());
        names.stream()
                .filter(name -> !executed.contains(name))
                .forEach(name -> all.add(TestResult.notExecuted(name, "", "was not executed in time")));
        return new TestReport(all);
    }

    public long count(Outcome outcome) {
        return with(outcome).size();
    }

    /** Whether the tests allow the config to be accepted. */
    public boolean isGood() {
        return bad().isEmpty();
    }

    /** Whether every test was executed, so that the report is final for this revision. */
    public boolean isWhole() {
        return with(Outcome.NOT_EXECUTED).isEmpty();
    }

    /** The approximate memory use, in characters. */
    public long length() {
        return tests.stream().mapToLong(TestResult::length).sum();
    }

    /** The failure message for the config's author, or empty. */
    public Optional<String> failureMessage() {
        return isGood() ? Optional.empty() : Optional.of(failureMessage(bad(), tests));
    }

    Optional<TestResult> find(String name) {
        return tests.stream().filter(test -> test.name().equals(name)).findFirst();
    }

    List<TestResult> bad() {
        return tests.stream().filter(test -> test.outcome().isBad()).toList();
    }

    List<TestResult> with(Outcome outcome) {
        return tests.stream().filter(test -> test.outcome() == outcome).toList();
    }

    static String failureMessage(List<TestResult> bad, List<TestResult> all) {
        return bad.stream()
                .map(TestResult::failureMessage)
                .collect(Collectors.joining("\n", bad.size() + "/" + all.size() + " tests failed\n", ""));
    }

    /** A warning if some assertions needed HAProxy and were skipped. */
    public Optional<String> warning() {
        long notValidated = tests.stream()
                .flatMap(test -> test.assertions().stream())
                .filter(assertion -> assertion.outcome() == Outcome.NOT_VALIDATED)
                .count();
        return notValidated == 0
                ? Optional.empty()
                : Optional.of(notValidated + (notValidated == 1 ? " assertion was" : " assertions were")
                        + " not checked: haproxy_valid needs an HAProxy binary, and none is configured");
    }
}
