package io.fleetgate.dryrun.request;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.core.object.LastApplied;
import io.fleetgate.dryrun.authz.CallerPermissions;
import io.fleetgate.dryrun.authz.VisiblePlanner;
import io.fleetgate.dryrun.plan.Plan;
import io.fleetgate.dryrun.plan.Proposal;
import io.fleetgate.fixture.DryRuns;
import io.fleetgate.fixture.Fleet;
import io.fleetgate.fixture.WatchedFleet;
import io.fleetgate.fixture.Yaml;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a dry-run keeps and removes of a stored object. */
class AppliedDocumentsTest {

    private static final String LABELS = "labels: {ring: a, tier: gold, zone: x}";
    private static final String SPEC = "userdata: {mine: 1, old: 2, theirs: 3}";
    private static final String PREVIOUS =
            "{metadata: {labels: {ring: a, tier: gold}}, spec: {userdata: {mine: 1, old: 2}}}";
    private static final String LAST_APPLIED =
            "annotations: {" + LastApplied.ANNOTATION + ": '" + json(PREVIOUS) + "'}";
    private static final String OWNED =
            "'f:spec': {'f:userdata': {'f:mine': {}, 'f:old': {}}}, 'f:metadata': {'f:labels': {'f:ring': {}, 'f:tier': {}}}";
    private static final String LABELLER =
            "{manager: inventory, operation: Apply, fieldsV1: {'f:metadata': {'f:labels': {'f:zone': {}}}}},"
                    + " {manager: tuner, operation: Update, fieldsV1: {'f:spec': {'f:userdata': {'f:theirs': {}}}}}";
    private static final String DOCUMENT = Yaml.object("Target", "ns/t", "labels: {ring: b}", "userdata: {mine: 1}");
    private static final String CONFIG = """
            apiVersion: haproxy-haptic.org/v1alpha1
            kind: HAProxyTemplateConfig
            metadata: {name: edge, namespace: ns}
            spec:
              watchedResources:
                services: {apiVersion: v1, resources: services, indexBy: [metadata.name], enableValidationWebhook: true}
              maps:
                kinds: {template: "{%% for s in resources.services.List() %%}{{ s.spec.%s }}{%% endfor %%}"}
            ---
            """;
    private static final String SERVICE =
            "{apiVersion: v1, kind: Service, metadata: {name: web, namespace: ns, %s}, spec: {%s}}";

    @Test
    void theLastAppliedAnnotationSaysWhatIsRemoved() {
        Plan plan = plan(stored(LAST_APPLIED), DOCUMENT);

        assertThat(after(plan, "/metadata/labels")).isEqualTo(json("{ring: b, zone: x}"));
        assertThat(after(plan, "/spec/userdata")).isEqualTo(json("{mine: 1, theirs: 3}"));
        assertThat(plan.notes()).isEmpty();
    }

    @Test
    void theFieldNamesThatACacheKeepsGiveTheSameResult() {
        ObjectNode cached =
                LastApplied.keepFieldNames(Fleet.object(stored(LAST_APPLIED)).document());
        cached.withObject("metadata").remove("annotations");

        assertThat(after(plan(cached.toString(), DOCUMENT), ""))
                .isEqualTo(after(plan(stored(LAST_APPLIED), DOCUMENT), ""));
    }

    @ParameterizedTest
    @CsvSource({
        "kustomize-controller, Apply",
        "argocd-controller, Apply",
        "our-pipeline, Apply",
        "helm, Update",
        "kubectl-client-side-apply, Update"
    })
    void withoutTheAnnotationTheFieldsOfTheApplyingManagerAreRemoved(String manager, String operation) {
        Plan plan = plan(stored(managers(manager, operation)), DOCUMENT);

        assertThat(after(plan, "/metadata/labels")).isEqualTo(json("{ring: b, zone: x}"));
        assertThat(after(plan, "/spec/userdata")).isEqualTo(json("{mine: 1, theirs: 3}"));
    }

    @ParameterizedTest
    @CsvSource({
        "kustomize-controller, Apply, kustomize.toolkit.fluxcd.io/name, UNCHANGED",
        "argocd-controller, Update, app.kubernetes.io/instance, UNCHANGED",
        "helm, Update, app.kubernetes.io/managed-by, UNCHANGED",
        "kubectl-client-side-apply, Update, app.kubernetes.io/instance, CHANGED"
    })
    void theLabelThatADeliveryToolAddsStays(String manager, String operation, String label, Plan.Outcome expected) {
        String history =
                "managedFields: [{manager: %s, operation: %s, fieldsV1: {'f:metadata': {'f:labels': {'f:%s': {}}}}}]"
                        .formatted(manager, operation, label);
        String stored = Yaml.object("Target", "ns/t", "labels: {ring: a, " + label + ": x}, " + history, "");

        assertThat(plan(stored, Yaml.object("Target", "ns/t", "", "")).outcome())
                .isEqualTo(expected);
    }

    @Test
    void nothingIsRemovedFromAnObjectThatWasNeverApplied() {
        Plan plan = plan(stored(managers("kubectl-create", "Update")), DOCUMENT);

        assertThat(after(plan, "/metadata/labels")).isEqualTo(json("{ring: b, tier: gold, zone: x}"));
        assertThat(after(plan, "/spec/userdata")).isEqualTo(json("{mine: 1, old: 2, theirs: 3}"));
        assertThat(plan.notes())
                .singleElement()
                .asString()
                .contains("kubectl apply keeps spec.userdata.old of Target ns/t", "spec.userdata.theirs")
                .doesNotContain("mine");
    }

