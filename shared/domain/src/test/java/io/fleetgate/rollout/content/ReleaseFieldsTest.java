package io.fleetgate.rollout.content;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fleetgate.admission.AdmissionRules;
import io.fleetgate.api.solar.ReleaseRendering;
import io.fleetgate.api.solar.ReleaseSpec;
import io.fleetgate.api.solar.RenderTaskSpec;
import io.fleetgate.api.solar.RenderedChart;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.rule.policy.RulePolicy;
import io.fleetgate.dryrun.plan.Plan;
import io.fleetgate.fixture.AddOns;
import io.fleetgate.fixture.Changed;
import io.fleetgate.fixture.Fleet;
import io.fleetgate.fixture.SettlingFleet;
import io.fleetgate.fixture.Yaml;
import io.fleetgate.rollout.change.Aspect;
import io.fleetgate.rollout.change.TargetChange;
import io.fleetgate.rollout.chart.ContentTag;
import io.fleetgate.rollout.chart.helm.ChartNaming;
import io.fleetgate.rollout.chart.helm.HelmCharts;
import io.fleetgate.rollout.chart.helm.InvalidChartException;
import io.fleetgate.rollout.chart.task.TaskType;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Every field of a Release changes both its chart and the plan, or neither. */
class ReleaseFieldsTest {
    private static final String V1 = "componentVersionRef: {name: v1}, ";

    /** One edit for each field of {@link ReleaseSpec}. The Release starts with {@link #V1} only. */
    static final List<Edit> EDITS = List.of(
            new Edit("componentVersionRef.name", "componentVersionRef: {name: v2}", Effect.CHART),
            new Edit("componentVersionRef.namespace", "componentVersionRef: {name: v1, namespace: cat}", Effect.CHART),
            new Edit("componentVersionNamespace", V1 + "componentVersionNamespace: cat", Effect.CHART),
            new Edit("targetNamespace", V1 + "targetNamespace: apps", Effect.CHART),
            new Edit("uniqueName", V1 + "uniqueName: other", Effect.BOOTSTRAP),
            new Edit("antiAffinity.matchLabels", V1 + "antiAffinity: {matchLabels: {a: b}}", Effect.NONE),
            new Edit(
                    "antiAffinity.matchExpressions",
                    V1 + "antiAffinity: {matchExpressions: [{key: a, operator: Exists}]}",
                    Effect.NONE),
            new Edit("values", V1 + "values: {replicas: 2}", Effect.CHART),
            new Edit("failedJobTTL", V1 + "failedJobTTL: 5", Effect.NONE),
            new Edit("priority", V1 + "priority: 5", Effect.NONE));

    private static final String FLEET = AddOns.version("v1", "1.0.0")
            + AddOns.version("v2", "2.0.0")
            + AddOns.version("v1", "3.0.0").replace("namespace: ns", "namespace: cat")
            + Yaml.grant("cat/g", "Release", "ns", "ComponentVersion")
            + release(V1)
            + Yaml.profile("ns/p", "app", "{}")
            + AddOns.registry("hostname: push.example")
            + Yaml.renderingTarget("ns/a", "");

    /** Where an edit reaches the target. */
    enum Effect {
        NONE,
        CHART,
        BOOTSTRAP
    }

    record Edit(String field, String spec, Effect effect) {
        @Override
        public String toString() {
            return field;
        }
    }

    @Test
    void everyFieldHasAnEdit() {
        assertThat(EDITS)
                .extracting(Edit::field)
                .containsExactlyInAnyOrderElementsOf(fields(ReleaseSpec.class).toList());
    }

    @ParameterizedTest
    @FieldSource("EDITS")
    void aFieldChangesTheChartsAndThePlanOrNeither(Edit edit) throws InvalidChartException {
        SettlingFleet fleet = SettlingFleet.of(FLEET).renderAll().renderAll();
        Delivered before = Delivered.by(fleet);

        Plan plan = fleet.plan(Fleet.apply(release(edit.spec())));
        Delivered after = Delivered.by(fleet.renderAll().renderAll());

        assertThat(before.effectOf(after)).isEqualTo(edit.effect());
        assertThat(plan.targets().stream().anyMatch(target -> target.change() != TargetChange.UNCHANGED))
                .as("the plan changes the target")
                .isEqualTo(edit.effect() != Effect.NONE);
        assertThat(after.contentTag().equals(before.contentTag()))
                .as("the content tag stays")
                .isEqualTo(edit.effect() != Effect.CHART);
    }

