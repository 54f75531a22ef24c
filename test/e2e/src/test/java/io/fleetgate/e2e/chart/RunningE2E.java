package io.fleetgate.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.e2e.installation.Deploy;
import io.fleetgate.e2e.process.Completed;
import io.fleetgate.e2e.process.Poll;
import io.fleetgate.e2e.run.Repeated;
import io.fleetgate.operator.applying.TestedConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Day-to-day operation of an installation. */
class RunningE2E {
    private static final String CURL = "curl --silent --insecure ";

    @AutoClose
    private static Release release;

    private static Pod webhook;
    private static Pod operator;

    @BeforeAll
    static void install() throws IOException, InterruptedException {
        release = new Release(Helm.SERVER_SIDE_APPLY, "fleetgate-system");
        release.install(
                        "--set=tenants.enabled=true,dryRun.enabled=true,rules.missing-reference=enforce,rules.no-effect=off")
                .output();
        webhook = release.start("webhook");
        operator = release.start("operator");
        webhook.awaitReady();
        release.awaitClosed();
        Deploy.awaitOwnerKinds(release.controlPlane());
    }

    @Test
    void aConfigWithoutPermissionsNamesTheValuesThatGrantThem(@TempDir Path folder)
            throws IOException, InterruptedException {
        TestedConfig config = new TestedConfig(release.person(), "edge");
        String watch = "templates: {watch: [{group: \"\", resource: services, clusterWide: true}]}";
        String apply = "templates: {apply: [{group: \"\", resource: configmaps, namespaces: [\"fleetgate-system\"]}]}";
        config.store(
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: counted, namespace: $NS}, data: {count: 'n{{ resources.services.List() | length }}'} }");

        assertThat(config.await("Forbidden", "Forbidden")).endsWith(watch);
        assertThat(config.condition("Applied").path("reason").asText()).isEqualTo("Unknown");
        release.upgrade("--values=" + Files.writeString(folder.resolve("watch"), watch));
        config.await(
                () -> config.condition("Forbidden").path("message").asText().endsWith(apply));
        release.upgrade("--values=" + Files.writeString(folder.resolve("apply"), apply));

        config.await("Forbidden", "Permitted");
        config.awaitSettled();
        assertThat(release.person().get("configmaps/counted").at("/data/count").asText())
                .matches("n[1-9]");
    }

    @Test
    void aDenialIsCountedByRuleAndLoggedByUidWithoutFieldValues() throws IOException, InterruptedException {
        Completed denied =
                release.create(SolarKinds.RELEASE, "{\"componentVersionRef\": {\"name\": \"confidential\"}}");

        assertThat(denied.stderr()).contains("denied the request", "confidential");
        JsonNode line = new JsonMapper().readTree(webhook.awaitLog("ResponseLog.*NotFound"));
        assertThat(line.findValue("uid").asText()).hasSize(36);
        assertThat(line.toString()).doesNotContain("confidential");
        Poll.untilAsserted(() -> assertThat(get("http://" + release.address("9443") + "/metrics"))
                .contains(
                        "fleetgate_admission_rule_requests_total{rule=\"missing-reference\",verdict=\"denied\"} 1.0"));
    }

    @Test
    void alertsAndDashboardUseOnlyExistingMetrics() throws IOException, InterruptedException {
        Pod provisioner = release.start("provisioner");
        Poll.untilAsserted(() -> {
            String served = get("http://" + release.address("9443") + "/metrics")
                    + get(operator.awaitReady() + "/metrics")
                    + get(provisioner.awaitReady() + "/metrics");

            for (String file : List.of("deploy/chart/files/alerts.yaml", "deploy/chart/files/dashboard.json")) {
                assertThat(Pattern.compile("fleetgate_[a-z_]+")
                                .matcher(Files.readString(Path.of("../..", file)))
                                .results()
                                .map(MatchResult::group))
                        .as(file)
                        .isNotEmpty()
                        .allMatch(name ->
                                Pattern.compile(name + "[ {]").matcher(served).find());
            }
        });
    }

    @Test
    void dryRunsAndAdmissionRunInSeparateProcesses() throws IOException, InterruptedException {
        release.start("dry-run").awaitReady();
        String post = "--output /dev/null --write-out '%{http_code}' --json '{' https://";

        assertThat(get(post + release.address("8444") + "/v1/dry-run")).isEqualTo("401");
        assertThat(get(post + release.address("8444") + "/validate")).isEqualTo("404");
        assertThat(get(post + release.address("8443") + "/v1/dry-run")).isEqualTo("404");
    }

    @Test
    void aTemplateRunsForTheApiServerAndNotForAnotherCaller() throws IOException, InterruptedException {
        String config = """
        {"apiVersion": "haproxy-haptic.org/v1alpha1", "kind": "HAProxyTemplateConfig",
         "metadata": {"name": "probe", "namespace": "fleetgate-system"},
         "spec": {"haproxyConfig": {"template": "{{ fail(\\"rendered\\" | upper) }}"}}}""";
        String review = """
        {"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": {"uid": "u", "operation": "CREATE",
         "kind": {"group": "haproxy-haptic.org", "version": "v1alpha1", "kind": "HAProxyTemplateConfig"}, "object": %s}}""".formatted(config);

        assertThat(release.controlPlane()
                        .kubectlWithInput(config, "create", "--dry-run=server", "-f-")
                        .stderr())
                .contains("denied the request", "RENDERED");
        for (String path : List.of("/", "/validate", "/validate/" + "f".repeat(32))) {
            assertThat(get("--json '" + review + "' https://" + release.address("8443") + path))
                    .contains("\"allowed\":true", "no template was rendered")
                    .doesNotContain("RENDERED");
        }
        Poll.untilAsserted(() -> assertThat(get("http://" + release.address("9443") + "/metrics"))
                .contains("fleetgate_admission_unauthenticated_total 3.0"));
        Poll.untilAsserted(() -> assertThat(release.shell("fleetgate doctor").stdout())
                .contains("problem  authentication")
                .doesNotContain(Release.PATH_SECRET));
    }

    @Test
    void anOperatorOfAnotherRevisionWaitsForTheLeaseAndThenRotatesWithoutAFailedWrite()
            throws IOException, InterruptedException {
        release.upgrade("--set=certificates.key=rsa");
        Pod next = release.start("operator");
        next.awaitReady();
        assertThat(trustedKeys()).containsExactly("EC");

        try (Repeated writes = new Repeated(
                Duration.ofMillis(100),
                () -> release.create(SolarKinds.COMPONENT, "{}").output())) {
            operator.close();
            operator = next;
            release.await(() -> trustedKeys().equals(List.of("RSA")));

            assertThat(writes.failures()).isEmpty();
        }
    }

    private static List<String> trustedKeys() {
        return release.trusted().certificates().stream()
                .map(authority -> authority.getPublicKey().getAlgorithm())
                .toList();
    }

    private static String get(String arguments) throws IOException, InterruptedException {
        return release.shell(CURL + arguments).output();
    }
}
