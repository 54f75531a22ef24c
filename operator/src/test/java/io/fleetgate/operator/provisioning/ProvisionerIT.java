package io.fleetgate.operator.provisioning;

import static io.fleetgate.tenancy.boundary.BoundaryObject.CORE_ROLE;
import static io.fleetgate.tenancy.boundary.BoundaryObject.LIMITS;
import static io.fleetgate.tenancy.boundary.BoundaryObject.MARKER;
import static io.fleetgate.tenancy.boundary.BoundaryObject.QUOTA;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.api.openbao.OpenBaoKinds;
import io.fleetgate.fixture.Rounds;
import io.fleetgate.operator.apiserver.Fault;
import io.fleetgate.tenancy.TenantPolicy;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the provisioner's contract tests against the in-memory API server, and the tests that need fault injection. */
@Execution(ExecutionMode.CONCURRENT)
class ProvisionerIT implements ProvisioningRules, CleanupRules {

    @AutoClose
    private final ScriptedSite scripted;

    ProvisionerIT() throws IOException {
        scripted = new ScriptedSite(Duration.ofSeconds(20));
        scripted.lead(TenantPolicy.DEFAULT);
        scripted.await("guarded");
    }

    @Override
    public Site site() {
        return scripted.site();
    }

    @Test
    void writesTheFinalizerFirstAndTheMarkerLastAndDeletesInReverse() {
        scripted.kill();
        site().createCluster("tls: {mode: External}");
        scripted.lead(TenantPolicy.DEFAULT);
        TestedTenant tenant = site().own().provision(Site.CEILINGS);
        scripted.kill();
        tenant.delete();
        site().person().delete(Site.CLUSTERS + "/c");

        scripted.lead(TenantPolicy.DEFAULT);
        tenant.awaitGone();

        assertThat(scripted.writes())
                .containsExactly(
                        "PATCH own",
                        "PATCH namespace",
                        "PATCH quota",
                        "PATCH limits",
                        "PATCH role",
                        "PATCH secrets-writer",
                        "PATCH secrets-writer-rolebinding",
                        "PATCH secrets-reader",
                        "PATCH secrets-reader-rolebinding",
                        "PATCH rolebinding",
                        "PATCH status",
                        "DELETE rolebinding",
                        "DELETE secrets-reader-rolebinding",
                        "DELETE secrets-reader",
                        "DELETE secrets-writer-rolebinding",
                        "DELETE secrets-writer",
                        "DELETE role",
                        "DELETE limits",
                        "DELETE quota",
                        "PATCH own");
    }

    @Test
    void restartWithoutDriftWritesNothing() {
        site().own().provision(Site.CEILINGS);
        scripted.server().calls().clear();

        scripted.lead(TenantPolicy.DEFAULT);
        scripted.await("settled");

        assertThat(scripted.writes()).isEmpty();
    }

    @Test
    void noRbacIsGrantedIfTheLabelsAreDenied() {
        fail("PATCH", "namespaces/" + site().name(), Fault.DENIED_BY_WEBHOOK);

        TestedTenant tenant = site().own().create(Site.CEILINGS);

        assertThat(tenant.await("WriteFailed")).startsWith("Namespace " + site().name());
        assertThat(site().pieces()).containsExactly(QUOTA, LIMITS);
        scripted.server().faults().clear();
        tenant.await("Provisioned");
    }

    @Test
    void rbacIsRevokedEvenIfAnEarlierWriteFails() {
        site().createCluster("");
        TestedTenant tenant = site().own().provision("");
        fail("PATCH", "namespaces/" + site().name(), Fault.FORBIDDEN);
        site().person().patch(Site.NAMESPACE, "{metadata: {labels: null}}");
        tenant.await("WriteFailed");

        site().person().delete(Site.CLUSTERS + "/c");

        site().awaitPieces(CORE_ROLE, MARKER);
    }

    @Test
    void nothingIsDeletedWhileClustersCannotBeListed() {
        TestedTenant tenant = site().own().provision("");
        fail("GET", site().name() + "/openbaoclusters", Fault.INTERNAL_ERROR);

        assertThat(tenant.delete().await("WriteFailed")).contains("openbaoclusters cannot be listed");

        assertThat(site().pieces()).containsExactly(CORE_ROLE, MARKER);
    }

