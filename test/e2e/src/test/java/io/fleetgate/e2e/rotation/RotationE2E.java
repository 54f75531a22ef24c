package io.fleetgate.e2e.rotation;

import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.certs.CaBundle;
import io.fleetgate.certs.CertificateAuthority;
import io.fleetgate.e2e.installation.FleetgateProcess;
import io.fleetgate.e2e.process.ManagedProcess;
import io.fleetgate.e2e.process.Poll;
import io.fleetgate.e2e.run.Repeated;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RotationE2E {

    @AutoClose
    private static RotationPlane plane;

    @BeforeAll
    static void install() throws IOException, InterruptedException {
        plane = new RotationPlane();
    }

    /** Undoes what a failed test has left, so that the next one starts with a healthy installation. */
    @AfterEach
    void restore() throws IOException, InterruptedException {
        plane.restore();
    }

    @Test
    void noCallFailsThoughTheOperatorIsKilledAfterEachWriteOfARotation() throws Throwable {
        withoutAFailure(() -> {
            String slow = "--rotation-interval=2s";
            plane.crash(slow);
            String key = stored("ca.key");
            String leaf = stored("tls.crt");
            CaBundle before = plane.askForRotation();
            for (ManagedProcess.Readiness written : List.<ManagedProcess.Readiness>of(
                    () -> !stored("ca.key").equals(key),
                    () -> !plane.published().equals(before),
                    () -> !stored("tls.crt").equals(leaf),
                    () -> CaBundle.ofField(stored("ca.crt")).certificates().size() == 1)) {
                plane.operator().await(written);
                plane.crash(slow);
            }
            plane.crash();
            plane.awaitReplaced(before);
        });
    }

    @Test
    void ofTwoOperatorsThatFindTheSecretDeletedOneWinsAndNoCallFails() throws Throwable {
        try (var _ = plane.startOperator()) {
            long position = plane.controlPlane().auditLog().length();

            withoutAFailure(() -> {
                CaBundle before = plane.published();
                plane.person().delete(RotationPlane.SECRET);
                plane.awaitReplaced(before);
            });

            Poll.untilAsserted(() -> assertThat(plane.controlPlane()
                            .auditLog()
                            .entriesFrom(position)
                            .filter(entry -> entry.user().equals(FleetgateProcess.userOf(FleetgateProcess.OPERATOR))
                                    && entry.isWrite()
                                    && entry.code() < 300
                                    && entry.resource().equals("secrets")))
                    .hasSize(3));
        }
    }

    @Test
    void aSecretWithoutAnOwnerIsRotatedAndGetsOne() throws IOException, InterruptedException {
        plane.person().patch(RotationPlane.SECRET, "{metadata: {ownerReferences: null}}");

        plane.awaitReplaced(plane.askForRotation());

        assertThat(plane.person().get(RotationPlane.SECRET).at("/metadata/ownerReferences"))
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "bm9uc2Vuc2U="})
    void anEmptiedOrOverwrittenCaBundleIsRestored(String other) throws IOException, InterruptedException {
        CaBundle before = plane.published();

        overwriteBundle(other);

        plane.operator().await(() -> plane.published().equals(before));
    }

    @Test
    void aReplicaThatCannotBeReachedHoldsTheOldCaAndIsReported() throws IOException, InterruptedException {
        ManagedProcess frozen = plane.replicas().getLast();
        frozen.signal("STOP");
        CaBundle before = plane.askForRotation();
        try {
            awaitNotice("(no handshake) to serve serial");

            assertThat(plane.published().certificates()).hasSize(2).containsAll(before.certificates());
            Poll.untilAsserted(() -> assertThat(plane.operator().get("/metrics").body())
                    .contains("fleetgate_operator_rotation_stalled 1"));
        } finally {
            frozen.signal("CONT");
        }
        plane.awaitReplaced(before);
    }

    @Test
    void withoutAddressesTheServiceEndpointsAreProbedAndAnEmptyListIsNotEnough()
            throws IOException, InterruptedException {
        plane.crash("--webhook-replicas=");
        CaBundle before = plane.askForRotation();

        awaitNotice("waiting for a replica to serve");

        plane.crash();
        plane.awaitReplaced(before);
    }

    @Test
    void aCaBundleThatCertManagerInjectsIsLeftAlone() throws IOException, InterruptedException {
        plane.person()
                .annotate(RotationPlane.WEBHOOK_CONFIG, "cert-manager.io/inject-ca-from", "fleetgate-system/webhook");

        awaitNotice("has cert-manager annotations");
        String key = stored("ca.key");
        CaBundle before = plane.askForRotation();
        plane.crash();
        awaitNotice("has cert-manager annotations");

        assertThat(stored("ca.key")).isEqualTo(key);
        plane.person().patch(RotationPlane.WEBHOOK_CONFIG, "{metadata: {annotations: null}}");
        plane.awaitReplaced(before);
    }

    @Test
    void theWebhookConfigurationForWatchedObjectsIsRotatedToo() throws IOException, InterruptedException {
        String watched = RotationPlane.WEBHOOK_CONFIG + "-watched";
        plane.person().create("apis/haproxy-haptic.org/v1alpha1/namespaces/default/haproxytemplateconfigs", """
                {apiVersion: haproxy-haptic.org/v1alpha1, kind: HAProxyTemplateConfig, metadata: {name: edge}, spec: {watchedResources: {
                  services: {apiVersion: v1, resources: services, indexBy: [metadata.name], enableValidationWebhook: true}}}}""");
        plane.operator().await(() -> plane.person().finds(watched));

        plane.awaitReplaced(plane.askForRotation());

        plane.operator().await(() -> plane.published(watched).equals(plane.published()));
    }

    @Test
    void aReplicaThatTheLiveBundleDoesNotTrustIsNotReady() throws IOException, InterruptedException {
        plane.operator().kill();
        String stranger =
                new CaBundle(List.of(CertificateAuthority.issue(Instant.now()).certificate())).pem();

        overwriteBundle(Base64.getEncoder().encodeToString(stranger.getBytes(StandardCharsets.US_ASCII)));

        assertThat(plane.awaitReadiness(503)).contains("caBundle of validate.fleetgate.io", "does not trust");
        plane.crash();
        assertThat(plane.awaitReadiness(200)).startsWith("ok");
        plane.awaitReplaced(CaBundle.read(stranger));
    }

    private static void overwriteBundle(String field) throws IOException, InterruptedException {
        plane.controlPlane()
                .kubectl(
                        "patch",
                        "validatingwebhookconfiguration",
                        "fleetgate",
                        "--type=json",
                        "--patch=[{op: replace, path: /webhooks/0/clientConfig/caBundle, value: '" + field + "'}]")
                .output();
    }

    private static String stored(String file) {
        return plane.person().get(RotationPlane.SECRET).path("data").path(file).asText();
    }

    private static void awaitNotice(String notice) throws IOException, InterruptedException {
        plane.operator().await(() -> plane.operator().get("/readyz").body().contains(notice));
    }

    private static void withoutAFailure(Executable meanwhile) throws Throwable {
        plane.awaitAdmission();
        try (Repeated admissions = plane.admissions();
                Repeated handshakes = plane.handshakes()) {
            Poll.until("both kinds of call are made", () -> admissions.tries() > 0 && handshakes.tries() > 0);
            meanwhile.execute();

            assertThat(List.of(admissions, handshakes))
                    .allMatch(calls -> calls.tries() > 0)
                    .flatMap(Repeated::failures)
                    .isEmpty();
        }
    }
}
