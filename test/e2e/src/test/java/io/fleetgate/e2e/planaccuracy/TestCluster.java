package io.fleetgate.e2e.planaccuracy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.Kind;
import io.fleetgate.e2e.controlplane.Administrator;
import io.fleetgate.e2e.controlplane.AuditEntry;
import io.fleetgate.e2e.controlplane.ControlPlane;
import io.fleetgate.e2e.fleet.Metrics;
import io.fleetgate.e2e.fleet.StoredFleet;
import io.fleetgate.e2e.installation.DeletionOrder;
import io.fleetgate.e2e.installation.Deploy;
import io.fleetgate.e2e.installation.FleetgateProcess;
import io.fleetgate.e2e.installation.ShippedWebhookConfig;
import io.fleetgate.e2e.process.Poll;
import io.fleetgate.fixture.Shipped;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A control plane of its own, with a registered webhook and an operator that does not render. */
final class TestCluster implements AutoCloseable {
    /** Watches are restarted after half of this time. The default would cost more requests than the change sets do. */
    static final String LONG_WATCHES = "--stale-after=10m";

    private static final String OPERATOR_USER = FleetgateProcess.userOf(FleetgateProcess.OPERATOR);
    private static final ObjectNode INVALID = Yaml.manifest(SolarKinds.RELEASE, "default", "invalid", "");

    private final ControlPlane controlPlane;
    private final ClusterApi api;
    private final FleetgateProcess webhook;
    private final PausableOperator operator;
    private long auditPosition;

    /** Takes ownership of the control plane. The flags are added to those of the two processes. */
    TestCluster(ControlPlane controlPlane, List<String> webhookFlags, List<String> operatorFlags)
            throws IOException, InterruptedException {
        this.controlPlane = controlPlane;
        Deploy.kindsAndAccess(controlPlane);
        controlPlane.apply(Shipped.text("tenants/access"));
        api = new ClusterApi(Administrator.client(controlPlane));
        // The timeouts leave room for a busy machine.
        List<String> flags = new ArrayList<>(List.of(
                "--management-listen=127.0.0.1:0", "--decision-timeout=5s", "--consequence-timeout=2s", LONG_WATCHES));
        flags.addAll(webhookFlags);
        webhook =
                FleetgateProcess.start(controlPlane, FleetgateProcess.WEBHOOK, "webhook", flags.toArray(String[]::new));
        operator = new PausableOperator(controlPlane, api, FleetgateProcess.OPERATOR, operatorFlags);
        controlPlane.apply(ShippedWebhookConfig.shipped().calling(webhook).manifest());
        Poll.until("the API server calls the webhook", () -> refusal(INVALID).contains("denied the request"));
        awaitQuiet();
    }

    ControlPlane controlPlane() {
        return controlPlane;
    }

    ClusterApi api() {
        return api;
    }

    FleetgateProcess webhook() {
        return webhook;
    }

    /** Creates an object as a server-side dry-run. Returns the API server's refusal, or an empty string. */
    String refusal(ObjectNode manifest) {
        try {
            api.send("POST", ClusterApi.collection(Kinds.idOf(manifest)) + "?dryRun=All", manifest);
            return "";
        } catch (KubernetesClientException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /** Returns when the operator has stopped writing. */
    void pauseOperator() throws IOException, InterruptedException {
        operator.beginPause();
        operator.awaitPause();
    }

    void resumeOperator() throws IOException, InterruptedException {
        operator.resume();
    }

    /** Waits until the webhook's cache has the stored objects of a kind. */
    void awaitWebhookCache(Kind<?> kind) throws IOException, InterruptedException {
        Poll.until("the webhook has cached every " + kind.name(), () -> {
            StoredFleet stored = api.list(List.of(kind));
            return isCached(webhook.metrics(), "fleetgate_store_", kind, stored);
        });
    }

    /** The same for the operator. */
    void awaitOperatorCache(Kind<?> kind) throws IOException, InterruptedException {
        Poll.until("the operator has cached every " + kind.name(), () -> {
            StoredFleet stored = api.list(List.of(kind));
            return isCached(operator.metrics(), "fleetgate_operator_store_", kind, stored);
        });
    }

    /** Waits until the operator leads and has reconciled everything in its cache. */
    void awaitQuiet() throws IOException, InterruptedException {
        Poll.until("the operator is quiet", () -> operator.metrics().isQuiet());
    }

    /** Waits until the operator has reconciled the stored fleet and the webhook has cached the result. Returns that fleet. */
    StoredFleet awaitReconciled() throws IOException, InterruptedException {
        var fleet = new StoredFleet(new TreeMap<>());
        Poll.until("the fleet is reconciled and cached", () -> {
            awaitQuiet();
            fleet.objects().clear();
            fleet.objects().putAll(api.fleet().objects());
            Metrics metrics = operator.metrics();
            return metrics.isQuiet()
                    && metrics.operatorHasCached(fleet)
                    && webhook.metrics().webhookHasCached(fleet);
        });
        return fleet;
    }

    /** The operator's requests since the last call that were forbidden or broke the order of deletions. */
    List<String> auditViolations() throws IOException {
        var log = controlPlane.auditLog();
        long from = auditPosition;
        auditPosition = log.length();
        List<AuditEntry> entries = log.entriesFrom(from)
                .filter(entry -> isRefused(entry)
                        || (entry.isWrite() && !entry.resource().equals("leases")))
                .toList();
        var refused = entries.stream()
                .filter(entry -> entry.user().equals(OPERATOR_USER) && isRefused(entry))
                .map(entry -> "the operator's request was forbidden or unauthenticated: " + entry);
        return Stream.concat(refused, DeletionOrder.violations(entries, OPERATOR_USER).stream())
                .toList();
    }

    @Override
    public void close() throws IOException {
        try (controlPlane;
                webhook;
                operator;
                api) {}
    }

    private static boolean isCached(Metrics metrics, String prefix, Kind<?> kind, StoredFleet stored) {
        String label = "{kind=\"" + kind.name() + "\"}";
        return metrics.get(prefix + "resource_version" + label) >= stored.latest(kind)
                && metrics.get(prefix + "objects" + label) == stored.count(kind);
    }

    private static boolean isRefused(AuditEntry entry) {
        return entry.isForbidden() || entry.code() == HttpURLConnection.HTTP_UNAUTHORIZED;
    }
}
