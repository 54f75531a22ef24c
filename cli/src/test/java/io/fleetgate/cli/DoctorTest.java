package io.fleetgate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.TextNode;
import io.fleetgate.certs.CertificateFile;
import io.fleetgate.certs.CertificateSet;
import io.fleetgate.certs.SubjectAltNames;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks of replicas behind a Service, which the end-to-end tests cannot run because their control plane has no nodes.
 */
class DoctorTest {
    private final CertificateSet trusted = CertificateSet.issue(SubjectAltNames.loopback(), Instant.now());
    private final FakeApiServer server = new FakeApiServer();

    @TempDir
    private Path folder;

    @BeforeEach
    void register() {
        server.put(
                "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/fleetgate",
                "{'webhooks': [{'name': 'guard', 'clientConfig': {'caBundle': '"
                        + Base64.getEncoder()
                                .encodeToString(trusted.text(CertificateFile.CA_CERTIFICATE)
                                        .getBytes(StandardCharsets.UTF_8))
                        + "'}}]}");
        server.put(
                "/apis/discovery.k8s.io/v1/namespaces/fleetgate-system/endpointslices?labelSelector=kubernetes.io/service-name=fleetgate-webhook",
                "{'items': [{'endpoints': [{'targetRef': {'name': 'a'}}, {'targetRef': {'name': 'b'}, 'conditions': {'ready': false}}]}]}");
        pod("a", trusted, "");
    }

    @Test
    void readyAndUnreadyPodsAreQueriedThroughTheApiServer() throws IOException {
        pod("b", CertificateSet.issue(SubjectAltNames.loopback(), Instant.now()), "'Target: not synced yet'");

        assertThat(doctor())
                .contains(
                        "has one ready endpoint",
                        "the caBundle of guard does not trust the certificate that Pod b serves",
                        "Pod b is not ready: Target: not synced yet",
                        "ok       expiry")
                .doesNotContain("Pod a");
    }

    @Test
    void anUnreachablePodMakesTheCheckUnknown() throws IOException {
        assertThat(doctor()).contains("unknown  caBundle\n    Pod b is unreachable", "unknown  stores");
    }

    @Test
    void eachPodIsQueriedAtItsOwnManagementPort() throws IOException {
        server.put(
                "/apis/discovery.k8s.io/v1/namespaces/fleetgate-system/endpointslices?labelSelector=kubernetes.io/service-name=fleetgate-webhook",
                """
                {'items': [
                  {'ports': [{'name': 'management', 'port': 9443}], 'endpoints': [{'targetRef': {'name': 'a'}}]},
                  {'ports': [{'name': 'https', 'port': 10250}, {'name': 'management', 'port': 9444}],
                   'endpoints': [{'targetRef': {'name': 'b'}}]}]}""");
        server.put("/api/v1/namespaces/fleetgate-system/pods/b:9444/proxy/statusz", "{'missing': []}");

        assertThat(doctor()).contains("ok       stores");
    }

    private void pod(String name, CertificateSet served, String missing) {
        server.put(
                "/api/v1/namespaces/fleetgate-system/pods/" + name + ":9443/proxy/statusz",
                "{'chain': " + TextNode.valueOf(served.text(CertificateFile.CERTIFICATE)) + ", 'missing': [" + missing
                        + "]}");
    }

    private String doctor() throws IOException {
        return server.run(folder, "doctor").out();
    }
}
