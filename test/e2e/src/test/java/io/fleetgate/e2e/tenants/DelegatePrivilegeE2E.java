package io.fleetgate.e2e.tenants;

import static io.fleetgate.e2e.tenants.TenantAdmissionE2E.assertDenied;
import static io.fleetgate.tenancy.boundary.BoundaryObject.CORE_ROLE;
import static io.fleetgate.tenancy.boundary.BoundaryObject.MARKER;
import static io.fleetgate.tenancy.boundary.BoundaryObject.READER_BINDING;
import static io.fleetgate.tenancy.boundary.BoundaryObject.READER_ROLE;
import static io.fleetgate.tenancy.boundary.BoundaryObject.WRITER_ROLE;
import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.e2e.process.Completed;
import io.fleetgate.operator.provisioning.Site;
import io.fleetgate.tenancy.boundary.BoundaryObject;
import io.fleetgate.tenancy.boundary.RoleRules;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a compromised provisioner can still do as its delegate, and who else may write the marker. */
@ExtendWith(TenantPlane.Extension.class)
class DelegatePrivilegeE2E {
    private static final String APPLY = "apply --server-side --force-conflicts --validate=false -f-";
    private static final String CORE = Site.binding("Role", CORE_ROLE.objectName(), Site.CONTROLLER);
    private static final String SECRETS = "{apiGroups: [''], resources: [secrets], ";

    private final TenantPlane plane;

    @AutoClose
    private final Site site;

    DelegatePrivilegeE2E(TenantPlane plane) {
        this.plane = plane;
        this.site = plane.site();
    }

    @ParameterizedTest
    @EnumSource(names = {"CORE_ROLE", "MARKER", "QUOTA", "LIMITS"})
    void objectsWithOtherNamesCannotBeCreated(BoundaryObject object) throws IOException, InterruptedException {
        String other =
                Site.document(object, Site.OURS, object == MARKER ? CORE : "").replace(object.objectName(), "other");

        assertDenied(
                plane.as(TenantPlane.DELEGATE, site, "create --validate=false -f-", other),
                "only objects with the expected names");
    }

    @Test
    void theCoreBindingIsAllowed() throws IOException, InterruptedException {
        assertThat(write(MARKER, CORE).output()).contains("serverside-applied");
    }

