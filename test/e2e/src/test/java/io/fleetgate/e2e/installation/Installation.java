package io.fleetgate.e2e.installation;

import static io.fleetgate.e2e.installation.FleetgateProcess.WEBHOOK;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fleetgate.cluster.ClusterClient;
import io.fleetgate.e2e.controlplane.Administrator;
import io.fleetgate.e2e.controlplane.ControlPlane;
import io.fleetgate.e2e.fleet.StoredFleet;
import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/**
 * Fleetgate in the run's control plane: CRDs, permissions, a running webhook and its webhook configuration. Tests share
 * it and use their own namespaces. {@link InstallationExtension} resets it after each class.
 */
public final class Installation implements Closeable {
    /** The label of namespaces that the shared webhook configuration excludes. */
    private static final String UNREGISTERED = "fleetgate.io/unregistered";

    private final ControlPlane controlPlane;
    private final FleetgateProcess webhook;
    private long checkedAuditLength;

    private Installation(ControlPlane controlPlane, FleetgateProcess webhook) {
        this.controlPlane = controlPlane;
        this.webhook = webhook;
    }

    /** Installs everything and waits until admission is active. */
    public static Installation into(ControlPlane controlPlane) throws IOException, InterruptedException {
        Deploy.kindsAndAccess(controlPlane);
        var installation = new Installation(controlPlane, startWebhook(controlPlane, WEBHOOK));
        var started = false;
        try {
            var webhookConfig =
                    ShippedWebhookConfig.shipped().exceptLabelled(UNREGISTERED).calling(installation.webhook);
            controlPlane.apply(webhookConfig.manifest());
            installation.awaitReady();
            started = true;
            return installation;
        } finally {
            if (!started) {
                installation.close();
            }
        }
    }

    /** The webhook that validates every namespace except those from {@link #newUnregisteredNamespace}. */
    public FleetgateProcess webhook() {
        return webhook;
    }

    public ControlPlane controlPlane() {
        return controlPlane;
    }

    /** Creates a test namespace with admission. */
    public TestNamespace newNamespace(String prefix) throws IOException, InterruptedException {
        return new TestNamespace(controlPlane, controlPlane.newNamespace(prefix));
    }

    /** Creates a test namespace that has no admission until {@link #register} is called. */
    public TestNamespace newUnregisteredNamespace(String prefix) throws IOException, InterruptedException {
        return new TestNamespace(controlPlane, controlPlane.newNamespace(prefix, "{" + UNREGISTERED + ": e2e}"));
    }

    /** Starts another webhook, for a test that stops it or needs its own flags. */
    public FleetgateProcess startWebhook(String name, String... flags) throws IOException, InterruptedException {
        return startWebhook(controlPlane, name, flags);
    }

    /**
     * Registers a webhook for one unregistered namespace with the shipped configuration, and waits until it is active.
     */
    public void register(TestNamespace namespace, FleetgateProcess validator, String failurePolicy)
            throws IOException, InterruptedException {
        var webhookConfig = onlyIn(namespace).calling(validator).withFailurePolicy(failurePolicy);
        controlPlane.apply(webhookConfig.manifest());
        namespace.awaitAdmission();
    }

    /** Registers an allow-all webhook for one unregistered namespace, and waits until it is active. */
    public void registerAllowing(TestNamespace namespace, URI allowing, String caCertificate)
            throws IOException, InterruptedException {
        register(namespace, webhook, "Fail");
        controlPlane.apply(onlyIn(namespace).calling(allowing, caCertificate).manifest());
        webhook.await(
                () -> namespace.apply(TestNamespace.DENIED, "--dry-run=server").succeeded());
    }

    /** Waits until the webhook has cached the stored fleet. */
    public void awaitCached() throws IOException, InterruptedException {
        try (KubernetesClient client = ClusterClient.create(Administrator.config(controlPlane))) {
            webhook.await(() -> webhook.get("/readyz").statusCode() == 200
                    && webhook.metrics().webhookHasCached(StoredFleet.list(client)));
        }
    }

    /** Waits until the API server and the webhook are usable. An earlier test may have restarted or frozen the API server. */
    void awaitReady() throws IOException, InterruptedException {
        Deploy.awaitOwnerKinds(controlPlane);
        awaitCached();
        new TestNamespace(controlPlane, "default").awaitAdmission();
    }

    /** Deletes what a test class has left, and checks the API requests since the last reset. Its processes must have stopped. */
    void reset() throws IOException, InterruptedException {
        try {
            controlPlane
                    .kubectl("delete", "validatingwebhookconfigurations", "--field-selector=metadata.name!=fleetgate")
                    .output();
            Leftovers.delete(controlPlane);
        } finally {
            long position = checkedAuditLength;
            checkedAuditLength = controlPlane.auditLog().length();
            AuditRules.assertKept(controlPlane.auditLog().entriesFrom(position).toList());
        }
    }

    /** Stops the webhook. Its configuration stays, because the control plane stops too. */
    @Override
    public void close() {
        webhook.close();
    }

    private static ShippedWebhookConfig onlyIn(TestNamespace namespace) throws IOException {
        return ShippedWebhookConfig.shipped().named(namespace.name()).onlyIn(namespace.name());
    }

    private static FleetgateProcess startWebhook(ControlPlane controlPlane, String name, String... flags)
            throws IOException, InterruptedException {
        var line = new ArrayList<>(List.of("--store=cluster", "--management-listen=127.0.0.1:0"));
        line.addAll(List.of(flags));
        return FleetgateProcess.start(controlPlane, WEBHOOK, name, line.toArray(String[]::new));
    }
}
