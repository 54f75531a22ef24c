package io.fleetgate.rollout.rules;

import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.api.solar.RenderArtifactSpec;
import io.fleetgate.api.solar.RenderBindingSpec;
import io.fleetgate.api.solar.RenderTaskSpec;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.problem.FieldProblems;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.rule.CelRule;
import io.fleetgate.core.rule.KindRules;
import io.fleetgate.core.rule.policy.Rule;
import io.fleetgate.rollout.content.ReleaseSettings;
import io.fleetgate.rollout.reference.References;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Rules for RenderTasks, RenderArtifacts and RenderBindings. */
final class RenderRules {
    private static final List<String> RENDERER_CONFIG = List.of("type", "release", "bootstrap");

    private RenderRules() {}

    static KindRules<RenderTaskSpec> task() {
        return KindRules.of(SolarKinds.RENDER_TASK)
                .onUpdate(Rule.IMMUTABLE_RENDERER_CONFIG, RenderRules::rendererConfigStays, textsStay())
                .build();
    }

    static KindRules<RenderArtifactSpec> artifact() {
        return KindRules.of(SolarKinds.RENDER_ARTIFACT)
                .always(
                        Rule.REQUIRED_FIELDS,
                        RenderRules::completeArtifact,
                        FieldRules.requiredCelRules(
                                "spec.baseURL", "spec.repository", "spec.tag", "spec.renderTaskRef"))
                .with(ReferenceWarnings.of("spec.registryRef", SolarKinds.REGISTRY, References::artifactRegistry))
                .build();
    }

    static KindRules<RenderBindingSpec> binding() {
        return KindRules.of(SolarKinds.RENDER_BINDING)
                .always(
                        Rule.REQUIRED_FIELDS,
                        RenderRules::completeBinding,
                        FieldRules.requiredCelRules(
                                "spec.renderArtifactRef.name",
                                "spec.ownerKind",
                                "spec.ownerName",
                                "spec.ownerNamespace"))
                .build();
    }

    private static void rendererConfigStays(
            FleetObject<RenderTaskSpec> before, FleetObject<RenderTaskSpec> after, Consumer<Problem> problems) {
        RENDERER_CONFIG.stream()
                .filter(field -> !withoutEmpty(before, field).equals(withoutEmpty(after, field)))
                .map(field ->
                        Problem.error("spec." + field, Reason.IMMUTABLE, "is immutable", "create another RenderTask"))
                .forEach(problems);
    }

    /**
     * Compares strings only and leaves maps to the webhook. Empty values count as absent at any depth, and CEL has no
     * recursion.
     */
    private static CelRule textsStay() {
        Stream<String> ofCharts = Stream.of("name", "description", "version", "appVersion")
                .flatMap(field -> Stream.of("release.chart." + field, "bootstrap.chart." + field));
        Stream<String> ofRelease = Stream.concat(
                        ReleaseSettings.stringFields().stream(),
                        Stream.of("input.component.name", "input.entrypoint.resourceName", "input.entrypoint.type"))
                .map(field -> "release." + field);
        return new CelRule(
                Stream.of(Stream.of("type"), ofRelease, ofCharts)
                        .flatMap(paths -> paths)
                        .map(path -> CelRule.text("spec." + path))
                        .map(text -> text + " == " + CelRule.before(text))
                        .collect(Collectors.joining(" && ")),
                "spec: type, release and bootstrap are immutable; create another RenderTask");
    }

    private static JsonNode withoutEmpty(FleetObject<?> task, String field) {
        return EmptyValues.removed(task.document().path("spec").path(field));
    }

    private static void completeArtifact(FleetObject<RenderArtifactSpec> artifact, Consumer<Problem> problems) {
        RenderArtifactSpec spec = artifact.spec();
        FieldProblems.requireSet(spec.baseURL(), "spec.baseURL", problems);
        FieldProblems.requireSet(spec.repository(), "spec.repository", problems);
        FieldProblems.requireSet(spec.tag(), "spec.tag", problems);
        FieldProblems.requireSet(spec.renderTaskRef(), "spec.renderTaskRef", problems);
    }

    private static void completeBinding(FleetObject<RenderBindingSpec> binding, Consumer<Problem> problems) {
        RenderBindingSpec spec = binding.spec();
        FieldProblems.requireSet(spec.renderArtifactRef().name(), "spec.renderArtifactRef.name", problems);
        FieldProblems.requireSet(spec.ownerKind(), "spec.ownerKind", problems);
        FieldProblems.requireSet(spec.ownerName(), "spec.ownerName", problems);
        FieldProblems.requireSet(spec.ownerNamespace(), "spec.ownerNamespace", problems);
    }
}
