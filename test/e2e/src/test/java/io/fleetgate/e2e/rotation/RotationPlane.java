package io.fleetgate.e2e.rotation;

import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.certs.CaBundle;
import io.fleetgate.e2e.controlplane.Administrator;
import io.fleetgate.e2e.controlplane.AuditLevel;
import io.fleetgate.e2e.controlplane.ControlPlane;
import io.fleetgate.e2e.installation.Deploy;
import io.fleetgate.e2e.installation.FleetgateProcess;
import io.fleetgate.e2e.installation.ShippedWebhookConfig;
import io.fleetgate.e2e.process.Command;
import io.fleetgate.e2e.process.ManagedProcess;
import io.fleetgate.e2e.run.Repeated;
import io.fleetgate.fixture.Shipped;
import io.fleetgate.operator.applying.Person;
import io.fleetgate.process.ListenAddress;
import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;

/**
 * A dedicated control plane with a fresh installation, whose replicas start before there is a certificate. This class
 * stands in for their kubelet.
 */
final class RotationPlane implements Closeable {

    static final String SECRET = "secrets/fleetgate-webhook-tls";
    static final String WEBHOOK_CONFIG =
            "apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/fleetgate";

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final ControlPlane controlPlane;
    private final Person person;
    private final Map<ListenAddress, ManagedProcess> replicas = new LinkedHashMap<>();
    private final Repeated kubelet;
    private FleetgateProcess operator;
    private boolean isOperatorUsual = true;

    RotationPlane() throws IOException, InterruptedException {
        controlPlane = ControlPlane.start(AuditLevel.METADATA);
        Deploy.kindsAndAccess(controlPlane);
        controlPlane.apply(Shipped.text("certificates"));
        person = new Person(Administrator.config(controlPlane), FleetgateProcess.NAMESPACE);
        Path mount = Files.createDirectory(controlPlane.logs().resolve("mount"));
        kubelet = new Repeated(Duration.ofMillis(200), () -> project(mount));
        startReplica(mount);
        startReplica(mount);
        controlPlane.apply(ShippedWebhookConfig.shipped()
                .calling(URI.create("https://" + replicas.keySet().iterator().next()), "")
                .manifest());
        operator = startOperator();
        for (ManagedProcess replica : replicas.values()) {
            var _ = replica.awaitLine("^ready", LIMIT);
        }
    }

    ControlPlane controlPlane() {
        return controlPlane;
    }

    Person person() {
        return person;
    }

    FleetgateProcess operator() {
        return operator;
    }

    /** The API server calls the first replica. */
    List<ManagedProcess> replicas() {
        return List.copyOf(replicas.values());
    }

    /** Starts another operator without leader election. The given flags override the defaults. */
    FleetgateProcess startOperator(String... flags) throws IOException, InterruptedException {
        Map<String, String> byName = new LinkedHashMap<>();
        Stream.concat(
                        Stream.of(
                                "--leader-elect=false",
                                "--webhook-certs=self",
                                "--rotation-interval=500ms",
                                "--rotation-patience=5s",
                                replicas.keySet().stream()
                                        .map(Object::toString)
                                        .collect(Collectors.joining(",", "--webhook-replicas=", ""))),
                        Stream.of(flags))
                .forEach(flag -> byName.put(flag.substring(0, flag.indexOf('=')), flag));
        return FleetgateProcess.start(
                controlPlane,
                FleetgateProcess.OPERATOR,
                "operator-" + System.nanoTime(),
                byName.values().toArray(String[]::new));
    }

