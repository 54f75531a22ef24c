package io.fleetgate.templates.validationtests;

import io.fleetgate.api.haptic.Assertion;
import io.fleetgate.api.haptic.ValidationTest;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.templates.config.EntryPoint;
import io.fleetgate.templates.config.TemplateConfig;
import io.fleetgate.templates.config.context.RenderInput;
import io.fleetgate.templates.config.manifest.Manifests;
import io.fleetgate.templates.config.rendering.RenderedConfig;
import io.fleetgate.templates.config.rendering.RenderedFiles;
import io.fleetgate.templates.haproxy.external.HaproxyValidator;
import io.fleetgate.templates.validation.CheckResult;
import io.fleetgate.templates.validation.ConfigCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Evaluates the assertions of one test against one rendering. */
final class TestRun {
    private static final String RENDERING_ERROR = "rendering_error";

    private final TemplateConfig config;
    private final RenderInput input;
    private final ConfigCheck check;
    private final Deadline time;
    private final TextAssertion texts;
    private final ContextAssertion context;
    private final HaproxyValidator proxy;
    private final CheckResult rendering;

    TestRun(TemplateConfig config, RenderInput input, ConfigCheck check, Deadline time, HaproxyValidator proxy) {
        this.config = config;
        this.input = input;
        this.check = check;
        this.time = time;
        this.texts = new TextAssertion(new SearchPattern(time::isSpent));
        this.context = new ContextAssertion(config, input, time);
        this.proxy = proxy;
        this.rendering = check.check(config, input, Manifests.NONE);
    }

    /** The error from rendering or validating the output, or empty. */
    private String renderError() {
        return rendering instanceof CheckResult.Invalid wrong ? wrong.fault().message() : "";
    }

    /** Evaluates all assertions of a test, even after one fails. */
    TestResult run(String name, ValidationTest test) {
        List<AssertionResult> results =
                new ArrayList<>(test.assertions().stream().map(this::validate).toList());
        String renderError = renderError();
        if (renderError.isEmpty()) {
            return new TestResult(name, test.description(), outcome(results), "", renderError, results);
        }
        List<AssertionResult> about = results.stream()
                .filter(result -> result.target().equals(RENDERING_ERROR))
                .toList();
        if (about.isEmpty() || outcome(about).isBad()) {
            results.addFirst(AssertionResult.rendering(renderError));
            return new TestResult(name, test.description(), Outcome.FAILED, "", renderError, results);
        }
        return new TestResult(name, test.description(), Outcome.PASSED, "", renderError, results);
    }

    /** A failure takes precedence over everything. A skipped assertion decides only if all were skipped. */
    private static Outcome outcome(List<AssertionResult> results) {
        for (Outcome decisive : List.of(Outcome.FAILED, Outcome.NOT_EXECUTED, Outcome.PASSED)) {
            if (results.stream().anyMatch(result -> result.outcome() == decisive)) {
                return decisive;
            }
        }
        return Outcome.NOT_VALIDATED;
    }

    /** @throws io.fleetgate.core.store.UndecidableException if the deadline passes */
    private AssertionResult validate(Assertion assertion) {
        time.check();
        try {
            return switch (assertion.type()) {
                case "haproxy_valid" -> haproxyValid(assertion);
                case "deterministic" -> result(assertion, "", repetition());
                case "jsonpath" -> result(assertion, "", context.failure(assertion));
                default -> text(assertion, target(assertion));
            };
        } catch (InvalidAssertionException e) {
            return AssertionResult.of(Outcome.FAILED, assertion, assertion.target(), String.valueOf(e.getMessage()));
        }
    }

    private AssertionResult text(Assertion assertion, String target) {
        Optional<String> text = target.equals(RENDERING_ERROR)
                ? Optional.of(renderError()).filter(error -> !error.isEmpty())
                : new RenderedTargets(rendered()).find(target);
        String absent = target.equals(RENDERING_ERROR)
                ? "expected a rendering error, but rendering succeeded"
                : "the config does not render " + target;
        return result(assertion, target, text.isPresent() ? texts.failure(assertion, text.get()) : Optional.of(absent));
    }

    private AssertionResult haproxyValid(Assertion assertion) {
        return RenderedFiles.of(config, rendered())
                .map(files -> ProxyAssertion.validate(assertion, files, proxy))
                .orElseThrow(() -> new InvalidAssertionException("the config does not render " + EntryPoint.MAIN));
    }

    private Optional<String> repetition() {
        RenderedConfig first = rendered();
        return check.check(config, input, Manifests.NONE) instanceof CheckResult.Valid second
                ? DeterminismAssertion.difference(first, second.rendered())
                : Optional.of("the second render failed");
    }

    private RenderedConfig rendered() {
        if (rendering instanceof CheckResult.Valid valid) {
            return valid.rendered();
        }
        throw new InvalidAssertionException("nothing is rendered, because a template fails");
    }

    private static AssertionResult result(Assertion assertion, String target, Optional<String> failure) {
        Outcome outcome = failure.isPresent() ? Outcome.FAILED : Outcome.PASSED;
        return AssertionResult.of(outcome, assertion, target, failure.orElse(""));
    }

    private static String target(Assertion assertion) {
        return assertion.target().isEmpty() ? EntryPoint.MAIN : assertion.target();
    }
}
