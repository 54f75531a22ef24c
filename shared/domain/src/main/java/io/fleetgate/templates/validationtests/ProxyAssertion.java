package io.fleetgate.templates.validationtests;

import io.fleetgate.api.haptic.Assertion;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.templates.config.EntryPoint;
import io.fleetgate.templates.haproxy.ProblemReport;
import io.fleetgate.templates.haproxy.ProxyFiles;
import io.fleetgate.templates.haproxy.ProxyProblem;
import io.fleetgate.templates.haproxy.external.ExternalVerdict;
import io.fleetgate.templates.haproxy.external.HaproxyValidator;
import java.util.List;
import java.util.Optional;

/** Checks the rendered files with HAProxy. Errors that can be found without HAProxy are reported earlier. */
final class ProxyAssertion {
    private ProxyAssertion() {}

    static AssertionResult validate(Assertion assertion, ProxyFiles files, HaproxyValidator proxy) {
        Optional<ExternalVerdict> verdict = proxy.validate(files);
        if (verdict.isEmpty()) {
            return result(
                    Outcome.NOT_VALIDATED,
                    assertion,
                    "only sections, quotes and names were checked, because no HAProxy binary is configured");
        }
        return switch (verdict.get()) {
            case ExternalVerdict.Accepted() -> result(Outcome.PASSED, assertion, "");
            case ExternalVerdict.Rejected(List<ProxyProblem> problems) ->
                result(Outcome.FAILED, assertion, ProblemReport.of(problems, files));
            case ExternalVerdict.Refused(List<ProxyProblem> hazards) ->
                result(
                        Outcome.FAILED,
                        assertion,
                        "the configuration is unsafe to check with HAProxy\n" + ProblemReport.of(hazards, files));
            case ExternalVerdict.Missing() ->
                result(Outcome.FAILED, assertion, "an HAProxy binary is required, but none is configured");
            case ExternalVerdict.OutOfTime() -> throw UndecidableException.deadlineExceeded();
            case ExternalVerdict.Unavailable(String reason) -> result(Outcome.NOT_EXECUTED, assertion, reason);
        };
    }

    private static AssertionResult result(Outcome outcome, Assertion assertion, String message) {
        return AssertionResult.of(outcome, assertion, EntryPoint.MAIN, message);
    }
}
