package io.fleetgate.e2e.access;

import static io.fleetgate.e2e.installation.FleetgateProcess.NAMESPACE;
import static io.fleetgate.e2e.installation.FleetgateProcess.OPERATOR;
import static io.fleetgate.e2e.installation.FleetgateProcess.WEBHOOK;
import static io.fleetgate.e2e.installation.FleetgateProcess.userOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.e2e.controlplane.AuditEntry;
import io.fleetgate.e2e.controlplane.AuditLog;
import io.fleetgate.e2e.installation.AuditRules;
import io.fleetgate.e2e.installation.DeletionOrder;
import io.fleetgate.e2e.installation.FleetgateProcess;
import io.fleetgate.e2e.installation.Installation;
import io.fleetgate.e2e.installation.InstallationExtension;
import io.fleetgate.e2e.installation.TestNamespace;
import io.fleetgate.e2e.process.Poll;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The API requests that the webhook and the operator make. The requests of all other tests must also keep the {@link AuditRules}. */
@ExtendWith(InstallationExtension.class)
class AuditLogE2E {
    private static final String RULES = "fleetgate-rules";

    private static final String MAY_WATCH = """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: Role
            metadata: {name: watch}
            rules: [{apiGroups: [networking.k8s.io], resources: [ingresses], verbs: [get, list, watch]}]
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: {name: watch}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: watch}
            subjects: [{kind: ServiceAccount, name: fleetgate-webhook, namespace: fleetgate-system}]
            """;

    private static final String CONFIG = """
            apiVersion: haproxy-haptic.org/v1alpha1
            kind: HAProxyTemplateConfig
            metadata: {name: edge}
            spec:
              watchedResources:
                ingresses: {apiVersion: networking.k8s.io/v1, resources: ingresses, indexBy: [metadata.name]}
            """;

    private static final String FLEET = """
            apiVersion: solar.opendefense.cloud/v1alpha1
            kind: Target
            metadata: {name: edge}
            spec: {renderRegistryRef: {name: charts}}
            ---
            apiVersion: solar.opendefense.cloud/v1alpha1
            kind: Release
            metadata: {name: web}
            spec: {componentVersionRef: {name: web}}
            ---
            apiVersion: solar.opendefense.cloud/v1alpha1
            kind: Profile
            metadata: {name: base}
            spec: {releaseRef: {name: web}, targetSelector: {}}
            """;

    private final Installation installation;
    private final AuditLog auditLog;
    private final long start;
    private final TestNamespace namespace;
    private final TestNamespace system;

    AuditLogE2E(Installation installation) throws IOException, InterruptedException {
        this.installation = installation;
        this.auditLog = installation.controlPlane().auditLog();
        this.start = auditLog.length();
        this.namespace = installation.newUnregisteredNamespace("audit");
        this.system = new TestNamespace(installation.controlPlane(), NAMESPACE);
    }

    @AfterEach
    void deleteRules() throws IOException, InterruptedException {
        system.kubectl("delete", "configmap", RULES, "--ignore-not-found").output();
    }

    @Test
    void webhookWatchesEveryKindReadsItsRulesAndNeverWrites() throws IOException, InterruptedException {
        system.kubectl("create", "configmap", RULES, "--from-literal=rules.yaml=rules: {}")
                .output();
        namespace.store(MAY_WATCH);
        installation.controlPlane().awaitAllowed(userOf(WEBHOOK), "watch", "ingresses", namespace.name());
        namespace.store(CONFIG);

        try (var webhook =
                installation.startWebhook("audit-webhook", "--rules-config-map=" + NAMESPACE + "/" + RULES)) {
            installation.register(namespace, webhook, "Fail");
            var denied = namespace.apply("""
                    apiVersion: solar.opendefense.cloud/v1alpha1
                    kind: RenderArtifact
                    metadata: {name: empty}
                    spec: {}
                    """);

            assertThat(denied.stderr()).contains("denied the request: spec.baseURL: must be set");
            Poll.untilAsserted(() -> {
                var requests = requestsOf(WEBHOOK);
                assertThat(requests).extracting(AuditEntry::verb).containsOnly("list", "watch", "get");
                assertThat(AuditRules.answered(requests, "list")).containsExactlyElementsOf(AuditRules.WATCHED);
                assertThat(AuditRules.answered(requests, "watch")).containsExactlyElementsOf(AuditRules.WATCHED);
                assertThat(AuditRules.answered(requests, "get")).containsExactly("configmaps");
            });
        }
    }

    @Test
    void noOperatorRequestIsForbidden() throws IOException, InterruptedException {
        bindAndDeleteARelease();

        assertThat(requestsOf(OPERATOR))
                .isNotEmpty()
                .noneMatch(AuditEntry::isForbidden)
                .noneMatch(entry -> entry.code() == 401);
    }

    @Test
    void operatorKeepsTheDeletionOrderAndUsesPreconditions() throws IOException, InterruptedException {
        bindAndDeleteARelease();

        assertThat(DeletionOrder.violations(auditLog.entriesFrom(start).toList(), userOf(OPERATOR)))
                .isEmpty();
    }

    /** Returns when the audit log shows that the operator has deleted the binding. */
    private void bindAndDeleteARelease() throws IOException, InterruptedException {
        try (var operator = FleetgateProcess.start(
                installation.controlPlane(),
                OPERATOR,
                "operator-" + namespace.name(),
                "--namespaces=" + namespace.name())) {
            namespace.store(FLEET);
            operator.await(
                    () -> !namespace.read("releasebindings").path("items").isEmpty());
            namespace.kubectl("delete", "release/web", "profile/base").output();
            Poll.untilAsserted(() -> assertThat(requestsOf(OPERATOR))
                    .anyMatch(entry ->
                            entry.verb().equals("delete") && entry.resource().equals("releasebindings")));
        }
    }

    private List<AuditEntry> requestsOf(String program) throws IOException {
        return auditLog.entriesFrom(start)
                .filter(entry -> entry.user().equals(userOf(program)))
                .toList();
    }
}