    @Test
    void aPlainFileKeepsItsLabelsWithANoteAndGetsTheNewSpec() {
        Plan plan = plan(stored("annotations: {owner: ops}"), DOCUMENT);

        assertThat(after(plan, "/metadata/labels")).isEqualTo(json("{ring: b, tier: gold, zone: x}"));
        assertThat(after(plan, "/spec/userdata")).isEqualTo(json("{mine: 1}"));
        assertThat(plan.notes())
                .singleElement()
                .asString()
                .contains("annotation owner of Target ns/t", "label zone", "null", "--base");
    }

    @Test
    void anExplicitNullRemovesWhatOthersSet() {
        String document =
                Yaml.object("Target", "ns/t", "labels: {ring: a, tier: gold, zone: null}", "userdata: {theirs: null}");

        for (String history : List.of(LAST_APPLIED, managers("kustomize-controller", "Apply"), "uid: u")) {
            Plan plan = plan(stored(history), document);

            assertThat(after(plan, "/metadata/labels")).isEqualTo(json("{ring: a, tier: gold}"));
            assertThat(after(plan, "/spec/userdata")).isEqualTo("{}");
        }
    }

    @Test
    void applyingTheSameDocumentAgainChangesNothing() {
        String document = Yaml.object("Target", "ns/t", "labels: {ring: a, tier: gold}", "userdata: {mine: 1, old: 2}");

        assertThat(plan(stored(LAST_APPLIED), document).outcome()).isEqualTo(Plan.Outcome.UNCHANGED);
    }

    @Test
    void aWholeObjectIsNotMerged() {
        Proposal.Apply document = (Proposal.Apply) Fleet.apply(DOCUMENT).getFirst();
        Proposal whole = Proposal.Apply.whole(document.object(), document.source());
        VisiblePlanner planner = DryRuns.planner(Fleet.of(stored(LAST_APPLIED)), CallerPermissions.EVERYTHING);

        assertThat(new AppliedDocuments(planner, new DryRunOptions(Map.of())).merge(whole))
                .isSameAs(whole);
    }

    @Test
    void aWatchedObjectIsMergedByTheHistoryInTheCluster() {
        String spec = "type: ClusterIP, clusterIP: 10.0.0.9, ports: [{port: 80, protocol: TCP, nodePort: 30080}]";
        String previous = json("{metadata: {annotations: {old: a}}, spec: {ports: [{port: 80}]}}");
        FakeCluster cluster = new FakeCluster()
                .with(
                        "web",
                        SERVICE.formatted("annotations: {" + LastApplied.ANNOTATION + ": '" + previous + "'}", spec));
        VisiblePlanner planner = WatchedFleet.of(
                        CONFIG.formatted("clusterIP") + SERVICE.formatted("annotations: {old: a, theirs: b}", spec))
                .planner(CallerPermissions.EVERYTHING, Optional.of(cluster));

        Plan plan = DryRuns.plan(planner, SERVICE.formatted("", "ports: [{port: 80}]"), Map.of());

        assertThat(plan.problems()).isEmpty();
        assertThat(after(plan, "/metadata/annotations")).isEqualTo(json("{theirs: b}"));
        assertThat(plan.objects().getFirst().after().orElseThrow().get("spec"))
                .isEqualTo(plan.objects().getFirst().before().orElseThrow().get("spec"));
    }

    @Test
    void newServiceGetsCommonDefaultsAndAHintForOthers() {
        String service = SERVICE.formatted("", "ports: [{port: 80}]");

        Plan common = plan(CONFIG.formatted("type"), service);
        Plan allocated = plan(CONFIG.formatted("clusterIP"), service);

        assertThat(common.outcome()).isEqualTo(Plan.Outcome.CHANGED);
        assertThat(after(common, "/spec/ports/0")).isEqualTo(json("{port: 80, protocol: TCP, targetPort: 80}"));
        assertThat(allocated.problems().getFirst().problem().fix()).contains("does not apply every Kubernetes default");
    }

    private static String managers(String manager, String operation) {
        return "managedFields: [{manager: " + manager + ", operation: " + operation + ", fieldsV1: {" + OWNED + "}}, "
                + LABELLER + "]";
    }

    private static String stored(String history) {
        return Yaml.object("Target", "ns/t", LABELS + ", " + history, SPEC);
    }

    private static Plan plan(String stored, String documents) {
        return DryRuns.plan(
                WatchedFleet.of(stored).planner(CallerPermissions.EVERYTHING, Optional.empty()), documents, Map.of());
    }

    private static String after(Plan plan, String pointer) {
        return plan.withoutOperatorWrites()
                .objects()
                .getFirst()
                .after()
                .orElseThrow()
                .at(pointer)
                .toString();
    }

    private static String json(String flowYaml) {
        return Fleet.object("{apiVersion: v1, kind: Any, metadata: {name: a}, spec: " + flowYaml + "}")
                .document()
                .get("spec")
                .toString();
    }
}
