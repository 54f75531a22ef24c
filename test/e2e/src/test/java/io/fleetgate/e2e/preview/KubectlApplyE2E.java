package io.fleetgate.e2e.preview;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fleetgate.e2e.controlplane.AuditLevel;
import io.fleetgate.e2e.controlplane.ControlPlane;
import io.fleetgate.e2e.installation.Deploy;
import io.fleetgate.e2e.installation.FleetgateProcess;
import io.fleetgate.e2e.installation.TestNamespace;
import io.fleetgate.e2e.process.Completed;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A plan is denied exactly when {@code kubectl apply} fails, and otherwise shows the object that is then stored. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KubectlApplyE2E {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String TARGET =
            "---\n{apiVersion: solar.opendefense.cloud/v1alpha1, kind: Target, metadata: {name: %s, %s}, spec: {%s}}";
    private static final String CORE = "---\n{apiVersion: v1, kind: %s, metadata: {name: %s, %s}, %s}";
    private static final String CONFIG = """
            apiVersion: haproxy-haptic.org/v1alpha1
            kind: HAProxyTemplateConfig
            metadata: {name: %s}
            spec:
              watchedResources:
                services: {apiVersion: v1, resources: services, indexBy: [metadata.name]}
                maps: {apiVersion: v1, resources: configmaps, indexBy: [metadata.name]}
              k8sResources:
                out:
                  template: |
                    %s
            """;
    private static final String PERMISSION = """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: Role
            metadata: {name: watched}
            rules: [{apiGroups: [""], resources: [services, configmaps], verbs: [get, list, watch]}]
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: {name: watched}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: watched}
            subjects: [{kind: ServiceAccount, namespace: fleetgate-system, name: fleetgate-webhook}]
            """;

    private final AtomicInteger names = new AtomicInteger();
    private final TestNamespace namespace;

    /** Its own, because the webhook gets more permissions here than as shipped. */
    @AutoClose
    private final ControlPlane controlPlane;

    @AutoClose
    private final FleetgateProcess webhook;

    KubectlApplyE2E() throws IOException, InterruptedException {
        controlPlane = ControlPlane.start(AuditLevel.METADATA);
        Deploy.kindsAndAccess(controlPlane);
        namespace = new TestNamespace(controlPlane, controlPlane.newNamespace("apply"));
        namespace.store(PERMISSION);
        controlPlane.awaitAllowed(
                FleetgateProcess.userOf(FleetgateProcess.WEBHOOK), "watch", "configmaps", namespace.name());
        namespace.store(CONFIG.formatted("watcher", "# nothing"));
        webhook = namespace.startWebhook();
        webhook.await(() -> namespace
                .apply(CONFIG.formatted("probe", "{% if %}"), "--dry-run=server")
                .stderr()
                .contains("denied the request"));
        webhook.await(() -> plan(CORE.formatted("Service", "probe", "", "spec: {prots: []}"))
                .toString()
                .contains("UnknownField"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | label: {a: b}                                           | userdata: {}
            true  | labels: {a: v1+x}                                       | userdata: {}
            true  | labels: {a/b/c: d}                                      | userdata: {}
            true  | labels: {a: 1}                                          | userdata: {}
            true  | annotations: {a b: c}                                   | userdata: {}
            true  | annotations: {a: true}                                  | userdata: {}
            true  | finalizers: [a b]                                       | userdata: {}
            true  | finalizers: [orphan, foregroundDeletion]                | userdata: {}
            true  | ownerReferences: [{apiVersion: v1, kind: Pod, name: p}] | userdata: {}
            true  | labels: {}                                              | userData: {}
            true  | labels: {}                                              | renderRegistryRef: {nmae: r}
            false | annotations: {Example.COM/Key: any text}                | userdata: {any: field}
            false | finalizers: [plain]                                     | userdata: {}
            false | labels: {a: null}, creationTimestamp: null              | typo: null
            """)
    void aDocumentOfOurKindsIsDeniedExactlyWhenKubectlFails(boolean isRefused, String metadata, String spec)
            throws Exception {
        assertAgreement(TARGET.formatted(newName(), metadata, spec), isRefused);
    }

    @Test
    void kindsNamesAndSizesAreCheckedAsByKubernetes() throws Exception {
        assertAgreement(TARGET.formatted(newName(), "", "").replace("Target", "Traget"), true);
        assertAgreement(TARGET.formatted("Upper", "", ""), true);
        assertAgreement(TARGET.formatted(newName(), "", "userdata: {a: " + "x".repeat(250 * 1024) + "}"), false);
        assertAgreement(TARGET.formatted(newName(), "", "userdata: {a: " + "x".repeat(256 * 1024) + "}"), true);
        assertAgreement(CORE.formatted("Service", "a.b", "", "spec: {ports: [{port: 80}]}"), true);
        assertAgreement(CORE.formatted("Service", newName(), "", "spec: {ports: [{port: 80, protocl: TCP}]}"), true);
        assertAgreement(CORE.formatted("ConfigMap", newName(), "", "data: {a/b: c}"), true);
        assertAgreement(CORE.formatted("ConfigMap", newName(), "finalizers: [plain]", ""), true);
    }

    @Test
    void aMissingNamespaceIsAnErrorUnlessTheChangeCreatesIt() throws Exception {
        String target = TARGET.formatted("t", "namespace: nowhere", "");
        String both = CORE.formatted("Namespace", "nowhere", "", "") + "\n" + target;

        assertThat(plan(target).path("verdict").asText()).isEqualTo("denied");
        assertThat(controlPlane.kubectlWithInput(target, "apply", "-f", "-").stderr())
                .contains("not found");
        assertThat(plan(both).path("verdict").asText()).isEqualTo("changed");
        assertThat(controlPlane.kubectlWithInput(both, "apply", "-f", "-").succeeded())
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            apply                                                   | labels: {ring: b}             | userdata: {mine: 1}
            apply                                                   | labels: {ring: b, zone: null} | userdata: {mine: 1, theirs: null}
            apply                                                   | labels: {}                    | userdata: {}
            apply                                                   | annotations: {new: a}         | renderRegistryRef: {name: r}
            create                                                  | labels: {ring: b}             | userdata: {mine: 5}
            apply --server-side --field-manager=kustomize-controller | labels: {ring: b}             | userdata: {mine: 1}
            """)
    void thePlanShowsTheObjectThatTheApplyStores(String command, String metadata, String spec) throws Exception {
        String name = newName();
        String first = TARGET.formatted(
                name, "labels: {ring: a, tier: gold}, annotations: {old: a}", "userdata: {mine: 1, old: 2}");
        namespace.kubectlWithInput(first, (command + " -f -").split(" ")).output();
        namespace.kubectl("patch", "target", name, "--type=merge", "-p", """
                {"metadata": {"labels": {"zone": "x"}, "annotations": {"theirs": "x"}}, "spec": {"userdata": {"theirs": 3}}}""").output();

        assertStoredAsPlanned(
                "target/" + name, TARGET.formatted(name, metadata, spec), command.replace("create", "apply"));
    }

    @Test
    void aWatchedObjectKeepsWhatOthersAndTheApiServerSet() throws Exception {
        String name = newName();
        namespace.store(CORE.formatted(
                "Service", name, "annotations: {old: a}", "spec: {selector: {a: b}, ports: [{port: 80}]}"));
        namespace.kubectl("annotate", "service", name, "theirs=x").output();

        assertStoredAsPlanned(
                "service/" + name,
                CORE.formatted("Service", name, "labels: {a: b}", "spec: {ports: [{port: 80}]}"),
                "apply");
    }

    @Test
    void aConfigThatRendersAnInvalidObjectIsDeniedWithThePathOfTheField() throws Exception {
        String map = "{apiVersion: v1, kind: ConfigMap, metadata: {name: out, namespace: " + namespace.name()
                + ", %s}, data: {a: %s}}";
        Map<String, String> faults = Map.of(
                "metadata.labels.a", map.formatted("labels: {a: " + "x".repeat(64) + "}", "b"),
                "metadata.uid", map.formatted("uid: u", "b"),
                "data: exceeds",
                        map.formatted(
                                "",
                                "{% for i in [" + "0, ".repeat(1100) + "0] %}" + "x".repeat(1024) + "{% endfor %}"));

        for (Map.Entry<String, String> fault : faults.entrySet()) {
            String config = CONFIG.formatted(newName(), fault.getValue());

            assertThat(plan(config).path("problems").toString()).contains(fault.getKey());
            assertThat(namespace.apply(config).stderr()).contains("denied the request", fault.getKey());
        }
    }

    private void assertAgreement(String document, boolean isRefused) throws IOException, InterruptedException {
        JsonNode plan = plan(document);
        Completed applied = namespace.apply(document);

        assertThat(applied.succeeded()).as(applied.stderr()).isEqualTo(!isRefused);
        assertThat(plan.path("verdict").asText())
                .as(plan.path("problems").toString())
                .isEqualTo(isRefused ? "denied" : "changed");
    }

    private void assertStoredAsPlanned(String object, String document, String command)
            throws IOException, InterruptedException {
        String current = namespace.read(object).toString();
        webhook.await(() -> plan(current).path("verdict").asText().equals("unchanged"));
        JsonNode planned = given(plan(document)).path("object");

        namespace.kubectlWithInput(document, (command + " -f -").split(" ")).output();

        JsonNode stored = namespace.read(object);
        stored.withObject("/metadata/annotations").remove("kubectl.kubernetes.io/last-applied-configuration");
        for (String part : List.of("/metadata/labels", "/metadata/annotations", "/spec")) {
            assertThat(planned.at(part).properties())
                    .as(part)
                    .isEqualTo(stored.at(part).properties());
        }
    }

    private static JsonNode given(JsonNode plan) {
        return plan.path("objects")
                .valueStream()
                .filter(object -> object.path("origin").asText().equals("change"))
                .findFirst()
                .orElseGet(JSON::missingNode);
    }

    private JsonNode plan(String documents) throws IOException, InterruptedException {
        return webhook.dryRun("?namespace=" + namespace.name(), documents);
    }

    private String newName() {
        return "object-" + names.incrementAndGet();
    }
}
