package io.fleetgate.templates.validation;

import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.core.text.FirstFew;
import io.fleetgate.core.validation.ServerOwnedFields;
import io.fleetgate.templates.config.CompiledConfig;
import io.fleetgate.templates.config.EntryPoint;
import io.fleetgate.templates.config.TemplateConfig;
import io.fleetgate.templates.config.context.RenderInput;
import io.fleetgate.templates.config.context.StatusPatch;
import io.fleetgate.templates.config.manifest.Manifest;
import io.fleetgate.templates.config.manifest.ManifestError;
import io.fleetgate.templates.config.manifest.ManifestReader;
import io.fleetgate.templates.config.manifest.Manifests;
import io.fleetgate.templates.config.manifest.Origin;
import io.fleetgate.templates.config.manifest.SchemaRule;
import io.fleetgate.templates.config.rendering.ConfigRenderer;
import io.fleetgate.templates.config.rendering.ConfigRendering;
import io.fleetgate.templates.config.rendering.RenderedConfig;
import io.fleetgate.templates.config.rendering.RenderedFiles;
import io.fleetgate.templates.engine.error.SourceLocation;
import io.fleetgate.templates.engine.error.TemplateError;
import io.fleetgate.templates.engine.memory.LoopMemory;
import io.fleetgate.templates.haproxy.ProxyCheck;
import io.fleetgate.templates.haproxy.ProxyProblem;
import io.fleetgate.templates.haproxy.external.HaproxyValidator;
import io.fleetgate.templates.haproxy.hazard.Hazards;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Renders a config and validates its output, identically for all callers. */
public final class ConfigCheck {
    /** The field path of the HAProxy configuration. */
    public static final String HAPROXY_CONFIG = "spec.haproxyConfig";

    private static final String REFUSED =
            HAPROXY_CONFIG + " renders a configuration that fails the built-in syntax check: ";

    private final ConfigRenderer renderer;
    private final SchemaRule schema;
    private final ManifestRule rule;
    private final HaproxyValidator proxy;
    private final Deadline time;

    /** A check without schemas or an HAProxy binary. */
    public ConfigCheck(ConfigRenderer renderer, ManifestRule rule) {
        this(renderer, SchemaRule.NONE, rule);
    }

    /** A check without an HAProxy binary. */
    public ConfigCheck(ConfigRenderer renderer, SchemaRule schema, ManifestRule rule) {
        this(renderer, schema, rule, HaproxyValidator.NONE);
    }

    /**
     * A check within the renderer's deadline. Runs the cheapest validation first: the rule, the schema, then HAProxy.
     */
    public ConfigCheck(ConfigRenderer renderer, SchemaRule schema, ManifestRule rule, HaproxyValidator proxy) {
        this.renderer = renderer;
        this.schema = schema;
        this.rule = rule;
        this.proxy = proxy;
        this.time = renderer.time();
    }

    /**
     * Renders and validates a config.
     *
     * @param config fails immediately if it did not compile
     * @param previous an earlier rendering of the same config; only saves work and does not affect the result
     * @throws UndecidableException if a template reads an unsynced store or the deadline passes
     */
    public CheckResult check(CompiledConfig config, RenderInput input, Manifests previous) {
        return switch (config) {
            case TemplateConfig ready -> render(ready, input, previous);
            case CompiledConfig.Broken(List<Problem> problems) ->
                wrong(Phase.SETUP, problems.stream().map(RenderError::of).toList());
        };
    }

    /** Warnings about what could not be validated in an otherwise valid rendering. */
    public List<Problem> unvalidated(CheckResult.Valid valid) {
        List<Problem> unvalidated = new ArrayList<>();
        SchemaRule schemas = schemas(valid.manifests());
        List<String> objects = valid.manifests().objects().stream()
                .flatMap(manifest -> schemas.unvalidated(manifest).stream())
                .distinct()
                .toList();
        if (!objects.isEmpty()) {
            unvalidated.add(Problem.warning(
                    "spec.k8sResources",
                    Reason.NOT_COMPUTED,
                    "some rendered objects were not fully validated: " + FirstFew.of(objects)));
        }
        if (valid.rendered().main().isPresent() && proxy.equals(HaproxyValidator.NONE)) {
            unvalidated.add(Problem.warning(
                    HAPROXY_CONFIG,
                    Reason.NOT_COMPUTED,
                    "was not validated with HAProxy: only sections, quotes and names were checked",
                    "set --haproxy-binary to an HAProxy executable"));
        }
        return unvalidated;
    }

