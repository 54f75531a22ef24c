package io.fleetgate.e2e.controlplane;

import io.fleetgate.e2e.process.Completed;
import io.fleetgate.e2e.process.ManagedProcess;
import io.fleetgate.e2e.process.Programs;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A running control plane: etcd, kube-apiserver and kube-controller-manager on loopback. There is no scheduler and no
 * kubelet, so Pods are stored and never run. All tests of a run share one ({@link ControlPlaneExtension}), so each test
 * uses its own namespace and reverts cluster-scoped changes.
 */
public final class ControlPlane implements Closeable {
    private static final Duration READY_LIMIT = Duration.ofSeconds(90);
    private static final String TOKEN_LIFETIME = "24h";

    /** etcd and kubectl, which are the same for every Kubernetes version. */
    private final Programs programs;

    private final Programs servers;
    private final Endpoints endpoints;
    private final RunFolder folder;
    private final Path adminKubeconfig;
    private final Kubectl admin;

    private @Nullable ManagedProcess etcd;
    private @Nullable ManagedProcess apiServer;
    private @Nullable ManagedProcess controllerManager;

    private ControlPlane(Programs programs, Programs servers, Endpoints endpoints, RunFolder folder)
            throws IOException {
        this.programs = programs;
        this.servers = servers;
        this.endpoints = endpoints;
        this.folder = folder;
        this.adminKubeconfig = Identities.issue(folder, endpoints);
        this.admin = kubectlWith(adminKubeconfig);
    }

    /** Starts the newest Kubernetes version. */
    public static ControlPlane start(AuditLevel auditLevel) throws IOException, InterruptedException {
        return start(auditLevel, KubernetesVersion.NEWEST);
    }

    /** Builds or installs the programs unless they are cached, starts them and waits until they are ready. */
    public static ControlPlane start(AuditLevel auditLevel, KubernetesVersion version)
            throws IOException, InterruptedException {
        var controlPlane = new ControlPlane(
                KubernetesVersion.NEWEST.programs(), version.programs(), Endpoints.free(), RunFolder.create());
        var started = false;
        try {
            controlPlane.startPrograms(auditLevel);
            started = true;
            return controlPlane;
        } finally {
            if (!started) {
                controlPlane.close();
            }
        }
    }

    public String url() {
        return endpoints.apiServer();
    }

    /** The PEM file of the CA that has signed the API server's certificate. */
    public Path caCertificate() {
        return folder.file(ApiServer.CA_CERTIFICATE);
    }

    /** The directory with the programs' logs. It is kept after the run. */
    public Path logs() {
        return folder.path();
    }

    /** The kubeconfig of a member of {@code system:masters}: for tests, never for a program under test. */
    public Path adminKubeconfig() {
        return adminKubeconfig;
    }

    /** A new kubeconfig that holds a fresh token of an existing ServiceAccount. */
    public Path serviceAccountKubeconfig(String namespace, String name) throws IOException, InterruptedException {
        var kubeconfig = new Kubeconfig(endpoints.apiServer(), Files.readString(caCertificate()));
        return folder.write(
                namespace + "-" + name + "-" + System.nanoTime() + ".kubeconfig",
                kubeconfig.withToken(serviceAccountToken(namespace, name)));
    }

    /** A fresh token of an existing ServiceAccount. */
    public String serviceAccountToken(String namespace, String name) throws IOException, InterruptedException {
        return kubectl("create", "token", name, "--namespace", namespace, "--duration", TOKEN_LIFETIME)
                .output()
                .strip();
    }

    /** Runs kubectl as administrator. */
    public Completed kubectl(String... arguments) throws IOException, InterruptedException {
        return admin.run(arguments);
    }

    /** Runs kubectl as administrator with {@code input} on its standard input, for {@code -f -}. */
    public Completed kubectlWithInput(String input, String... arguments) throws IOException, InterruptedException {
        return admin.runWithInput(input, arguments);
    }

    /** Applies manifests as administrator, all of which must be accepted. */
    public void apply(String manifests) throws IOException, InterruptedException {
        kubectlWithInput(manifests, "apply", "-f", "-").output();
    }

