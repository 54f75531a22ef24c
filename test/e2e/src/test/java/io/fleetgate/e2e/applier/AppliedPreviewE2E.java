package io.fleetgate.e2e.applier;

import static io.fleetgate.operator.applying.Rendered.SERVICE;
import static io.fleetgate.operator.applying.Rendered.map;
import static io.fleetgate.operator.applying.Rendered.maps;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.e2e.installation.FleetgateProcess;
import io.fleetgate.e2e.installation.TestNamespace;
import io.fleetgate.e2e.process.Completed;
import io.fleetgate.e2e.process.Poll;
import io.fleetgate.operator.applying.Stage;
import io.fleetgate.operator.applying.Staged;
import io.fleetgate.templates.apply.ApplyMetadata;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** With the shipped roles, the dry-run of a config predicts what the operator does. */
@ExtendWith(ApplierPlane.Extension.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AppliedPreviewE2E implements Staged {
    private static final String PER_SERVICE = "{% for s in resources.services.List() %}" + maps(7) + "{% endfor %}";

    private final TestNamespace namespace;

    @AutoClose
    private final Stage stage;

    @AutoClose
    private final FleetgateProcess webhook;

    @AutoClose
    private final FleetgateProcess operator;

    AppliedPreviewE2E(ApplierPlane plane) throws IOException, InterruptedException {
        plane.permitAsDocumented();
        this.stage = plane.stage();
        this.namespace = new TestNamespace(plane.controlPlane(), stage.namespace());
        this.webhook = namespace.startWebhook();
        this.operator = FleetgateProcess.start(
                plane.controlPlane(),
                FleetgateProcess.OPERATOR,
                "operator",
                "--namespaces=" + stage.namespace(),
                "--apply-interval=10ms");
    }

    @Override
    public Stage stage() {
        return stage;
    }

    @AfterEach
    void clear() throws IOException, InterruptedException {
        namespace.kubectl("delete", "haproxytemplateconfigs", "--all").output();
        namespace.kubectl("delete", "configmaps,services", "--all").output();
    }

    @Test
    void aPreviewWritesNothingAndPredictsTheOperatorsWrites() throws Exception {
        edge().apply(map("same"), map("changed"), map("old"), map("kept", "v: one", ApplyMetadata.PRUNE + ": orphan"));
        String[] next = {map("same"), map("changed", "v: two"), map("new")};
        long position = namespace.controlPlane().auditLog().length();

        JsonNode plan = preview("", edge().manifest(next));
        namespace
                .apply(edge().manifest(next).replace("$NS", namespace.name()), "--dry-run=server")
                .output();
        edge().passAgain();

        assertThat(rows(plan)).containsExactly("update changed", "create new", "orphan kept", "delete old");
        assertThat(plan.at("/writes/0/left").asInt()).isOne();
        assertThat(writesFrom(position)).isEmpty();
        edge().apply(next);
        Poll.untilAsserted(() -> assertThat(writesFrom(position))
                .containsExactlyInAnyOrder("patch changed", "patch new", "patch kept", "delete old"));
        operator.awaitLog("reconciled the objects .*applied=\"2\" skipped=\"1\" refused=\"0\" failed=\"0\"");
        operator.awaitLog("reconciled the objects .*pruned=\"2\"");
        assertThat(namespace.controlPlane().auditLog().writesOf(FleetgateProcess.userOf(FleetgateProcess.WEBHOOK)))
                .isEmpty();
    }

    @Test
    void theDigestOfARefusalIsTheSameInThePreviewsTheStatusAndOneEventAndItsCommandWorks() throws Exception {
        person().create("services", SERVICE);
        edge().apply(map("a"), PER_SERVICE);
        String deletion = "?delete=services/" + namespace.name() + "/web";
        webhook.await(
                () -> webhook.postYaml("/v1/dry-run" + deletion, "").body().contains("approval"));
        JsonNode approval = preview(deletion, "").at("/prunes/0/approval");

        person().delete("services/web");

        String command = approval.path("command").asText();
        assertThat(edge().await("Pruned", "ApprovalRequired"))
                .isEqualTo("7 of 8 objects would be deleted, more than the limit of 5; to approve: " + command);
        webhook.await(() -> preview("", edge().manifest(map("a"), PER_SERVICE))
                .at("/prunes/0/approval")
                .equals(approval));
        edge().passAgain();
        edge().await(() -> events().toString().contains(command));
        namespace
                .controlPlane()
                .kubectl(command.substring("kubectl ".length()).split(" "))
                .output();
        edge().awaitSettled();
        assertThat(stored()).containsExactly("a");
        assertThat(events().findValuesAsText("reason")).containsOnlyOnce("ApprovalRequired");
    }

    @Test
    void aPreviewReportsApplyErrorsWithTheOperatorsReason() throws Exception {
        person().create("configmaps", map("theirs"));
        edge().apply(SERVICE, map("old"));
        String headless = SERVICE.replace("spec: {", "spec: {clusterIP: None, ");

        JsonNode refused = preview("", edge().manifest(headless, map("theirs")));
        JsonNode recreated = preview(
                "",
                edge().manifest(headless.replace(
                        "name: web,", "name: web, annotations: {fleetgate.io/recreate: 'true'},")));
        edge().store(headless, map("theirs"));
        edge().await("Applied", "ImmutableField");

        assertThat(rows(refused))
                .containsExactly("refuse web ImmutableField", "refuse theirs NotOwned", "refuse old Withheld");
        assertThat(edge().get().at("/status/obstacles").findValuesAsText("reason"))
                .containsExactly("ImmutableField", "NotOwned", "Withheld");
        assertThat(rows(recreated)).containsExactly("recreate web", "delete old");
    }

    @Test
    void aPreviewAndAnEventNameTheFieldsThatAreTaken() throws Exception {
        edge().apply(map("a"));
        person().patch("configmaps/a", "{data: {w: mine}}");
        String next = map("a", "v: one, w: ours");

        JsonNode plan = preview("", edge().manifest(next));
        edge().apply(next);

        assertThat(rows(plan)).containsExactly("update a");
        assertThat(plan.at("/writes/0/objects/0/takes"))
                .hasToString("[{\"fields\":[\".data.w\"],\"manager\":\"person\"}]");
        edge().await(() -> events().toString().contains("/a (took .data.w from"));
    }

    @Test
    void deletingAConfigWarnsAboutTheObjectsItDeletes() throws Exception {
        edge().apply(map("a"), map("b"));

        JsonNode plan = preview("?delete=HAProxyTemplateConfig/" + namespace.name() + "/edge", "");
        Completed deleted = namespace.kubectl("delete", "haproxytemplateconfig", "edge");

        assertThat(rows(plan)).containsExactly("delete a", "delete b");
        assertThat(plan.path("problems").findValuesAsText("reason")).doesNotContain("StaysTerminating");
        assertThat(deleted.stderr()).contains("prunes 2 objects: ConfigMap " + namespace.name() + "/a, ConfigMap");
        assertThat(stored()).isEmpty();
    }

    @Test
    void missingPermissionsAreReportedAndRecoveryIsPartial() {
        edge().store(map("a"), StoredFormRules.job("one"));
        assertThat(edge().await("Applied", "Unknown")).contains("jobs.batch", "403", "check the RBAC roles");
        edge().apply(map("a"));

        person().delete(INVENTORY);

        edge().await("InventoryRecovered", "Partial");
        assertThat(edge().inventory()).containsExactly("a");
    }

    @Test
    void theExampleOfTheDocumentationIsApplied() throws Exception {
        person().create("services", SERVICE);

        namespace
                .kubectl("apply", "-f", "../../docs/examples/applier/config.yaml")
                .output();

        edge().await(() -> person().get("configmaps/web-address")
                .at("/data/address")
                .asText()
                .equals("web." + namespace.name() + ".svc:80"));
    }

    /** Waits until the webhook has cached the stored config, including its status. */
    private JsonNode preview(String query, String documents) throws IOException, InterruptedException {
        edge().annotate("asked", edge().get().at("/metadata/resourceVersion").asText());
        webhook.await(() -> webhook.dryRun("", edge().get().toString())
                .path("objects")
                .toString()
                .equals("[]"));
        return webhook.dryRun(query, documents.replace("$NS", namespace.name()));
    }

    /** The Events of this test's config. Those of earlier tests are in the same namespace. */
    private JsonNode events() {
        return person().get("events?fieldSelector=involvedObject.uid%3D"
                + edge().get().at("/metadata/uid").asText());
    }

    private static List<String> rows(JsonNode plan) {
        return Stream.of("/writes/0/objects", "/prunes/0/objects")
                .flatMap(part -> plan.at(part).valueStream())
                .map(row -> (row.path("action").asText() + " "
                                + row.at("/object/name").asText() + " "
                                + row.path("reason").asText())
                        .strip())
                .toList();
    }

    private List<String> writesFrom(long position) throws IOException {
        return namespace
                .controlPlane()
                .auditLog()
                .entriesFrom(position)
                .filter(entry -> entry.isWrite()
                        && entry.user().contains("fleetgate")
                        && entry.resource().equals("configmaps")
                        && !entry.name().contains("inventory"))
                .map(entry -> entry.verb() + " " + entry.name())
                .toList();
    }
}