    @Test
    void theCoreBindingsSubjectCannotBeMovedToAnotherNamespace() throws IOException, InterruptedException {
        write(MARKER, CORE).output();

        assertDenied(write(MARKER, CORE.replace(Site.TRUSTED, "kube-system")), "its only subject");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                Site.CONTROLLER + ", {kind: User, name: mallory}",
                "{kind: User, name: openbao-operator-controller, namespace: fleetgate-system}",
                "{kind: Group, name: 'system:authenticated'}"
            })
    void noOtherSubjectIsBound(String subjects) throws IOException, InterruptedException {
        assertDenied(write(MARKER, CORE.replace(Site.CONTROLLER, subjects)), "its only subject");
    }

    @ParameterizedTest
    @CsvSource({"cluster-admin, not currently held", "system:basic-user, the Role that matches its name"})
    void noClusterRoleIsBound(String role, String message) throws IOException, InterruptedException {
        assertDenied(write(MARKER, Site.binding("ClusterRole", "'" + role + "'", Site.CONTROLLER)), message);
    }

    @Test
    void theCoreRoleGetsNoSecrets() throws IOException, InterruptedException {
        write(CORE_ROLE, "rules: " + RoleRules.CORE).output();

        assertDenied(
                write(CORE_ROLE, "rules: " + RoleRules.CORE.toString().replace("configmaps", "secrets")),
                "exactly the expected rules");
        assertDenied(
                write(
                        CORE_ROLE,
                        "rules: [" + SECRETS + "verbs: [get]}, "
                                + RoleRules.CORE.toString().substring(1)),
                "exactly the expected rules");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "verbs: [get]",
                "verbs: [get], resourceNames: []",
                "verbs: [get, list], resourceNames: [a]",
                "verbs: [get], resourceNames: [c-root-token]",
                "verbs: [get], resourceNames: [a]}, " + SECRETS + "verbs: [get]"
            })
    void theReaderOnlyGetsByName(String rule) throws IOException, InterruptedException {
        assertDenied(write(READER_ROLE, "rules: [" + SECRETS + rule + "}]"), "may only get Secrets by name");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "resourceNames: [database-password]"})
    void theWriterOnlyChangesSystemSecretsByName(String names) throws IOException, InterruptedException {
        assertDenied(
                write(
                        WRITER_ROLE,
                        "rules: [" + SECRETS + "verbs: [create]}, " + SECRETS + "verbs: [delete, get, patch, update], "
                                + names + "}]"),
                "the writer Role may only");
    }

    @ParameterizedTest
    @ValueSource(strings = {"escalate", "bind", "impersonate", "*"})
    void noRoleEscalates(String verb) throws IOException, InterruptedException {
        for (BoundaryObject role : List.of(CORE_ROLE, READER_ROLE, WRITER_ROLE)) {
            assertDenied(
                    write(role, "rules: [" + SECRETS + "verbs: ['" + verb + "'], resourceNames: [c-tls-ca]}]"),
                    "denied request: the ");
        }
    }

    @Test
    void theReadersBindingDoesNotBindTheWriter() throws IOException, InterruptedException {
        assertDenied(
                write(READER_BINDING, Site.binding("Role", WRITER_ROLE.objectName(), Site.CONTROLLER)),
                "the Role that matches its name");
    }

    @Test
    void otherUsersAreExemptFromThePolicyAndTheDelegateCannotChangeTheirObjects()
            throws IOException, InterruptedException {
        site.create(CORE_ROLE, "", "rules: [" + SECRETS + "verbs: [list]}]");

        assertDenied(write(CORE_ROLE, "rules: " + RoleRules.CORE), "that it does not manage");
        assertDenied(delete(CORE_ROLE), "that it does not manage");
    }

    @Test
    void nothingIsWrittenIntoAProtectedNamespace() throws IOException, InterruptedException {
        assertDenied(
                plane.as(
                        TenantPlane.DELEGATE,
                        site,
                        APPLY + " --namespace=kube-system",
                        Site.document(MARKER, Site.OURS, CORE)),
                "protected namespace");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theMarkerOfAnActiveTenantIsNotDeleted(boolean isTrusted) throws IOException, InterruptedException {
        (isTrusted ? site.trusted() : site.own()).provision("");

        assertDenied(delete(MARKER), "every tenant of the namespace is being deleted");
        assertDenied(delete(CORE_ROLE), "every tenant of the namespace is being deleted");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"labels\":null",
                "\"finalizers\":[\"a.test/b\"]",
                "\"ownerReferences\":[{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"name\":\"gone\",\"uid\":\"1\"}]"
            })
    void theMarkerCannotBeVoidedOrLeftToTheGarbageCollector(String metadata) throws IOException, InterruptedException {
        site.own().provision("");

        assertDenied(
                plane.as(
                        TenantPlane.DELEGATE,
                        site,
                        "patch rolebinding " + MARKER.objectName() + " --type=merge -p {\"metadata\":{" + metadata
                                + "}}",
                        ""),
                "may not change owner references or finalizers");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "create secret generic loot --namespace=kube-system",
                "get secret any",
                "create deployment miner --image=miner"
            })
    void theDelegateHasNoneOfThePermissionsThatItGrants(String command) throws IOException, InterruptedException {
        assertDenied(plane.as(TenantPlane.DELEGATE, site, command, ""), "forbidden", "cannot");
    }

    @Test
    void theAdministratorOfANamespaceCannotForgeItsMarker() throws IOException, InterruptedException {
        plane.grant("admin", site);
        plane.as("dana", site, APPLY, Site.document(CORE_ROLE, Site.OURS, "")).output();

        assertDenied(
                plane.as("dana", site, APPLY, Site.document(MARKER, Site.OURS, CORE)),
                "only the provisioner may create the handoff marker");
        plane.as("dana", site, APPLY, Site.document(MARKER, "", CORE)).output();
        assertDenied(
                plane.as("dana", site, APPLY, Site.document(MARKER, Site.OURS, CORE)),
                "only the provisioner may create the handoff marker");
    }

    private Completed write(BoundaryObject object, String fields) throws IOException, InterruptedException {
        return plane.as(TenantPlane.DELEGATE, site, APPLY, Site.document(object, Site.OURS, fields));
    }

    private Completed delete(BoundaryObject object) throws IOException, InterruptedException {
        return plane.as(TenantPlane.DELEGATE, site, "delete --wait=false " + object, "");
    }
}
