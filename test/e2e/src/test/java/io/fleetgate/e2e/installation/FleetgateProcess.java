package io.fleetgate.e2e.installation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fleetgate.certs.Trust;
import io.fleetgate.e2e.controlplane.ControlPlane;
import io.fleetgate.e2e.fleet.Metrics;
import io.fleetgate.e2e.fleet.StoredFleet;
import io.fleetgate.e2e.process.Command;
import io.fleetgate.e2e.process.ManagedProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The webhook or the operator, started with the launcher in {@code dist}. It uses the ServiceAccount of the same name,
 * and issues its own certificate.
 */
public final class FleetgateProcess implements AutoCloseable {
    public static final String WEBHOOK = "fleetgate-webhook";
    public static final String OPERATOR = "fleetgate-operator";

    /** The ServiceAccount of an operator that provisions tenants. */
    public static final String PROVISIONER = "fleetgate-provisioner";

    /** The namespace of the shipped manifests. */
    public static final String NAMESPACE = "fleetgate-system";

    private static final Path LAUNCHERS = Path.of("../..", "dist", "bin");
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final String program;
    private final ManagedProcess process;
    private final URI url;
    private final Path certificates;
    private final String caCertificate;
    private final HttpClient client;
    private String managementAddress = "";

    private FleetgateProcess(String program, ManagedProcess process, URI url, Path certificates) throws IOException {
        this.program = program;
        this.process = process;
        this.url = url;
        this.certificates = certificates;
        this.caCertificate = Files.readString(certificates.resolve("ca.crt"));
        this.client = HttpClient.newBuilder()
                .sslContext(Trust.inFile(certificates.resolve("ca.crt")))
                .build();
    }

    /**
     * Starts a process and waits until it reports ready.
     *
     * @param program {@link #WEBHOOK} or {@link #OPERATOR}
     * @param name names its logs and certificate directory; unique within a run
     * @param flags added to the defaults: the kubeconfig, the certificates, a free port and, for the operator, no tag
     *     deletion, because the registries in the manifests do not exist
     */
    public static FleetgateProcess start(ControlPlane controlPlane, String program, String name, String... flags)
            throws IOException, InterruptedException {
        var certificates = controlPlane.logs().resolve(name + "-certs");
        var kubeconfig = controlPlane.serviceAccountKubeconfig(
                NAMESPACE, List.of(flags).contains("--controllers=tenants") ? PROVISIONER : program);
        var line = new ArrayList<>(List.of(
                LAUNCHERS.resolve(program).toString(),
                "--listen=127.0.0.1:0",
                "--kubeconfig=" + kubeconfig,
                "--cert-dir=" + certificates));
        if (program.equals(OPERATOR)) {
            // Most tests name registries that do not exist.
            Stream.of("--delete-tags=", "--renderer=")
                    .filter(flag -> Stream.of(flags).noneMatch(given -> given.startsWith(flag)))
                    .forEach(flag -> line.add(flag + "false"));
        }
        line.addAll(List.of(flags));
        var process = ManagedProcess.start(name, Command.of(line), controlPlane.logs());
        try {
            var url = process.awaitLine("^ready (https://127\\.0\\.0\\.1:\\d+)$", LIMIT)
                    .group(1);
            return new FleetgateProcess(program, process, URI.create(url), certificates);
        } catch (IOException | InterruptedException | RuntimeException e) {
            process.kill(); // It could take the Lease from the operator of a later test.
            throw e;
        }
    }

    /** The API server user name of a shipped program. */
    public static String userOf(String program) {
        return "system:serviceaccount:" + NAMESPACE + ":" + program;
    }

    /** The process id of the program itself. */
    public long pid() {
        return process.pid();
    }

    /** The peak resident memory in MiB. */
    public double highestResidentMiB() throws IOException {
        return process.highestResidentMiB();
    }

    public boolean isRunning() {
        return process.isRunning();
    }

    public URI url() {
        return url;
    }

    /** The folder of its certificates: {@code ca.crt}, {@code tls.crt}, {@code tls.key}. */
    public Path certificates() {
        return certificates;
    }

    /** The PEM certificate of its self-issued CA. */
    public String caCertificate() {
        return caCertificate;
    }

    /** Sends a GET request to the process. */
    public HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return client.send(request(path).GET().build(), BodyHandlers.ofString());
    }

    /** Posts YAML documents to the process, which responds with JSON. */
    public HttpResponse<String> postYaml(String path, String documents) throws IOException, InterruptedException {
        var request = request(path)
                .header("Content-Type", "application/yaml")
                .header("Accept", "application/json")
                .POST(BodyPublishers.ofString(documents));
        return client.send(request.build(), BodyHandlers.ofString());
    }

    /** Plans documents with this webhook. The query is empty or starts with a question mark. */
    public JsonNode dryRun(String query, String documents) throws IOException, InterruptedException {
        return new ObjectMapper()
                .readTree(postYaml("/v1/dry-run" + query, documents).body());
    }

    /** Polls until a condition about this process holds. */
    public void await(ManagedProcess.Readiness condition) throws IOException, InterruptedException {
        process.awaitReady(condition, LIMIT);
    }

    /** Whether this operator has reconciled a fleet. It has if it is idle after it has cached the fleet, so the order matters. */
    public boolean hasReconciled(StoredFleet fleet) throws IOException, InterruptedException {
        return metrics().operatorHasCached(fleet) && metrics().isQuiet();
    }

    /** Scrapes the metrics. A webhook needs a management listener for this. */
    public Metrics metrics() throws IOException, InterruptedException {
        if (program.equals(OPERATOR)) {
            return Metrics.of(get("/metrics").body());
        }
        // Only the latest log lines are kept, so the address is read once.
        if (managementAddress.isEmpty()) {
            managementAddress = process.awaitErrorLine("listening for health and metrics address=\"([^\"]+)\"", LIMIT)
                    .group(1);
        }
        var request = HttpRequest.newBuilder(URI.create("http://" + managementAddress + "/metrics"))
                .timeout(LIMIT)
                .build();
        return Metrics.of(client.send(request, BodyHandlers.ofString()).body());
    }

    /** Waits for a log line that matches the pattern. */
    public void awaitLog(String pattern) throws IOException, InterruptedException {
        var _ = process.awaitErrorLine(pattern, LIMIT);
    }

    /** Sends SIGTERM and returns the exit code. */
    public int stop() throws InterruptedException {
        return process.stop();
    }

    /** Sends SIGKILL. */
    public void kill() throws InterruptedException {
        process.kill();
        client.close();
    }

    /** Sends a signal: {@code STOP} freezes the process and {@code CONT} resumes it. */
    public void signal(String signal) throws IOException, InterruptedException {
        process.signal(signal);
    }

    @Override
    public void close() {
        client.close();
        process.close();
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(url.resolve(path)).timeout(LIMIT);
    }
}
