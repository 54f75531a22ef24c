package io.fleetgate.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.certs.CaBundle;
import io.fleetgate.certs.CertificateAuthority;
import io.fleetgate.certs.KeyType;
import io.fleetgate.certs.ServingCertificate;
import io.fleetgate.certs.SubjectAltNames;
import io.fleetgate.certs.pem.PemCertificates;
import io.fleetgate.certs.pem.PemPrivateKeys;
import io.fleetgate.webhook.config.CertificateSource;
import io.fleetgate.webhook.tls.Canary;
import io.fleetgate.webhook.tls.ServedCertificates;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CertificateReloadIT {

    private static final SubjectAltNames NAMES = SubjectAltNames.of(List.of("webhook.example.test"));

    private static CertificateAuthority authority;
    private static CaBundle bundle;
    private static ServingCertificate serving;
    private static ServingCertificate renewal;

    private final Path folder;

    CertificateReloadIT(@TempDir Path folder) throws IOException {
        this.folder = folder;
        Files.writeString(folder.resolve("ca.crt"), bundle.pem());
    }

    @BeforeAll
    static void issueCertificates() {
        authority = CertificateAuthority.issue(KeyType.RSA, Instant.now().minus(Duration.ofDays(500)));
        bundle = new CaBundle(List.of(authority.certificate()));
        serving = authority.issueServing(NAMES, Instant.now());
        renewal = authority.issueServing(NAMES, Instant.now());
    }

    @Test
    void withoutFilesTheWebhookIssuesNothingAndServesThemOnceTheyCome() throws Exception {
        try (RunningWebhook webhook = mounted()) {
            assertThat(presented(webhook)).isEmpty();
            assertThat(folder.resolve("tls.key")).doesNotExist();

            X509Certificate leaf = put(serving);

            await(() -> presented(webhook).contains(leaf));
            assertThat(webhook.get("/livez").statusCode()).isEqualTo(200);
        }
    }

    @Test
    void aRenewedCertificateIsServedWithoutClosingConnections() throws Exception {
        put(serving);
        try (RunningWebhook webhook = mounted();
                SSLSocket open = webhook.connect()) {
            open.startHandshake();

            X509Certificate renewed = put(renewal);

            await(() -> presented(webhook).contains(renewed));
            open.getOutputStream().write("GET /livez HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(new String(open.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                    .endsWith("ok\n");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "does not match",
                "is no longer valid",
                "is not valid yet",
                "does not cover",
                "does not verify",
                "is missing"
            })
    @Execution(ExecutionMode.CONCURRENT)
    void anInvalidCertificateIsReportedAndTheOldOneIsKept(String problem) throws Exception {
        Instant now = Instant.now();
        put(serving);
        try (RunningWebhook webhook = mounted()) {
            switch (problem) {
                case "does not match" -> put(new ServingCertificate(renewal.chain(), serving.key()));
                case "is no longer valid" -> put(authority.issueServing(NAMES, now.minus(Duration.ofDays(400))));
                case "is not valid yet" -> put(authority.issueServing(NAMES, now.plus(Duration.ofDays(1))));
                case "does not cover" -> put(authority.issueServing(SubjectAltNames.loopback(), now));
                case "does not verify" -> put(CertificateAuthority.issue(now).issueServing(NAMES, now));
                default -> Files.delete(folder.resolve("tls.key"));
            }

            await(() -> webhook.get("/readyz").body().contains(problem));
            assertThat(webhook.get("/readyz").statusCode()).isEqualTo(200);
            assertThat(presented(webhook)).containsExactly(serving.leaf());
        }
    }

    @Test
    void withoutACertificateAReplicaIsNotReady() {
        try (ServedCertificates none = new ServedCertificates(
                new CertificateSource(folder.resolve("absent"), true, NAMES), Optional.empty())) {
            assertThat(none.missing()).singleElement().asString().startsWith("there is no usable certificate");
        }
    }

    @Test
    void aReplicaThatIsNotReadySaysWhyItRefusedTheCertificate() throws Exception {
        put(new ServingCertificate(renewal.chain(), serving.key()));

        try (ServedCertificates refused =
                new ServedCertificates(new CertificateSource(folder, true, NAMES), Optional.empty())) {
            assertThat(refused.missing())
                    .singleElement()
                    .asString()
                    .contains("there is no usable certificate", "does not match")
                    .doesNotContain(Files.readAllLines(folder.resolve("tls.key")));
        }
    }

    @Test
    void theCanaryRequiresADenialAndTheServingCertificate() throws Exception {
        X509Certificate leaf = put(serving);
        try (RunningWebhook validating = RunningWebhook.overExampleFleet(folder);
                RunningWebhook allowing = mounted()) {
            assertThat(Canary.RELEASE.failure(validating.address(), leaf)).isEmpty();
            assertThat(Canary.RELEASE.failure(validating.address(), renewal.leaf()))
                    .isPresent();
            assertThat(Canary.RELEASE.failure(allowing.address(), leaf)).contains("the canary request was not denied");
            assertThat(Canary.LEASE.failure(allowing.address(), leaf)).isEmpty();
        }
    }

    private RunningWebhook mounted() throws Exception {
        return RunningWebhook.allowing(folder, "cert-mode=mounted", "server-names=webhook.example.test");
    }

    private X509Certificate put(ServingCertificate serving) throws IOException {
        Files.writeString(folder.resolve("tls.key"), PemPrivateKeys.write(serving.key()));
        Files.writeString(folder.resolve("tls.crt"), PemCertificates.write(serving.chain()));
        return serving.leaf();
    }

    private List<Certificate> presented(RunningWebhook webhook) throws IOException {
        try (SSLSocket socket = (SSLSocket) bundle.clientContext()
                .getSocketFactory()
                .createSocket(webhook.address().host(), webhook.address().port())) {
            return List.of(socket.getSession().getPeerCertificates());
        } catch (SSLPeerUnverifiedException _) {
            return List.of();
        }
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        Instant end = Instant.now().plusSeconds(30);
        while (!condition.call()) {
            assertThat(Instant.now()).isBefore(end);
            LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
        }
    }
}