    @Test
    void clusterMissingFromTheCacheBlocksCleanup() {
        TestedTenant tenant = site().own().provision("");
        stallWatch("openbaoclusters");
        site().createCluster("");

        tenant.delete();

        scripted.await("failing");
        assertThat(site().pieces()).containsExactly(CORE_ROLE, MARKER);
    }

    @Test
    void foreignObjectMissingFromTheCacheIsNotOverwritten() {
        TestedTenant tenant = site().own().provision("");
        stallWatch("resourcequotas");
        JsonNode foreign = site().create(QUOTA, "", "spec: {hard: {pods: '3'}}");

        tenant.patch("{spec: {quota: {hard: {pods: 99}}}}");

        scripted.await("failing");
        assertThat(site().get(QUOTA)).isEqualTo(foreign);
    }

    @ParameterizedTest
    @EnumSource(names = {"INTERNAL_ERROR", "FORBIDDEN"})
    void failedDeletionKeepsTheFinalizerAndIsRetried(Fault fault) {
        TestedTenant tenant = site().own().provision(Site.CEILINGS);
        fail("DELETE", LIMITS.objectName(), fault);

        assertThat(tenant.delete().await("WriteFailed")).startsWith("LimitRange");
        assertThat(site().pieces()).containsExactly(QUOTA, LIMITS);

        scripted.server().faults().clear();
        tenant.awaitGone();
        assertThat(site().pieces()).isEmpty();
    }

    @Test
    void aTenantThatVanishesInSpiteOfItsFinalizerIsCleanedUp() {
        site().own().provision(Site.CEILINGS);

        scripted.server().uninstall(OpenBaoKinds.TENANT);
        scripted.server().install(OpenBaoKinds.TENANT);

        site().awaitPieces();
    }

    @Test
    void claimThatIsNoLongerTrustedIsRejectedButNotReplacedBySelfService() {
        TestedTenant tenant = site().trusted().provision(Site.CEILINGS);
        site().own().create("quota: {hard: {pods: 100000}}").await("Superseded");
        TenantPolicy usual = TenantPolicy.DEFAULT;

        scripted.lead(new TenantPolicy(
                usual.tenancy(),
                Set.of("platform"),
                usual.protectedNamespaces(),
                usual.podSecurity(),
                usual.subject(),
                usual.delegate()));

        assertThat(tenant.await("SecurityViolation")).endsWith("create the tenant in platform");
        site().own().patch("{spec: {quota: {hard: {pods: 99999}}}}").await("Superseded");
        assertThat(site().get(QUOTA).at("/spec/hard/pods").asText()).isEqualTo("10");
        site().person()
                .patch(
                        ScriptedSite.ADMISSION
                                + "validatingadmissionpolicybindings/fleetgate-tenant-cleanup-in-fleetgate-system",
                        "{spec: {paramRef: {namespace: platform}}}");
        new TestedTenant(site().person(), "platform", "moved").provision(Site.CEILINGS);
        tenant.delete().awaitGone();
        assertThat(site().pieces()).containsExactly(QUOTA, LIMITS, CORE_ROLE, MARKER);
    }

    @Test
    void boundaryIsCompletedOrRemovedAfterACrashAtAnyCall() throws InterruptedException {
        List<String> report = new ArrayList<>();

        TenantCrashScenario.sweep(List.of(Fault.KILL_AFTER), Rounds.of(2, 1), report::add);

        assertThat(report).singleElement().asString().matches("tenants: [1-9][0-9]+ combinations, 0 wrong");
    }

    private void fail(String method, String endOfPath, Fault fault) {
        scripted.server()
                .faults()
                .onEvery(
                        call -> ScriptedSite.isOurs(call)
                                && call.request().method().equals(method)
                                && call.request().path().endsWith(endOfPath),
                        fault);
    }

    /** Restarts the provisioner so that it lists the resource but receives no watch events for it. */
    private void stallWatch(String resource) {
        scripted.server()
                .faults()
                .onEvery(call -> call.isWatch() && call.request().path().endsWith(resource), Fault.TIME_OUT_BEFORE);
        scripted.lead(TenantPolicy.DEFAULT);
        scripted.await("settled");
    }
}
