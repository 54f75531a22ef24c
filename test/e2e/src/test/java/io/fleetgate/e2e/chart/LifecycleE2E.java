package io.fleetgate.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.e2e.process.Completed;
import io.fleetgate.e2e.process.Poll;
import io.fleetgate.e2e.run.Repeated;
import io.fleetgate.tenancy.Tenancy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A Helm release from install to uninstall, under continuous writes. */
class LifecycleE2E {
    private static final String WATCHED = Release.WEBHOOK_CONFIGS + "fleetgate-watched";

    @AutoClose
    private Release release;

    @ParameterizedTest
    @EnumSource
    void noWriteIsBlockedByInstallUpgradeRollbackOrUninstall(Helm helm) throws IOException, InterruptedException {
        release = new Release(helm, helm == Helm.THREE_WAY_MERGE ? "fleetgate-system" : "elsewhere");
        try (Repeated writes = writes()) {
            String notes = install();
            Pod operator = startPods();
            JsonNode clientConfig = release.firstWebhook("fleetgate").path("clientConfig");
            JsonNode watched = registerWatched();
            operator.close();

            assertUpgradeAndRollbackLeaveWhatTheOperatorWrote(clientConfig, watched);
            assertFailingOpenOutlastsRollbackAndUpgrade(notes);
            assertRollbackToTheFirstRevisionFailsClosedAgain(clientConfig);
            uninstall();

            assertThat(writes.tries()).isGreaterThan(20);
            assertThat(writes.failures()).isEmpty();
        }
    }

    /** Writes may fail with "not found" only until the CRDs exist. */
    private Repeated writes() {
        AtomicBoolean isServed = new AtomicBoolean();
        return new Repeated(Duration.ofMillis(100), () -> {
            Completed write = release.create(SolarKinds.COMPONENT, "{}");
            if (isServed.get() || !write.stderr().contains("NotFound")) {
                write.output();
                isServed.set(true);
            }
        });
    }

    private String install() throws IOException, InterruptedException {
        Completed installed = release.install("--set=tenants.enabled=true");

        assertThat(installed.stderr()).doesNotContain("Warning", "Error");
        assertThat(policies()).containsOnly("Ignore");
        release.await(() -> release.person().get("pods").path("items").size() == 5);
        return installed.output();
    }

    private Pod startPods() throws IOException, InterruptedException {
        Pod operator = release.start("operator");
        operator.awaitLog("to answer a canary.*connection refused");
        assertThat(policies()).containsOnly("Ignore");

        release.start("webhook").awaitReady();
        release.awaitClosed();
        assertThat(policies()).containsOnly("Fail");
        try (Pod _ = release.start("provisioner")) {
            release.person().create("api/v1/namespaces", "{metadata: {name: shop}}");
            release.person()
                    .create(
                            "apis/openbao.org/v1alpha1/namespaces/$NS/openbaotenants",
                            "{apiVersion: openbao.org/v1alpha1, kind: OpenBaoTenant, metadata: {name: shop}, spec: {targetNamespace: shop}}");
            release.await(() -> release.person()
                    .finds("apis/rbac.authorization.k8s.io/v1/namespaces/shop/rolebindings/" + Tenancy.Multi.MARKER));
        }
        return operator;
    }

    private JsonNode registerWatched() throws IOException, InterruptedException {
        release.person().create("apis/haproxy-haptic.org/v1alpha1/namespaces/shop/haproxytemplateconfigs", """
                {apiVersion: haproxy-haptic.org/v1alpha1, kind: HAProxyTemplateConfig, metadata: {name: edge}, spec: {watchedResources: {
                  services: {apiVersion: v1, resources: services, indexBy: [metadata.name], enableValidationWebhook: true}}}}""");
        release.await(() -> release.person().finds(WATCHED));
        return release.person().get(WATCHED);
    }

    /** No operator is running, so nothing could restore the fields. */
    private void assertUpgradeAndRollbackLeaveWhatTheOperatorWrote(JsonNode clientConfig, JsonNode watched)
            throws IOException, InterruptedException {
        release.upgrade("--set=admission.fleet.timeoutSeconds=8");
        assertThat(policies()).containsOnly("Fail");
        release.upgrade("--set=admission.fleet.timeoutSeconds=9");
        release.helm("rollback fleetgate 2").output();

        assertThat(release.firstWebhook("fleetgate").path("timeoutSeconds").asInt())
                .isEqualTo(8);
        assertThat(release.firstWebhook("fleetgate").path("clientConfig")).isEqualTo(clientConfig);
        assertThat(release.person().get(WATCHED)).isEqualTo(watched);
        assertThat(policies()).containsOnly("Fail");
    }

    private void assertFailingOpenOutlastsRollbackAndUpgrade(String notes) throws IOException, InterruptedException {
        String command = notes.lines()
                .map(String::strip)
                .filter(line -> line.startsWith("kubectl patch"))
                .findFirst()
                .orElseThrow();
        assertThat(Path.of("../../docs/operations/troubleshooting.md"))
                .content()
                .contains(command.replace(" fleetgate-tenants", ""));

        release.shell(command).output();
        release.helm("rollback fleetgate 3").output();
        release.upgrade("");
        assertThat(policies()).containsOnly("Ignore");

        release.start("operator").awaitLog("fail-open to be removed from");
        assertThat(policies()).containsOnly("Ignore");
        release.shell(
                        "kubectl annotate validatingwebhookconfiguration fleetgate fleetgate-tenants fleetgate.io/fail-open-")
                .output();
        release.awaitClosed();
    }

    private void assertRollbackToTheFirstRevisionFailsClosedAgain(JsonNode clientConfig)
            throws IOException, InterruptedException {
        release.helm("rollback fleetgate 1").output();
        release.awaitClosed();

        assertThat(release.firstWebhook("fleetgate").path("clientConfig")).isEqualTo(clientConfig);
        assertThat(policies()).containsOnly("Fail");
    }

    private void uninstall() throws IOException, InterruptedException {
        long position = release.controlPlane().auditLog().length();

        release.helm("uninstall fleetgate").output();

        release.await(() ->
                release.person().get(Release.WEBHOOK_CONFIGS).path("items").isEmpty()
                        && !release.person().finds("secrets/fleetgate-webhook-tls"));
        Poll.untilAsserted(() -> {
            assertThat(release.controlPlane()
                            .auditLog()
                            .entriesFrom(position)
                            .filter(entry -> entry.verb().equals("delete"))
                            .map(entry -> entry.resource() + "/" + entry.name()))
                    .containsSubsequence(
                            "validatingwebhookconfigurations/fleetgate",
                            "services/fleetgate-webhook",
                            "deployments/fleetgate-webhook")
                    .containsSubsequence(
                            "validatingwebhookconfigurations/fleetgate-tenants", "services/fleetgate-webhook")
                    .noneMatch(object -> object.startsWith("customresourcedefinitions"));
        });
    }

    private List<String> policies() {
        return Stream.of("fleetgate", "fleetgate-tenants")
                .map(name -> release.firstWebhook(name).path("failurePolicy").asText())
                .toList();
    }
}
