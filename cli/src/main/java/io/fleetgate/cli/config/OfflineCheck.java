package io.fleetgate.cli.config;

import io.fleetgate.core.kinds.BuiltInKinds;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.templates.config.TemplateConfig;
import io.fleetgate.templates.config.context.RenderInput;
import io.fleetgate.templates.config.manifest.Manifests;
import io.fleetgate.templates.config.rendering.ConfigRenderer;
import io.fleetgate.templates.engine.budget.RenderLimits;
import io.fleetgate.templates.redaction.SecretReads;
import io.fleetgate.templates.schema.PublishedApis;
import io.fleetgate.templates.scope.ConfigScope;
import io.fleetgate.templates.scope.ScopePolicy;
import io.fleetgate.templates.validation.CheckResult;
import io.fleetgate.templates.validation.ConfigCheck;
import io.fleetgate.templates.validation.RenderFailure;
import io.fleetgate.templates.validation.RenderProblems;
import io.fleetgate.templates.validation.ScopeRule;
import io.fleetgate.templates.validationtests.TestReport;
import io.fleetgate.templates.validationtests.TestResult;
import io.fleetgate.templates.validationtests.ValidationTests;
import io.fleetgate.templates.watched.watch.Watches;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/** Runs the admission checks and the validation tests of configs under one deadline. */
public record OfflineCheck(ScopePolicy policy, RunDeadline deadline, OfflineProxy proxy, PublishedApis apis) {
    private static final Problem REFUSED = Problem.error(
            "",
            Reason.RENDERING_REFUSED,
            "the rendered output is invalid; the cause is withheld because redacting Secret values timed out",
            "raise --timeout");

    /** The watches of a config, narrowed to its scope. */
    public Watches watches(TemplateConfig config) {
        return scope(config).narrow(config.watches());
    }

    public RenderInput input(TemplateConfig config, OfflineStores stores) {
        return RenderInput.of(stores.of(watches(config)).views());
    }

    /**
     * Renders a config and validates the output. Secret values are redacted from the problems, but not from the output.
     */
    public OfflineRendering render(TemplateConfig config, RenderInput input) {
        List<Problem> forbidden = scope(config).problems(config.watches());
        if (!forbidden.isEmpty()) {
            return new OfflineRendering.Refused(forbidden);
        }
        SecretReads secrets = new SecretReads(deadline::hasPassed);
        try {
            ConfigRenderer renderer = new ConfigRenderer(RenderLimits.DEFAULT, deadline::hasPassed, System::nanoTime);
            ConfigCheck check =
                    new ConfigCheck(renderer, apis, new ScopeRule(scope(config), apis), proxy.ofRenderings());
            return switch (check.check(config, recorded(input, secrets), Manifests.NONE)) {
                case CheckResult.Valid valid ->
                    check.serverOwnedFields(valid)
                            .map(failure -> refused(failure, secrets))
                            .orElseGet(() -> new OfflineRendering.Rendered(
                                    valid.rendered(), RenderProblems.unvalidated(check.unvalidated(valid), secrets)));
                case CheckResult.Invalid(RenderFailure failure) -> refused(failure, secrets);
            };
        } catch (UndecidableException e) {
            return undecided(e);
        }
    }

    private static OfflineRendering refused(RenderFailure failure, SecretReads secrets) {
        return new OfflineRendering.Refused(
                secrets.redact(redaction -> RenderProblems.refused(failure, redaction), List.of(REFUSED)));
    }

    private static RenderInput recorded(RenderInput input, SecretReads secrets) {
        return new RenderInput(
                secrets.recorded(input.stores()), input.fetched(), input.currentConfig(), input.extraContext());
    }

    private static OfflineRendering undecided(UndecidableException why) {
        if (why.isForTime()) {
            return new OfflineRendering.NotDecided("timed out; raise --timeout");
        }
        return why.isForUnknownObjects()
                ? new OfflineRendering.NotRendered(RenderProblems.notRendered(why))
                : new OfflineRendering.NotDecided(String.valueOf(why.getMessage()));
    }

    private ConfigScope scope(TemplateConfig config) {
        return ConfigScope.of(config.key().namespace(), policy);
    }

    /** Runs all tests of a config, one thread per processor. */
    public TestReport test(TemplateConfig config) {
        return tests(config).run(OfflineCheck::runAll);
    }

    private static List<TestResult> runAll(List<Supplier<TestResult>> tests) {
        List<CompletableFuture<TestResult>> running = new ArrayList<>();
        try (ExecutorService processors =
                Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors())) {
            tests.forEach(test -> running.add(CompletableFuture.supplyAsync(test, processors)));
        }
        return running.stream().map(CompletableFuture::join).toList();
    }

    /** The tests, for callers that schedule them differently. */
    public ValidationTests tests(TemplateConfig config) {
        ConfigRenderer renderer = new ConfigRenderer(RenderLimits.DEFAULT, deadline::hasPassed);
        ConfigCheck check = new ConfigCheck(renderer, new ScopeRule(scope(config), new BuiltInKinds()));
        return new ValidationTests(config, check, deadline::hasPassed, proxy.ofTests());
    }
}
