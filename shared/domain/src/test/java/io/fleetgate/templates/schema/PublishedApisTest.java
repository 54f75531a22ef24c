package io.fleetgate.templates.schema;

import static io.fleetgate.templates.config.Configs.yaml;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.core.kinds.KindScope;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.templates.config.CountedTime;
import io.fleetgate.templates.config.EntryKind;
import io.fleetgate.templates.config.EntryPoint;
import io.fleetgate.templates.config.manifest.Manifest;
import io.fleetgate.templates.config.manifest.Origin;
import io.fleetgate.templates.engine.postprocess.PostProcessors;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Objects are validated as by a server-side apply. The control plane tests compare against a real API server. */
class PublishedApisTest {
    private static final PublishedKinds PUBLISHED = published();
    private static final PublishedApis APIS = PublishedApis.of(List.of(PUBLISHED));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{selector: {matchLabels: {app: web}}, template: {}}",
                "{selector: {}, replicas: 3, surge: 25%}",
                "{selector: {}, surge: 1, strategy: Recreate}",
                "{selector: {}, template: {containers: [{name: a, memory: 1Gi}, {name: b, memory: 0.5}]}}",
                "{selector: {}, template: {containers: [{name: a, ports: [{containerPort: 53}, "
                        + "{containerPort: 53, protocol: UDP}]}]}}",
                "{selector: {}, template: {containers: null}}",
                "{selector: {}, template: {scaleIO: {system: a, secretRef: null}}}"
            })
    void validDeploymentIsAccepted(String spec) {
        assertThat(problems(deployment(spec))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {selector: {}, replica: 3}                                  | spec.replica: is not a field of Deployment of apps/v1
            {selector: {}, replicas: "3"}                               | spec.replicas: must be a whole number (got "3")
            {replicas: 3}                                               | spec.selector: is missing
            {selector: {}, strategy: Fast}                              | spec.strategy: must be one of Recreate, RollingUpdate (got "Fast")
            {selector: {}, surge: [1]}                                  | spec.surge: must be a whole number or a string
            {selector: {matchLabels: {tier: 1}}}                        | spec.selector.matchLabels.tier: must be a string (got 1)
            {selector: {}, template: {containers: {name: a}}}           | spec.template.containers: must be a list
            {selector: {}, template: {containers: [{name: a, memory: 1 GB}]}} | spec.template.containers[0].memory: must be a quantity such as 500m or 1Gi (got "1 GB")
            {selector: {}, template: {containers: [{name: a, seal: "?"}]}} | spec.template.containers[0].seal: must be in base64 (got "?")
            """)
    void invalidDeploymentFieldIsReportedWithItsPath(String spec, String failureMessage) {
        assertThat(problems(deployment(spec))).containsExactly(failureMessage);
    }

    @Test
    void duplicateListItemsAreFoundByDefaultedKeys() {
        String twice = "{name: a, ports: [{containerPort: 53}, {containerPort: 53, protocol: TCP}]}";

        assertThat(problems(deployment("{selector: {}, template: {containers: [" + twice + "]}}")))
                .singleElement()
                .asString()
                .startsWith("spec.template.containers[0].ports[1]: is a duplicate list item");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{height: 42}",
                "{height: 42, row: null}",
                "{height: 42, label: null}",
                "{height: 42, label: 😀😀😀}",
                "{height: 42, port: 80}",
                "{height: 42, port: http}",
                "{height: 42, free: {anything: [goes]}}",
                "{height: 42.0}",
                "{height: 42, power: {ac: mains}}"
            })
    void validCustomResourceIsAcceptedAfterDefaulting(String spec) {
        assertThat(problems(rack(spec))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {row: b}                          | spec.height: is missing
            {height: 49}                      | spec.height: must not be more than 48 (got 49)
            {height: null}                    | spec.height: must be a whole number (got null)
            {height: 42, note: null}          | spec.note: must be a string (got null)
            {height: 42, row: B}              | spec.row: must match ^[a-z]$ (got "B")
            {height: 42, label: four}         | spec.label: must have at most 3 characters (got "four")
            {height: 42, colour: red}         | spec.colour: is not a field of Rack of example.com/v1
            {height: 42, port: 0.5}           | spec.port: must be a whole number or a string (got 0.5)
            {height: 42, tags: [a, b, a]}     | spec.tags[2]: is a duplicate list item, or has no key fields (got "a")
            {height: 42, power: {}}           | spec.power: does not match the schema of Rack of example.com/v1
            """)
    void crdViolationsAreReported(String spec, String failureMessage) {
        assertThat(problems(rack(spec))).containsExactly(failureMessage);
    }

    @Test
    void partialObjectMayOmitRequiredFields() {
        ObjectNode part = rack("{row: b}");
        part.withObject("/metadata/annotations").put("haproxy-haptic.org/ownership", "partial");

        assertThat(problems(part)).isEmpty();
    }

    @Test
    void statusIsNotValidated() {
        ObjectNode deployment = deployment("{selector: {}}");
        deployment.putObject("status").put("replicas", "none");

        assertThat(problems(deployment)).isEmpty();
    }

    @Test
    void unknownSchemaAndCelRulesAreReportedAsUnchecked() {
        ObjectNode unknown = yaml("{apiVersion: example.com/v2, kind: Rack, metadata: {name: x}, odd: true}");

        assertThat(problems(unknown)).isEmpty();
        assertThat(APIS.unvalidated(manifest(unknown))).contains("no schema is available for Rack in example.com/v2");
        assertThat(APIS.unvalidated(manifest(rack("{height: 1}"))))
                .get()
                .asString()
                .contains("CEL");
        assertThat(APIS.unvalidated(manifest(deployment("{}")))).isEmpty();
    }

    @Test
    void scopeIsKnownForPublishedAndBuiltInKinds() {
        assertThat(APIS.of("example.com/v1", "Rack")).isEqualTo(KindScope.CLUSTER);
        assertThat(APIS.of("apps/v1", "Deployment")).isEqualTo(KindScope.NAMESPACED);
        assertThat(APIS.of("v1", "Node")).isEqualTo(KindScope.CLUSTER);
        assertThat(APIS.of("example.com/v2", "Rack")).isEqualTo(KindScope.UNKNOWN);
    }

    /** A CRD can be installed at any time, but the built-in groups do not gain kinds. */
    @Test
    void onlyKindsInBuiltInGroupsAreReportedAsNotServed() {
        PublishedApis server = PublishedApis.NONE.replacedBy(List.of(PUBLISHED), Set.of("batch/v1"));

        assertThat(server.of("apps/v1beta1", "Deployment")).isEqualTo(KindScope.NOT_SERVED);
        assertThat(server.of("apps/v1", "Deploiment")).isEqualTo(KindScope.NOT_SERVED);
        assertThat(server.of("batch/v1", "Job")).as("not read").isEqualTo(KindScope.NAMESPACED);
        assertThat(server.of("example.com/v1", "Shelf")).isEqualTo(KindScope.UNKNOWN);
    }

    @Test
    void schemaSourceChangesOnlyWithItsDocument() {
        PublishedKinds others = DefinedKinds.of(List.of());

        PublishedApis now = APIS.replacedBy(List.of(PUBLISHED, others), Set.of());
        PublishedApis changed = APIS.replacedBy(List.of(published(), others), Set.of());

        assertThat(now.source(manifest(rack("{}")))).isEqualTo(APIS.source(manifest(rack("{}"))));
        assertThat(changed.source(manifest(rack("{}")))).isPresent().isNotEqualTo(APIS.source(manifest(rack("{}"))));
    }

    @Test
    void schemasAreDerivedFromCrds() {
        ObjectNode definition = yaml("""
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: racks.example.com}
                spec:
                  group: example.com
                  scope: Cluster
                  names: {kind: Rack, plural: racks}
                  versions:
                    - name: v1
                      served: true
                      schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {
                        height: {type: integer}, free: {type: object, x-kubernetes-preserve-unknown-fields: true}}}}}}
                    - {name: v0, served: false}
                """);
        PublishedApis defined = PublishedApis.of(List.of(DefinedKinds.of(List.of(definition))));

        assertThat(defined.of("example.com/v1", "Rack")).isEqualTo(KindScope.CLUSTER);
        assertThat(problems(defined, rack("{height: 1, free: {a: 1}}"))).isEmpty();
        assertThat(problems(defined, rack("{height: tall}")))
                .containsExactly("spec.height: must be a whole number (got \"tall\")");
        assertThat(problems(defined, rack("{hight: 1}")))
                .containsExactly("spec.hight: is not a field of Rack of example.com/v1");
    }

    /** A CRD author can choose patterns that are slow on every text. */
    @Test
    void deadlineIsCheckedForEachPattern() {
        CountedTime time = CountedTime.unlimited();
        ObjectNode racks = rack("{height: 1, rows: [a, b, c, d, e, f, g, h]}");

        assertThat(APIS.problems(manifest(racks), time)).isEmpty();

        assertThat(time.looks()).isGreaterThanOrEqualTo(8);
    }

    @Test
    void validationStopsAtTheDeadline() {
        ObjectNode large = rack("{height: 1}");
        for (int i = 0; i < 10_000; i++) {
            large.withObject("/spec").withArray("tags").add("tag " + i);
        }

        assertThatExceptionOfType(UndecidableException.class)
                .isThrownBy(() -> APIS.problems(manifest(large), () -> true))
                .matches(UndecidableException::isForTime);
    }

    private static List<String> problems(ObjectNode object) {
        return problems(APIS, object);
    }

    private static List<String> problems(PublishedApis apis, ObjectNode object) {
        return apis.problems(manifest(object), Deadline.UNLIMITED).stream()
                .map(PublishedApisTest::describe)
                .toList();
    }

    private static String describe(Problem problem) {
        return problem.path() + ": " + problem.message();
    }

    private static Manifest manifest(ObjectNode object) {
        return new Manifest(new Origin(new EntryPoint(EntryKind.OBJECTS, "all", PostProcessors.NONE), 1, 1), object);
    }

    private static ObjectNode deployment(String spec) {
        return yaml("{apiVersion: apps/v1, kind: Deployment, metadata: {name: x}, spec: " + spec + "}");
    }

    private static ObjectNode rack(String spec) {
        return yaml("{apiVersion: example.com/v1, kind: Rack, metadata: {name: x}, spec: " + spec + "}");
    }

    private static PublishedKinds published() {
        try (InputStream document = PublishedApisTest.class.getResourceAsStream("/schema/published.json")) {
            return ApiDocument.read(document);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
