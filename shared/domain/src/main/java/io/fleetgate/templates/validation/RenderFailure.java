package io.fleetgate.templates.validation;

import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.templates.haproxy.ProxyProblem;
import io.fleetgate.templates.haproxy.external.ExternalVerdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Why the output of a config is invalid.
 *
 * @param errors the errors in the order found; never empty
 */
public record RenderFailure(Phase phase, List<RenderError> errors) {
    private static final int MAX_LISTED = 10;

    public RenderFailure {
        if (errors.isEmpty()) {
            throw new IllegalArgumentException("a failure needs at least one error");
        }
        errors = List.copyOf(errors);
    }

    /**
     * The errors that {@code other} does not have, regardless of location. Errors with the same cause are
     * indistinguishable, so if this failure has more of them, all count as new.
     */
    Optional<RenderFailure> without(RenderFailure other) {
        Map<String, Long> here = causes();
        Map<String, Long> there = other.causes();
        List<RenderError> others = errors.stream()
                .filter(error -> here.getOrDefault(error.cause(), 0L) > there.getOrDefault(error.cause(), 0L))
                .toList();
        return others.isEmpty() ? Optional.empty() : Optional.of(new RenderFailure(phase, others));
    }

    /** The number of errors per cause. */
    private Map<String, Long> causes() {
        return errors.stream().collect(Collectors.groupingBy(RenderError::cause, Collectors.counting()));
    }

    /** The first errors, followed by an entry that counts the rest. */
    public List<RenderError> named() {
        int more = errors.size() - MAX_LISTED;
        return more <= 0
                ? errors
                : Stream.concat(
                                errors.stream().limit(MAX_LISTED),
                                Stream.of(new RenderError("", "and " + more + " more", "fix the errors above first")))
                        .toList();
    }

    /** One error per line. */
    public String message() {
        return named().stream().map(RenderError::message).collect(Collectors.joining("\n"));
    }

    /**
     * Empty if HAProxy accepts the configuration.
     *
     * @throws UndecidableException if HAProxy gave no result in time
     */
    static Optional<RenderFailure> ofHaproxy(ExternalVerdict verdict) {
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
