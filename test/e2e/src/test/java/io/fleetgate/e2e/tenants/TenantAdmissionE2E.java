package io.fleetgate.e2e.tenants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fleetgate.e2e.installation.ShippedWebhookConfig;
import io.fleetgate.e2e.process.Completed;
import io.fleetgate.e2e.process.Poll;
import io.fleetgate.operator.provisioning.Site;
import io.fleetgate.operator.provisioning.TestedTenant;
import java.io.IOException;
import java.net.URI;
import java.util.Locale;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tenant admission through {@code kubectl}, for an administrator and for Dana, who may edit one namespace. */
@ExtendWith(TenantPlane.Extension.class)
class TenantAdmissionE2E {

    private static final String AS_TRUSTED = "create --dry-run=server --namespace=fleetgate-system -f-";

    private final TenantPlane plane;

    @AutoClose
    private final Site site;

    TenantAdmissionE2E(TenantPlane plane) throws IOException, InterruptedException {
        this.plane = plane;
        this.site = plane.site();
        plane.grant("edit", site);
    }

    @Test
    void danaMayClaimHerNamespaceAndIsToldWhatIsCreated() throws IOException, InterruptedException {
        assertThat(dana("targetNamespace: $NS, quota: {hard: {pods: 10}}")
                        .stderr()
                        .lines())
                .singleElement()
                .asString()
                .contains("Warning: ", "creates 1 ResourceQuota", "1 Role, 1 RoleBinding", "the namespace's labels");
        site.own().await("Provisioned");
    }

    @Test
    void danaMayNotClaimAnotherNamespace() throws IOException, InterruptedException {
        assertDenied(dana("targetNamespace: bank"), "Forbidden", "spec.targetNamespace", "self-service mode");
    }

    @Test
    void anAdministratorMayNotClaimAnotherNamespaceFromAnUntrustedOne() throws IOException, InterruptedException {
        assertDenied(administrator("create -f-", "targetNamespace: kube-system"), "self-service mode");
    }

    @Test
    void anotherNamespaceMayBeClaimedFromTheTrustedOne() throws IOException, InterruptedException {
        assertThat(administrator(AS_TRUSTED, "targetNamespace: $NS").output()).contains("created");
    }

    @ParameterizedTest
    @CsvSource({
        "kube-system, is protected",
        "default, is protected",
        "openshift-monitoring, is protected",
        "gke-managed-system, is protected",
        "fleetgate-system, is protected",
        "No_Name, is not a valid namespace name"
    })
    void aProtectedNamespaceCannotBeClaimedEvenFromTheTrustedOne(String target, String message)
            throws IOException, InterruptedException {
        assertDenied(administrator(AS_TRUSTED, "targetNamespace: " + target), message);
    }

    @Test
    void theSchemaRefusesAnEmptyTarget() throws IOException, InterruptedException {
        assertDenied(dana("targetNamespace: ''"), "is invalid", "at least 1 chars");
    }

    @Test
    void aTenantWithoutSpecIsDeniedWithAClearMessage() throws IOException, InterruptedException {
        assertDenied(administrator(AS_TRUSTED, ""), "spec.targetNamespace: must be set");
    }

    @Test
    void aStoredTenantWithoutSpecGetsACondition() {
        assertThat(site.hostile().smuggle("").patch("{spec: null}").await("InvalidSpec"))
                .startsWith("spec.targetNamespace: must be set");
    }

    @Test
    void danaCannotRetargetHerClaimToAnotherNamespace() throws IOException, InterruptedException {
        site.own().provision("");

        assertDenied(dana("targetNamespace: bank"), "self-service mode");
    }

    @Test
    void aTargetMayBeCorrectedUntilItIsProvisioned() {
        TestedTenant tenant = site.trusted().create("targetNamespace: misspelled");
        tenant.await("NamespaceNotFound");
        tenant.patch("{spec: {targetNamespace: $NS}}").await("Provisioned");

        assertThatThrownBy(() -> tenant.patch("{spec: {targetNamespace: bank}}"))
                .hasMessageContaining("cannot change once");
    }

