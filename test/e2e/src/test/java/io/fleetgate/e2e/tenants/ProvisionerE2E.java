package io.fleetgate.e2e.tenants;

import static io.fleetgate.tenancy.boundary.BoundaryObject.MARKER;
import static io.fleetgate.tenancy.boundary.BoundaryObject.QUOTA;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.e2e.controlplane.AuditEntry;
import io.fleetgate.e2e.installation.FleetgateProcess;
import io.fleetgate.e2e.process.Poll;
import io.fleetgate.operator.RunningControllers;
import io.fleetgate.operator.applying.Rendered;
import io.fleetgate.operator.applying.TestedConfig;
import io.fleetgate.operator.provisioning.CleanupRules;
import io.fleetgate.operator.provisioning.ProvisioningRules;
import io.fleetgate.operator.provisioning.Site;
import io.fleetgate.operator.provisioning.TestedTenant;
import io.fleetgate.tenancy.boundary.BoundaryObject;
import io.fleetgate.tenancy.boundary.StoredBoundary;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The provisioner against a real API server, including behaviour that only a real one shows. */
@ExtendWith(TenantPlane.Extension.class)
class ProvisionerE2E implements ProvisioningRules, CleanupRules {

    private final TenantPlane plane;
    private final long start;

    @AutoClose
    private final Site site;

    ProvisionerE2E(TenantPlane plane) throws IOException {
        this.plane = plane;
        this.start = plane.controlPlane().auditLog().length();
        this.site = plane.site();
    }

    @Override
    public Site site() {
        return site;
    }

    @AfterEach
    void theShippedPermissionsWereEnough() throws IOException {
        assertThat(plane.requests(start)).noneMatch(AuditEntry::isForbidden);
    }

    @Test
    void theAuditLogShowsTheMarkerAsTheLastWriteIntoTheNamespace() throws IOException, InterruptedException {
        plane.createCluster(site, "tls: {mode: External}");

        site.trusted().provision(Site.CEILINGS);

        Poll.untilAsserted(() -> {
            List<AuditEntry> writes = requests(start);
            assertThat(writes).first().extracting(AuditEntry::resource).isEqualTo("namespaces");
            assertThat(writes.subList(1, writes.size()))
                    .allMatch(write -> write.verb().equals("patch")
                            && write.json()
                                    .at("/impersonatedUser/username")
                                    .asText()
                                    .equals(TenantPlane.DELEGATE))
                    .extracting(AuditEntry::name)
                    .hasSize(8)
                    .endsWith("openbao-operator-tenant-rolebinding");
        });
    }