    /**
     * The server-owned fields in a rendering. This is separate from {@link #check}: the operator can apply such a rendering, so it must
     * not block changes of watched objects.
     */
    public Optional<RenderFailure> serverOwnedFields(CheckResult.Valid valid) {
        List<ManifestError> found = errors(
                valid.manifests().objects(),
                manifest -> ServerOwnedFields.problems(manifest.groupKind(), manifest.json()));
        return found.isEmpty() ? Optional.empty() : Optional.of(new RenderFailure(Phase.SEMANTIC, errors(found)));
    }

    private CheckResult render(TemplateConfig config, RenderInput input, Manifests previous) {
        LoopMemory memory = new LoopMemory(previous.loops());
        return switch (renderer.render(config, input, memory)) {
            case RenderedConfig rendered -> check(config, rendered, previous, memory);
            case ConfigRendering.Failed(EntryPoint entry, TemplateError error) ->
                wrong(Phase.RENDER, List.of(templateError(config, entry, error)));
            case ConfigRendering.NotProcessed(EntryPoint entry, int index, String message) ->
                wrong(
                        Phase.RENDER,
                        List.of(RenderError.inText(entry.path() + ".postProcessing[" + index
                                + "] of HAProxyTemplateConfig " + config.key() + " cannot be applied: " + message)));
            case ConfigRendering.OutOfTime() -> throw UndecidableException.deadlineExceeded();
        };
    }

    private CheckResult check(TemplateConfig config, RenderedConfig rendered, Manifests previous, LoopMemory memory) {
        List<ProxyProblem> problems = new ArrayList<>(
                Hazards.ofNames(RenderedFiles.byPath(config, rendered).keySet()));
        rendered.main().ifPresent(main -> problems.addAll(ProxyCheck.problems(main, time)));
        if (!problems.isEmpty()) {
            return wrong(
                    Phase.SYNTAX,
                    problems.stream()
                            .map(problem -> RenderError.of(REFUSED, problem))
                            .toList());
        }
        Manifests manifests = ManifestReader.read(rendered, previous, time);
        if (!manifests.errors().isEmpty()) {
            return wrong(Phase.SYNTAX, errors(manifests.errors()));
        }
        List<ManifestError> refused = errors(
                written(rendered, manifests),
                manifest -> rule.problem(manifest).stream().toList());
        if (!refused.isEmpty()) {
            return wrong(Phase.SEMANTIC, errors(refused));
        }
        SchemaRule schemas = schemas(manifests);
        List<ManifestError> unfit =
                errors(manifests.notValidatedBy(schemas), manifest -> schemas.problems(manifest, time));
        return unfit.isEmpty()
                ? external(config, rendered)
                        .<CheckResult>map(CheckResult.Invalid::new)
                        .orElseGet(() -> new CheckResult.Valid(rendered, manifests.with(memory.texts(), schemas)))
                : wrong(Phase.SCHEMA, errors(unfit));
    }

    private SchemaRule schemas(Manifests manifests) {
        return schema.with(manifests.objects().stream().map(Manifest::json).toList());
    }

    private Optional<RenderFailure> external(TemplateConfig config, RenderedConfig rendered) {
        return RenderedFiles.of(config, rendered).flatMap(proxy::validate).flatMap(RenderFailure::ofHaproxy);
    }

    /** Everything that a config writes: objects and status patches. */
    private static List<Manifest> written(RenderedConfig rendered, Manifests manifests) {
        List<Manifest> written = new ArrayList<>(manifests.objects());
        for (StatusPatch patch : rendered.statusPatches()) {
            written.add(new Manifest(Origin.statusPatch(patch.entry()), patch.object()));
        }
        return written;
    }

    private List<ManifestError> errors(List<Manifest> manifests, Function<Manifest, List<Problem>> validator) {
        List<ManifestError> errors = new ArrayList<>();
        for (Manifest manifest : manifests) {
            time.check();
            for (Problem problem : validator.apply(manifest)) {
                errors.add(ManifestError.of(manifest, problem));
            }
        }
        return errors;
    }

    private static List<RenderError> errors(List<ManifestError> errors) {
        return errors.stream().map(RenderError::of).toList();
    }

    private static CheckResult wrong(Phase phase, List<RenderError> errors) {
        return new CheckResult.Invalid(new RenderFailure(phase, errors));
    }

    /** A {@code fail} message is shown verbatim. Other errors get their location. */
    private static RenderError templateError(TemplateConfig config, EntryPoint entry, TemplateError error) {
        if (error.fault() == io.fleetgate.templates.engine.error.TemplateErrorType.FAILED) {
            return RenderError.ofFailCall(error.message());
        }
        String chain = error.chain().stream().map(ConfigCheck::place).collect(Collectors.joining(", then "));
        return RenderError.inTemplate(entry.path() + " of HAProxyTemplateConfig " + config.key()
                + " cannot be rendered: " + chain + ": " + error.message());
    }

    private static String place(SourceLocation place) {
        return place.template() + " " + place.position().label();
    }
}
