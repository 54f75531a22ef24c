package io.fleetgate.templates.validation;

import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.templates.config.CompiledConfig;
import io.fleetgate.templates.config.ConfigCompiler;
import io.fleetgate.templates.config.TemplateConfig;
import io.fleetgate.templates.config.context.RenderInput;
import io.fleetgate.templates.config.manifest.Manifests;
import io.fleetgate.templates.redaction.SecretReads;
import io.fleetgate.templates.scope.ConfigScope;
import io.fleetgate.templates.watched.ResourceStores;
import io.fleetgate.templates.watched.watch.Watches;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Validates a proposed config by rendering it against the current objects. An error that the stored config already has
 * becomes a warning, so that it does not block other fixes.
 */
public final class ConfigValidator {
    private final ConfigCheck check;
    private final ConfigScope scope;
    private final Function<Watches, ResourceStores> stores;
    private final SecretReads secrets;

    /**
     * Creates a validator for the configs of one namespace.
     *
     * @param stores the current stores for a set of watches; the store of a watch that has not started is unsynced
     * @param secrets records which Secrets were read
     */
    public ConfigValidator(
            ConfigCheck check, ConfigScope scope, Function<Watches, ResourceStores> stores, SecretReads secrets) {
        this.check = check;
        this.scope = scope;
        this.stores = stores;
        this.secrets = secrets;
    }

    /**
     * The problems that can be found only after a config compiles.
     *
     * @param stored empty for a new config
     * @throws UndecidableException if the deadline passes or a required HAProxy check gives no result
     */
    public List<Problem> validate(TemplateConfig proposed, Optional<CompiledConfig> stored) {
        List<Problem> problems = new ArrayList<>();
        List<Problem> earlier = stored.map(this::scopeProblems).orElse(List.of());
        for (Problem problem : scope.problems(proposed.watches())) {
            problems.add(earlier.contains(problem) ? problem.asWarning() : problem);
        }
        if (problems.stream().noneMatch(Problem::isError)) {
            problems.addAll(rendering(proposed, stored));
        }
        problems.addAll(ConfigCompiler.warnings(proposed));
        return problems;
    }

    private List<Problem> scopeProblems(CompiledConfig config) {
        return config instanceof TemplateConfig compiled ? scope.problems(compiled.watches()) : List.of();
    }

    private List<Problem> rendering(TemplateConfig proposed, Optional<CompiledConfig> stored) {
        try {
            return switch (render(proposed)) {
                case CheckResult.Valid valid ->
                    Stream.concat(
                                    serverOwnedFields(valid, stored).stream(),
                                    RenderProblems.unvalidated(check.unvalidated(valid), secrets).stream())
                            .toList();
                case CheckResult.Invalid(RenderFailure failure) ->
                    newErrors(failure, stored)
                            .map(found -> RenderProblems.refused(found, secrets))
                            .orElseGet(() -> List.of(RenderProblems.broken(proposed.key(), failure, secrets)));
            };
        } catch (UndecidableException e) {
            if (!e.isForUnknownObjects()) {
                throw e;
            }
            return List.of(RenderProblems.notRendered(e));
        }
    }

    /** Errors for the fields that the change introduces; otherwise warnings for those that the stored config renders too. */
    private List<Problem> serverOwnedFields(CheckResult.Valid valid, Optional<CompiledConfig> stored) {
        return check.serverOwnedFields(valid)
                .map(failure -> newErrors(failure, stored)
                        .map(found -> RenderProblems.refused(found, secrets))
                        .orElseGet(() -> RenderProblems.refused(failure, secrets).stream()
                                .map(Problem::asWarning)
                                .toList()))
                .orElse(List.of());
    }

    /** The errors that the stored config does not have. If it cannot be evaluated, all errors count as new. */
    private Optional<RenderFailure> newErrors(RenderFailure failure, Optional<CompiledConfig> stored) {
        try {
            Optional<RenderFailure> before = stored.isPresent() && stored.get() instanceof TemplateConfig config
                    ? failureOf(config.withoutRenderTimeout())
                    : Optional.empty();
            return before.isPresent() ? failure.without(before.get()) : Optional.of(failure);
        } catch (UndecidableException e) {
            if (e.isForTime()) {
                throw e;
            }
            return Optional.of(failure);
        }
    }

    private Optional<RenderFailure> failureOf(TemplateConfig config) {
        return switch (render(config)) {
            case CheckResult.Valid valid -> check.serverOwnedFields(valid);
            case CheckResult.Invalid(RenderFailure failure) -> Optional.of(failure);
        };
    }

    private CheckResult render(TemplateConfig config) {
        ResourceStores known = stores.apply(scope.narrow(config.watches()));
        return check.check(config, RenderInput.of(secrets.recorded(known.views())), Manifests.NONE);
    }
}