    @Test
    void withoutTheBindingOfThePolicyNothingIsWrittenUntilItIsBack() throws IOException, InterruptedException {
        plane.controlPlane()
                .kubectl("delete", "validatingadmissionpolicybinding", "fleetgate-tenant-delegate")
                .output();
        try {
            plane.provisioner()
                    .await(() -> plane.provisioner().metrics().get("fleetgate_operator_tenants_guarded") == 0);

            assertThat(site.trusted().create(Site.CEILINGS).await("AdmissionPoliciesNotReady"))
                    .contains("Binding fleetgate-tenant-delegate is missing");
            assertThat(requests(start)).isEmpty();
        } finally {
            plane.applyPolicies();
        }
        site.trusted().await("Provisioned");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "quota: {}",
                "quota: {hard: {cpu: 1000m, memory: 1.5Gi, pods: 1e3, limits.cpu: 0.0001, limits.memory: 1073741824, count/jobs.batch: 0, requests.storage: 0.5Ki}}",
                "quota: {hard: {pods: 1}, scopes: [BestEffort], scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In, values: [a]}]}}",
                "limitRange: {limits: [{type: Container, min: {memory: 1024Ki}, max: {cpu: 2}}, {type: Pod, max: {cpu: 4}}, {type: PersistentVolumeClaim, min: {storage: 1G}}]}"
            })
    void storedObjectsMatchThePreviewAndAreWrittenOnce(String spec) throws IOException, InterruptedException {
        String documents = """
                {apiVersion: openbao.org/v1alpha1, kind: OpenBaoCluster, metadata: {namespace: $NS, name: c}, spec: {tls: {mode: ACME}}}
                ---
                {apiVersion: openbao.org/v1alpha1, kind: OpenBaoTenant, metadata: {namespace: fleetgate-system, name: $NS}, spec: {targetNamespace: $NS, %s}}
                """.formatted(spec).replace("$NS", site.name());
        JsonNode plan = plane.webhook().dryRun("", "---\n" + documents);

        plane.controlPlane().apply("---\n" + documents);

        site.trusted().await("Provisioned");
        site.await(BoundaryObject.READER_BINDING, "/kind", "\"RoleBinding\"");
        Poll.untilAsserted(() -> assertThat(site.pieces().stream()
                        .<JsonNode>map(piece ->
                                StoredBoundary.ourPart(FleetObject.read(piece.kind(), (ObjectNode) site.get(piece)))))
                .hasSize(7)
                .isEqualTo(plan.at("/tenants/0/objects")
                        .valueStream()
                        .skip(1)
                        .map(object -> object.path("object"))
                        .toList()));
        assertThat(requests(start)).extracting(AuditEntry::name).doesNotHaveDuplicates();
    }

    @Test
    void anObjectWhoseLabelsAreStrippedIsStillOursByItsFieldManager() {
        site().own().provision("");

        site().patch(MARKER, "{metadata: {labels: null}}");

        site().await(MARKER, "/metadata/labels/app.kubernetes.io~1managed-by", "\"openbao-operator\"");
    }

    @Test
    void aQuotaWhoseScopesChangeIsRecreatedOnlyIfTheNewOneIsValid() {
        TestedTenant tenant = site.trusted().provision("quota: {hard: {pods: 9, resourcequotas: 1}}");
        site.await(QUOTA, "/status/used/resourcequotas", "\"1\"");
        tenant.patch("{spec: {quota: {scopes: [NotTerminating], hard: {resourcequotas: null}}}}")
                .await("Provisioned");
        site.person()
                .create(
                        "resourcequotas",
                        "{apiVersion: v1, kind: ResourceQuota, metadata: {name: platform}, spec: {hard: {resourcequotas: 1}}}");
        RunningControllers.await(
                "the platform's quota counts",
                () -> site.person()
                        .get("resourcequotas/platform")
                        .path("status")
                        .has("used"));

        assertThat(tenant.patch("{spec: {quota: {scopes: [Terminating]}}}").await("QuotaExceeded"))
                .contains("limited: resourcequotas=1");

        assertThat(site.get(QUOTA).at("/spec/scopes/0").asText()).isEqualTo("NotTerminating");
    }

    @Test
    void aTerminatingNamespaceIsLeftAloneAndDoesNotBlockItsTenant() throws IOException, InterruptedException {
        plane.createCluster(site, "");
        site.person().patch(Site.CLUSTERS + "/c", "{metadata: {finalizers: [example.test/hold]}}");
        TestedTenant tenant = site.trusted().provision(Site.CEILINGS);
        long position = plane.controlPlane().auditLog().length();

        site.person().delete(Site.NAMESPACE);

        tenant.await("NamespaceTerminating");
        site.awaitPieces();
        tenant.delete().awaitGone();
        assertThat(requests(position)).isEmpty();
    }

    @Test
    void targetsAndConfigsWaitForTheirTenantAndDoNotHoldTheirNamespace() throws IOException, InterruptedException {
        plane.controlPlane()
                .kubectl("apply", "-f", "../../docs/examples/applier/roles.yaml")
                .output();
        String target = "apis/solar.opendefense.cloud/v1alpha1/namespaces/$NS/targets";
        site.person()
                .create(
                        target,
                        "{apiVersion: solar.opendefense.cloud/v1alpha1, kind: Target, metadata: {name: edge}, spec: {}}");
        new TestedConfig(site.person(), "edge").store(Rendered.map("rendered"));
        try (FleetgateProcess operator = FleetgateProcess.start(
                plane.controlPlane(), FleetgateProcess.OPERATOR, "operator", "--tenancy=multi")) {
            operator.await(() -> operator.get("/readyz").body().contains("Targets are waiting for a tenant"));
            operator.awaitLog("is not handed over");
            assertThat(plane.controlPlane().auditLog().writesOf(FleetgateProcess.userOf(FleetgateProcess.OPERATOR)))
                    .noneMatch(write -> write.namespace().equals(site.name()));

            site.own().provision("");
            operator.await(
                    () -> site.person().get(target + "/edge").path("status").has("conditions")
                            && site.person().finds("configmaps/rendered"));

            site.person().delete(Site.NAMESPACE);
            operator.await(() -> !site.person().finds(Site.NAMESPACE));
        }
    }

    private List<AuditEntry> requests(long position) throws IOException {
        return plane.requests(position).stream()
                .filter(entry -> entry.namespace().equals(site.name()))
                .toList();
    }
}