    /** A kubectl that acts with the identity of a kubeconfig. */
    public Kubectl kubectlWith(Path kubeconfig) {
        return new Kubectl(programs.path("kubectl"), kubeconfig, folder.path());
    }

    /** Creates a namespace that no other test has; its name starts with {@code prefix}. */
    public String newNamespace(String prefix) throws IOException, InterruptedException {
        return newNamespace(prefix, "{}");
    }

    /** Creates a unique namespace with labels in YAML flow style, such as <code>{team: blue}</code>. */
    public String newNamespace(String prefix, String labels) throws IOException, InterruptedException {
        var manifest = """
                apiVersion: v1
                kind: Namespace
                metadata:
                  generateName: %s-
                  labels: %s
                """.formatted(prefix, labels);
        return kubectlWithInput(manifest, "create", "-f", "-", "-o", "jsonpath={.metadata.name}")
                .output();
    }

    /** Polls until the condition holds. */
    public void await(ManagedProcess.Readiness condition) throws IOException, InterruptedException {
        Objects.requireNonNull(apiServer).awaitReady(condition, READY_LIMIT);
    }

    /** Waits until a permission takes effect. The API server authorizes from a cache. */
    public void awaitAllowed(String user, String verb, String resource, String namespace)
            throws IOException, InterruptedException {
        await(() -> canI(user, verb, resource, namespace).equals("yes"));
    }

    /** Waits until the revocation of a permission takes effect. */
    public void awaitForbidden(String user, String verb, String resource, String namespace)
            throws IOException, InterruptedException {
        await(() -> canI(user, verb, resource, namespace).equals("no"));
    }

    public AuditLog auditLog() {
        return new AuditLog(folder.file(ApiServer.AUDIT_LOG));
    }

    /** Stops the API server and restarts it on the same port. Clients lose their connections. */
    public void restartApiServer() throws IOException, InterruptedException {
        if (apiServer != null) {
            apiServer.stop();
        }
        startApiServer();
    }

    /** Freezes the API server: it keeps and accepts connections, but does not respond until it is thawed. */
    public void freezeApiServer() throws IOException, InterruptedException {
        signalApiServer("STOP");
    }

    /** Resumes a frozen API server and waits until it responds. */
    public void thawApiServer() throws IOException, InterruptedException {
        signalApiServer("CONT");
        if (apiServer != null) {
            apiServer.awaitReady(() -> kubectl("get", "--raw", "/readyz").succeeded(), READY_LIMIT);
        }
    }

    /** Stops the programs in reverse order, giving each up to 20 seconds to exit. */
    @Override
    public void close() throws IOException {
        var store = etcd;
        var server = apiServer;
        var manager = controllerManager;
        try (store;
                server;
                manager) {}
        folder.delete(Etcd.DATA);
    }

    private String canI(String user, String verb, String resource, String namespace)
            throws IOException, InterruptedException {
        return kubectl("auth", "can-i", verb, resource, "--as=" + user, "--namespace=" + namespace)
                .stdout()
                .strip();
    }

    private void signalApiServer(String signal) throws IOException, InterruptedException {
        if (apiServer != null) {
            apiServer.signal(signal);
        }
    }

    private void startPrograms(AuditLevel auditLevel) throws IOException, InterruptedException {
        folder.write(ApiServer.AUDIT_POLICY, auditLevel.policy());
        var store = Etcd.start(programs, endpoints, folder);
        etcd = store;
        store.awaitErrorLine(Etcd.READY, READY_LIMIT);
        startApiServer();
        var manager = KubeControllerManager.start(servers, folder);
        controllerManager = manager;
        manager.awaitReady(() -> kubectl("get", "serviceaccount", "default").succeeded(), READY_LIMIT);
    }

    private void startApiServer() throws IOException, InterruptedException {
        var server = ApiServer.start(servers, endpoints, folder);
        apiServer = server;
        server.awaitReady(() -> kubectl("get", "--raw", "/readyz").succeeded(), READY_LIMIT);
    }
}