    @ParameterizedTest
    @FieldSource("EDITS")
    void admissionReportsAFieldIfItChangesTheCharts(Edit edit) {
        Changed changed = Changed.by(FLEET, release(edit.spec()));

        List<Problem> warnings = new AdmissionRules(RulePolicy.DEFAULT)
                .validate(changed.base(), changed.overlay(), changed.overlay(), changed.change())
                .warnings();

        assertThat(warnings.stream()
                        .map(Problem::reason)
                        .anyMatch(List.of(Reason.TARGETS_SWITCH, Reason.TARGETS_LOSE)::contains))
                .as("%s", warnings)
                .isEqualTo(edit.effect() != Effect.NONE);
    }

    @Test
    void thePlanSchemaListsEverythingThatCanChange() throws IOException {
        JsonNode schema = new JsonMapper().readTree(new File("../../docs/schemas/plan.schema.json"));

        assertThat(schema.findValue("changed").at("/items/enum").valueStream().map(JsonNode::asText))
                .containsExactlyElementsOf(Stream.concat(
                                Stream.of(Aspect.values()).map(Aspect::wireName),
                                Stream.of(ReleaseSettings.class.getRecordComponents())
                                        .map(RecordComponent::getName))
                        .toList());
    }

    /** Release 0.2.0 computed these tags. A different one would push the chart again. */
    @Test
    void storedContentTagsStayValid() throws InvalidChartException {
        String everything = release(V1 + "targetNamespace: apps, values: {b: [1, null], a: {z: 1.5, x: é}}");

        assertThat(Delivered.by(SettlingFleet.of(FLEET).renderAll()).contentTag())
                .isEqualTo("v1-eb1f3bb8aeb2b6b9");
        assertThat(Delivered.by(SettlingFleet.of(FLEET.replace(release(V1), everything))
                                .renderAll())
                        .contentTag())
                .isEqualTo("v1-86f5a9e2e8bbd785");
    }

    /** What the only target installs, without the version numbers, which change with every edit of a Release. */
    private record Delivered(List<String> uniqueNames, Map<String, String> chart, String contentTag) {
        static Delivered by(SettlingFleet fleet) throws InvalidChartException {
            Map<Boolean, RenderTaskSpec> tasks = fleet.snapshot().list(SolarKinds.RENDER_TASK).stream()
                    .map(FleetObject::spec)
                    .collect(Collectors.toMap(TaskType::isBootstrap, task -> task));
            Map<String, String> files = new TreeMap<>(
                    HelmCharts.build(tasks.get(false), ChartNaming.CONSTANT).files());
            files.remove("Chart.yaml");
            ReleaseRendering release = tasks.get(false).release();
            ReleaseRendering unversioned =
                    ReleaseSettings.of(release).rendering(new RenderedChart("", "", "v1", "v1"), release.input());
            return new Delivered(
                    List.copyOf(tasks.get(true).bootstrap().input().releases().keySet()),
                    files,
                    ContentTag.of(unversioned).chart().version());
        }

        Effect effectOf(Delivered next) {
            if (!chart.equals(next.chart)) {
                return Effect.CHART;
            }
            return uniqueNames.equals(next.uniqueNames) ? Effect.NONE : Effect.BOOTSTRAP;
        }
    }

    private static String release(String spec) {
        return Yaml.object("Release", "ns/app", "", spec);
    }

    /** The paths of a record's fields, and of the fields of nested records. */
    private static Stream<String> fields(Class<?> type) {
        return Stream.of(type.getRecordComponents())
                .flatMap(field -> field.getType().isRecord()
                        ? fields(field.getType()).map(nested -> field.getName() + "." + nested)
                        : Stream.of(field.getName()));
    }
}