    /** Waits until {@code /readyz} of the first replica returns the status code, and returns the body. */
    String awaitReadiness(int code) throws IOException, InterruptedException {
        ManagedProcess replica = replicas().getFirst();
        String address = replica.awaitErrorLine("listening for health and metrics address=\"([^\"]+)\"", LIMIT)
                .group(1);
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + address + "/readyz"))
                .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            replica.awaitReady(
                    () -> client.send(request, BodyHandlers.discarding()).statusCode() == code, LIMIT);
            return client.send(request, BodyHandlers.ofString()).body();
        }
    }

    /** Kills the operator, and starts another. */
    void crash(String... flags) throws IOException, InterruptedException {
        operator.kill();
        operator = startOperator(flags);
        isOperatorUsual = flags.length == 0;
    }

    /** Returns to a running operator with the default flags, and a webhook configuration that cert-manager does not manage. */
    void restore() throws IOException, InterruptedException {
        person.patch(WEBHOOK_CONFIG, "{metadata: {annotations: {cert-manager.io/inject-ca-from: null}}}");
        if (!isOperatorUsual || !operator.isRunning()) {
            crash();
        }
        operator.await(() -> published().certificates().size() == 1);
    }

    CaBundle published() {
        return published(WEBHOOK_CONFIG);
    }

    CaBundle published(String webhookConfig) {
        return CaBundle.ofField(person.get(webhookConfig)
                .at("/webhooks/0/clientConfig/caBundle")
                .asText());
    }

    /** Returns the bundle that the rotation will replace. */
    CaBundle askForRotation() {
        CaBundle before = published();
        person.annotate(SECRET, "fleetgate.io/rotate", UUID.randomUUID().toString());
        return before;
    }

    boolean hasReplaced(CaBundle before) {
        List<X509Certificate> now = published().certificates();
        return now.size() == 1 && Collections.disjoint(now, before.certificates());
    }

    void awaitReplaced(CaBundle before) throws IOException, InterruptedException {
        operator.await(() -> hasReplaced(before));
    }

    /** Writes that fail unless the API server gets a response from the webhook. */
    Repeated admissions() {
        return new Repeated(
                Duration.ofMillis(20),
                () -> person.create(
                        "apis/solar.opendefense.cloud/v1alpha1/namespaces/default/components?dryRun=All",
                        "{apiVersion: solar.opendefense.cloud/v1alpha1, kind: Component, metadata: {name: probe}, spec: {}}"));
    }

    /** Waits until such a write succeeds. */
    void awaitAdmission() throws IOException, InterruptedException {
        try (Repeated admissions = admissions()) {
            operator.await(() -> admissions.tries() > admissions.failures().size());
        }
    }

    /** New connections to each replica, trusting the caBundle published at that moment. */
    Repeated handshakes() {
        return new Repeated(Duration.ofMillis(50), () -> {
            for (ListenAddress replica : replicas.keySet()) {
                try (SSLSocket socket = (SSLSocket)
                        published().clientContext().getSocketFactory().createSocket(replica.host(), replica.port())) {
                    socket.startHandshake();
                }
            }
        });
    }

    @Override
    public void close() throws IOException {
        operator.close();
        kubelet.close();
        replicas.values().forEach(ManagedProcess::close);
        person.close();
        controlPlane.close();
    }

    private void startReplica(Path mount) throws IOException, InterruptedException {
        ManagedProcess replica = ManagedProcess.start(
                "replica-" + replicas.size(),
                Command.of(List.of(
                        "../../dist/bin/fleetgate-webhook",
                        "--listen=127.0.0.1:0",
                        "--management-listen=127.0.0.1:0",
                        "--cert-mode=mounted",
                        "--registration=fleetgate",
                        "--cert-dir=" + mount,
                        "--server-names=fleetgate-webhook.fleetgate-system.svc",
                        "--kubeconfig="
                                + controlPlane.serviceAccountKubeconfig(
                                        FleetgateProcess.NAMESPACE, FleetgateProcess.WEBHOOK))),
                controlPlane.logs());
        replicas.put(
                ListenAddress.parse(replica.awaitErrorLine("listening address=\"([^\"]+)\"", LIMIT)
                                .group(1))
                        .orElseThrow(),
                replica);
    }

    /** Updates the files one by one, which is less atomic than a kubelet. */
    private void project(Path mount) throws IOException {
        JsonNode data = person.get(SECRET).path("data");
        for (String file : List.of("tls.crt", "tls.key", "ca.crt")) {
            Files.write(
                    mount.resolve(file),
                    Base64.getDecoder().decode(data.path(file).asText("")));
        }
    }
}
