package io.fleetgate.templates.validation;

import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.templates.redaction.Redaction;
import io.fleetgate.templates.redaction.SecretReads;
import java.util.List;
import java.util.stream.Collectors;

/** Converts a render verdict to problems for the caller who makes the change. */
public final class RenderProblems {
    private static final String ASK_FOR_DRY_RUN = "use the dry-run service, which has a longer timeout";

    private static final Problem REFUSED = Problem.error(
            "",
            Reason.RENDERING_REFUSED,
            "the output rendered with this change is invalid; the reason could not be redacted in time",
            ASK_FOR_DRY_RUN);

    private static final Problem NOT_VALIDATED = Problem.warning(
            "",
            Reason.NOT_COMPUTED,
            "some rendered output was not validated; the details could not be redacted in time",
            "");

    private RenderProblems() {}

    /**
     * Errors if the change breaks the config, a warning if it was already broken, and nothing otherwise.
     *
     * @param namespace the namespace of the change; callers in another namespace than the config get no details in the
     *     warning
     * @param secrets the Secrets that were read for the verdict
     */
    public static List<Problem> of(ObjectKey config, RenderVerdict verdict, String namespace, SecretReads secrets) {
        return switch (verdict) {
            case RenderVerdict.NotConcerned _, RenderVerdict.Valid _ -> List.of();
            case RenderVerdict.Broken(RenderFailure failure) ->
                secrets.redact(
                        redaction -> refused(
                                failure,
                                redaction,
                                "fix the object, or contact the owner of HAProxyTemplateConfig " + config),
                        List.of(REFUSED));
            case RenderVerdict.BrokenBefore(RenderFailure failure) ->
                List.of(
                        config.namespace().equals(namespace)
                                ? broken(config, failure, secrets)
                                : brokenElsewhere(config));
        };
    }

    /** One problem per error, for the config's author. */
    static List<Problem> refused(RenderFailure failure, SecretReads secrets) {
        return secrets.redact(redaction -> refused(failure, redaction), List.of(REFUSED));
    }

    /** One problem per error, redacted with the given redaction. */
    public static List<Problem> refused(RenderFailure failure, Redaction redaction) {
        return failure.named().stream()
                .map(error -> refused(error, redaction, error.fix()))
                .toList();
    }

    private static List<Problem> refused(RenderFailure failure, Redaction redaction, String fix) {
        return failure.named().stream()
                .map(error -> refused(error, redaction, error.fix().isEmpty() ? "" : fix))
                .toList();
    }

    /** A {@code fail} message gets no suggested fix. */
    private static Problem refused(RenderError error, Redaction redaction, String fix) {
        return Problem.error("", Reason.RENDERING_REFUSED, redaction.text(error.message()), fix);
    }

    /**
     * Redacts the warnings about a valid rendering, which name rendered objects and may therefore contain Secret data.
     */
    public static List<Problem> unvalidated(List<Problem> warnings, SecretReads secrets) {
        return secrets.redact(
                redaction -> warnings.stream().map(redaction::problem).toList(), List.of(NOT_VALIDATED));
    }

    /** The warning for a config that cannot be rendered, for example because its watched objects are unknown. */
    public static Problem notRendered(UndecidableException why) {
        return Problem.warning(
                "spec.watchedResources", Reason.NOT_COMPUTED, "nothing was rendered: " + why.getMessage());
    }

    /** The warning for callers in the namespace of a config that was already broken. */
    static Problem broken(ObjectKey config, RenderFailure failure, SecretReads secrets) {
        return secrets.redact(
                redaction -> broken(config, failure, redaction),
                Problem.warning("", Reason.RENDERING_BROKEN, isBroken(config), ASK_FOR_DRY_RUN));
    }

    private static Problem broken(ObjectKey config, RenderFailure failure, Redaction redaction) {
        int more = failure.errors().size() - 1;
        String first = redaction
                .text(failure.errors().getFirst().message())
                .lines()
                .filter(line -> !line.isBlank())
                .collect(Collectors.joining("; "));
        return Problem.warning(
                "",
                Reason.RENDERING_BROKEN,
                isBroken(config) + ": " + first + (more == 0 ? "" : ", and " + more + " more"));
    }

    private static Problem brokenElsewhere(ObjectKey config) {
        return Problem.warning(
                "", Reason.RENDERING_BROKEN, isBroken(config), "this change was not validated against it");
    }

    private static String isBroken(ObjectKey config) {
        return "HAProxyTemplateConfig " + config + " cannot be rendered with or without this change";
    }
}
