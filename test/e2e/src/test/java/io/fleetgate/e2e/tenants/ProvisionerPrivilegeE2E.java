package io.fleetgate.e2e.tenants;

import static io.fleetgate.e2e.tenants.TenantAdmissionE2E.assertDenied;
import static io.fleetgate.tenancy.boundary.BoundaryObject.CORE_ROLE;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.Config;
import io.fleetgate.e2e.installation.FleetgateProcess;
import io.fleetgate.e2e.process.Poll;
import io.fleetgate.fixture.Golden;
import io.fleetgate.operator.applying.Person;
import io.fleetgate.operator.provisioning.Site;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a compromised provisioner can still do as itself, and the RBAC permissions of each tenancy identity. */
@ExtendWith(TenantPlane.Extension.class)
class ProvisionerPrivilegeE2E {
    private static final Pattern VERBS = Pattern.compile("\\[([a-z ]+)]$");

    private final TenantPlane plane;

    @AutoClose
    private final Site site;

    ProvisionerPrivilegeE2E(TenantPlane plane) {
        this.plane = plane;
        this.site = plane.site();
    }

    @Test
    void theProvisionerItselfMakesNoRole() throws IOException, InterruptedException {
        assertDenied(
                plane.as(
                        TenantPlane.PROVISIONER,
                        site,
                        "create --validate=false -f-",
                        Site.document(CORE_ROLE, Site.OURS, "")),
                "cannot create resource \"roles\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            $NS         | {metadata: {labels: {pod-security.kubernetes.io/enforce: privileged}}} | may not change labels
            $NS         | {metadata: {labels: {pod-security.kubernetes.io/enforce: null}}}       | may not change labels
            $NS         | {metadata: {labels: {other: restricted}}}                              | may not change labels
            $NS         | {metadata: {annotations: {a: b}}}                                      | may not change the spec
            $NS         | {metadata: {finalizers: [a.test/b]}}                                   | may not change the spec
            $NS         | {metadata: {ownerReferences: [{apiVersion: v1, kind: Node, name: gone, uid: u}]}} | cannot set an ownerRef
            kube-system | {metadata: {labels: {pod-security.kubernetes.io/enforce: restricted}}} | may not change a protected namespace
            own         | {spec: {quota: {}}}                                                    | may not change the spec
            own/status  | {status: {provisionedNamespace: bank}}                                 | only to the tenant's target namespace
            """)
    void theProvisionerPatchesNothingButItsLabelsAndItsFinalizer(String object, String patch, String message)
            throws IOException, InterruptedException {
        String tenant = site.own().provision("").path();

        try (Person provisioner = provisioner()) {
            assertThatThrownBy(() -> provisioner.patch(
                            object.startsWith("own") ? object.replace("own", tenant) : "api/v1/namespaces/" + object,
                            patch))
                    .hasMessageContaining(message);
        }
    }

    /** The group gets the request past OwnerReferencesPermissionEnforcement, which many clusters do not enable. */
    @Test
    void thePolicyAloneKeepsTheProvisionerFromSettingAnOwner() throws IOException, InterruptedException {
        String patch = """
                {"metadata":{"ownerReferences":[{"apiVersion":"v1","kind":"Node","name":"gone","uid":"u"}]}}""";

        assertDenied(
                plane.as(
                        TenantPlane.PROVISIONER,
                        site,
                        "patch namespace $NS --as-group=system:masters --type=merge -p " + patch,
                        ""),
                "may not change the spec, annotations, owner references");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-", ""})
    void theProvisionerCannotHideATenantWithoutARecordedNamespaceFromTheCleanupPolicy(String recorded)
            throws IOException, InterruptedException {
        site.own().smuggle("podSecurity: {mode: external}").await("SecurityViolation");
        String tenant = site.own().path();

        try (Person provisioner = provisioner()) {
            assertThatThrownBy(() -> provisioner.patch(
                            tenant + "/status", "{status: {provisionedNamespace: '" + recorded + "'}}"))
                    .hasMessageContaining("only to the tenant's target namespace");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "tenant, openbao-operator-controller, $NS",
        "provisioner, fleetgate-provisioner, fleetgate-system",
        "delegate, fleetgate-tenant-delegate, $NS"
    })
    void eachIdentityHasExactlyTheExpectedExtraPermissions(String file, String account, String namespace)
            throws IOException, InterruptedException {
        plane.createCluster(site, "upgrade: {tokenSecretRef: {name: upgrade-token}}");
        site.own().provision("");
        Set<String> defaults = permissions("default", namespace);

        Poll.untilAsserted(() -> {
            Set<String> permissions = permissions(account, namespace);
            permissions.removeAll(defaults);
            Golden.assertPrinted(
                    "can-i/" + file + ".txt", (String.join("\n", permissions) + "\n").getBytes(StandardCharsets.UTF_8));
        });
    }

    private Person provisioner() throws IOException, InterruptedException {
        Path kubeconfig = plane.controlPlane().serviceAccountKubeconfig(Site.TRUSTED, FleetgateProcess.PROVISIONER);
        return new Person(Config.fromKubeconfig(kubeconfig.toFile()), site.name());
    }

    private Set<String> permissions(String account, String namespace) throws IOException, InterruptedException {
        return plane.as(FleetgateProcess.userOf(account), site, "auth can-i --list --namespace=" + namespace, "")
                .output()
                .lines()
                .map(line -> line.replaceAll(" +", " "))
                .map(ProvisionerPrivilegeE2E::withSortedVerbs)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** kubectl joins the verbs of several roles in no particular order. */
    private static String withSortedVerbs(String line) {
        return VERBS.matcher(line)
                .replaceFirst(verbs ->
                        Stream.of(verbs.group(1).split(" ")).sorted().collect(Collectors.joining(" ", "[", "]")));
    }
}
