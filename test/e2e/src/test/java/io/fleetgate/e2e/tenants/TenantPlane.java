package io.fleetgate.e2e.tenants;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fleetgate.e2e.controlplane.Administrator;
import io.fleetgate.e2e.controlplane.AuditEntry;
import io.fleetgate.e2e.controlplane.AuditLevel;
import io.fleetgate.e2e.controlplane.ControlPlane;
import io.fleetgate.e2e.installation.Deploy;
import io.fleetgate.e2e.installation.FleetgateProcess;
import io.fleetgate.e2e.installation.ShippedWebhookConfig;
import io.fleetgate.e2e.process.Completed;
import io.fleetgate.e2e.run.OncePerRunExtension;
import io.fleetgate.fixture.Shipped;
import io.fleetgate.operator.provisioning.Site;
import io.fleetgate.operator.provisioning.TestedTenant;
import io.fleetgate.tenancy.TenantPolicy;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/** A dedicated control plane with the shipped tenancy manifests. The processes have only the shipped permissions. */
final class TenantPlane implements Closeable {

    static final String PROVISIONER = FleetgateProcess.userOf(FleetgateProcess.PROVISIONER);
    static final String DELEGATE = TenantPolicy.DEFAULT.delegateUser();

    private final ControlPlane controlPlane;
    private final FleetgateProcess webhook;
    private FleetgateProcess provisioner;

    /** Injects the run's shared instance as a test parameter. */
    static final class Extension extends OncePerRunExtension<TenantPlane> {
        Extension() {
            super(TenantPlane.class, TenantPlane::new);
        }
    }

    TenantPlane() throws IOException, InterruptedException {
        controlPlane = ControlPlane.start(AuditLevel.METADATA);
        Deploy.kindsAndAccess(controlPlane);
        controlPlane.apply(Shipped.text("tenants/access"));
        webhook = FleetgateProcess.start(
                controlPlane, FleetgateProcess.WEBHOOK, "webhook", "--tenancy=multi", "--management-listen=off");
        applyPolicies();
        provisioner = startProvisioner();
        register(ShippedWebhookConfig.ofTenants().calling(webhook), "Warning");
    }

    ControlPlane controlPlane() {
        return controlPlane;
    }

    FleetgateProcess webhook() {
        return webhook;
    }

    FleetgateProcess provisioner() {
        return provisioner;
    }

    /** A new namespace. */
    Site site() {
        return Site.of(Administrator.config(controlPlane)).created();
    }

    /** Creates an OpenBaoCluster and waits until the provisioner has cached it, so that a later tenant is provisioned in one reconcile. */
    void createCluster(Site site, String spec) throws IOException, InterruptedException {
        site.createCluster(spec);
        long version = site.person()
                .get(Site.CLUSTERS + "/c")
                .at("/metadata/resourceVersion")
                .asLong();
        provisioner.await(
                () -> provisioner.metrics().get("fleetgate_operator_store_resource_version{kind=\"OpenBaoCluster\"}")
                        >= version);
    }

    /** Grants the user {@code dana} a built-in role in a namespace, and waits until it is effective. */
    void grant(String role, Site site) throws IOException, InterruptedException {
        controlPlane
                .kubectl(
                        "create",
                        "rolebinding",
                        "dana",
                        "--namespace",
                        site.name(),
                        "--clusterrole",
                        role,
                        "--user=dana")
                .output();
        webhook.await(
                () -> as("dana", site, "auth can-i create openbaotenants", "").succeeded());
    }

    /** Runs kubectl in a namespace as a user, or as the administrator if the user is empty. */
    Completed as(String user, Site site, String command, String input) throws IOException, InterruptedException {
        return controlPlane.kubectlWithInput(
                input.replace("$NS", site.name()),
                ("--as=" + user + " --namespace=$NS " + command)
                        .replace("$NS", site.name())
                        .split(" ", -1));
    }

    /** Waits until the API server enforces the policies. */
    void applyPolicies() throws IOException, InterruptedException {
        StringBuilder all = new StringBuilder();
        for (JsonNode policy : Shipped.documents("tenants/policies")) {
            if (policy.at("/spec/matchConditions/0/name").asText().equals("new-target")) {
                exemptAnnotatedTenants(policy.path("spec"));
            }
            all.append(policy).append('\n');
        }
        controlPlane.apply(all.toString());
        webhook.await(() -> controlPlane
                .kubectl("create", "quota", "probe", "--dry-run=server", "--as=" + DELEGATE)
                .stderr()
                .contains("denied request"));
    }

    /** Waits until the response for a new tenant shows that the webhook configuration is active. */
    void register(ShippedWebhookConfig webhookConfig, String message) throws IOException, InterruptedException {
        JsonNode manifest = new ObjectMapper().readTree(webhookConfig.manifest());
        exemptAnnotatedTenants(manifest.at("/webhooks/0"));
        controlPlane.apply(manifest.toString());
        webhook.await(() -> controlPlane
                .kubectlWithInput(
                        tenant("targetNamespace: probe"), "create", "-n", Site.TRUSTED, "--dry-run=server", "-f-")
                .stderr()
                .contains(message));
    }

    /** The manifest of the tenant {@code own}. */
    static String tenant(String spec) {
        return "---\n{apiVersion: openbao.org/v1alpha1, kind: OpenBaoTenant, metadata: {name: own}"
                + (spec.isEmpty() ? "" : ", spec: {" + spec + "}") + "}";
    }

    /**
     * The provisioner's requests since a log position, including impersonated ones. Excludes its Lease and its
     * cluster-wide lists and watches.
     */
    List<AuditEntry> requests(long position) throws IOException {
        return controlPlane
                .auditLog()
                .entriesFrom(position)
                .filter(entry -> entry.user().equals(PROVISIONER)
                        && !entry.resource().equals("leases")
                        && (entry.isWrite() || !entry.namespace().isEmpty()))
                .toList();
    }

    @Override
    public void close() throws IOException {
        provisioner.close();
        webhook.close();
        controlPlane.close();
    }

    private FleetgateProcess startProvisioner() throws IOException, InterruptedException {
        return FleetgateProcess.start(
                controlPlane, FleetgateProcess.OPERATOR, "provisioner-" + System.nanoTime(), "--controllers=tenants");
    }

    private static void exemptAnnotatedTenants(JsonNode policyOrWebhook) {
        policyOrWebhook
                .withArrayProperty("matchConditions")
                .addObject()
                .put("name", "e2e")
                .put("expression", "!object.metadata.?annotations." + TestedTenant.UNJUDGED + ".hasValue()");
    }
}
