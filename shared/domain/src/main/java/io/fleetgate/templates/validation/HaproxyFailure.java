package io.fleetgate.templates.validation;

import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.templates.haproxy.ProxyProblem;
import io.fleetgate.templates.haproxy.external.ExternalVerdict;
import java.util.List;
import java.util.Optional;

/** Converts the result of an HAProxy check to a render failure. */
final class HaproxyFailure {
    private HaproxyFailure() {}

    /**
     * Empty if HAProxy accepts the configuration.
     *
     * @throws UndecidableException if HAProxy gave no result in time
     */
    static Optional<RenderFailure> of(ExternalVerdict verdict) {
        return switch (verdict) {
            case ExternalVerdict.Accepted() -> Optional.empty();
            case ExternalVerdict.Rejected(List<ProxyProblem> problems) ->
                failure(Phase.SEMANTIC, "spec.haproxyConfig renders a configuration that HAProxy rejects: ", problems);
            case ExternalVerdict.Refused(List<ProxyProblem> hazards) ->
                failure(
                        Phase.SYNTAX,
                        "spec.haproxyConfig renders a configuration that is unsafe to check with HAProxy: ",
                        hazards);
            case ExternalVerdict.OutOfTime() -> throw UndecidableException.deadlineExceeded();
            case ExternalVerdict.Unavailable(String reason) -> throw UndecidableException.notAnswered(reason);
            case ExternalVerdict.Missing() ->
                throw UndecidableException.notAnswered("an HAProxy binary is required, but none is configured");
        };
    }

    private static Optional<RenderFailure> failure(Phase phase, String what, List<ProxyProblem> problems) {
        return Optional.of(new RenderFailure(
                phase,
                problems.stream().map(problem -> RenderError.of(what, problem)).toList()));
    }
}