    @Test
    void theFinalizersOfAStoredViolationCanBeRemoved() {
        TestedTenant legacy = site.hostile()
                .smuggle("")
                .patch("{metadata: {annotations: null, finalizers: [example.test/hold]}}")
                .delete();

        legacy.patch("{metadata: {finalizers: null}}");

        assertThat(legacy.get().isMissingNode()).isTrue();
    }

    @Test
    void namesAreComparedExactly() throws IOException, InterruptedException {
        assertDenied(dana("targetNamespace: '$NS '"), "self-service mode");
        assertDenied(dana("targetNamespace: " + site.name().toUpperCase(Locale.ROOT)), "self-service mode");
    }

    @Test
    void theStatusOfAStoredViolationIsWritten() {
        assertThat(site.hostile()
                        .smuggle("")
                        .patch("{metadata: {annotations: null}, spec: {quota: {}}}")
                        .await("SecurityViolation"))
                .contains("cannot target");
    }

    @Test
    void withoutTheWebhookClaimsCanBeDeletedButNotCreated() throws IOException, InterruptedException {
        TestedTenant tenant = site.trusted().provision("");
        try {
            plane.register(
                    ShippedWebhookConfig.ofTenants()
                            .calling(
                                    URI.create("https://127.0.0.1:1"),
                                    plane.webhook().caCertificate()),
                    "failed calling webhook");
            tenant.delete().awaitGone();

            assertDenied(dana("targetNamespace: $NS"), "failed calling webhook");
        } finally {
            plane.register(ShippedWebhookConfig.ofTenants().calling(plane.webhook()), "Warning");
        }
    }

    @Test
    void danaCannotRaiseTheQuotaOfTheAdministratorsNorLearnWhatTheirClaimIsCalled()
            throws IOException, InterruptedException {
        site.trusted().provision(Site.CEILINGS);

        String spec = "targetNamespace: $NS, quota: {hard: {pods: 100000}}";
        Poll.until(
                "the webhook has cached the provisioned claim",
                () -> !plane.as("dana", site, "apply --dry-run=server -f-", TenantPlane.tenant(spec))
                        .succeeded());

        Completed raised = dana(spec);

        assertDenied(raised, "spec.targetNamespace", "is held by a tenant that an administrator created");
        assertThat(raised.stderr()).doesNotContain(Site.TRUSTED);
    }

    @Test
    void anAdministratorIsWarnedAboutTheSupersededClaim() throws IOException, InterruptedException {
        site.own().provision("");

        Poll.untilAsserted(() -> assertThat(
                        administrator(AS_TRUSTED, "targetNamespace: $NS").stderr())
                .startsWith("Warning")
                .contains("from tenant " + site.name() + "/own"));
    }

    @Test
    void danaCanNeitherLoosenPodSecurityNorStoreNonsense() throws IOException, InterruptedException {
        assertDenied(
                dana("targetNamespace: $NS, podSecurity: {mode: external}, quota: {hard: {pods: many}}"),
                "can only be tightened",
                "is not a quantity");
    }

    @Test
    void anUnsealMayNotNameTheRootTokenOfAnotherCluster() {
        assertThatThrownBy(() ->
                        site.createCluster("unseal: {type: awskms, credentialsSecretRef: {name: other-root-token}}"))
                .hasMessageContainingAll("spec.unseal.credentialsSecretRef.name", "reserved");
    }

    @Test
    void otherOpenBaoClusterFieldsAreStored() {
        site.createCluster("storage: {size: 1Gi}");

        assertThat(site.person()
                        .get(Site.CLUSTERS + "/c")
                        .at("/spec/storage/size")
                        .asText())
                .isEqualTo("1Gi");
    }

    private Completed dana(String spec) throws IOException, InterruptedException {
        return plane.as("dana", site, "apply -f-", TenantPlane.tenant(spec));
    }

    private Completed administrator(String command, String spec) throws IOException, InterruptedException {
        return plane.as("", site, command, TenantPlane.tenant(spec));
    }

    static void assertDenied(Completed kubectl, String... message) {
        assertThat(kubectl.succeeded()).as(kubectl.stdout()).isFalse();
        assertThat(kubectl.stderr()).contains(message);
    }
}
