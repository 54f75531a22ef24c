package io.fleetgate.e2e.watched;

import static io.fleetgate.e2e.installation.FleetgateProcess.OPERATOR;
import static io.fleetgate.e2e.installation.FleetgateProcess.WEBHOOK;
import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.e2e.controlplane.AuditEntry;
import io.fleetgate.e2e.installation.FleetgateProcess;
import io.fleetgate.e2e.installation.Installation;
import io.fleetgate.e2e.installation.InstallationExtension;
import io.fleetgate.e2e.installation.TestNamespace;
import io.fleetgate.e2e.process.Poll;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The lifecycle of a config: the admission requests it causes, what it denies, and which process writes what. */
@ExtendWith(InstallationExtension.class)
class WatchedAdmissionE2E {
    private static final List<String> USERS =
            List.of(FleetgateProcess.userOf(WEBHOOK), FleetgateProcess.userOf(OPERATOR));

    private static final String ROLE = """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRole
            metadata: {name: e2e-ingresses, labels: {fleetgate.io/aggregate-to-watched: "true"}}
            rules: [{apiGroups: [networking.k8s.io], resources: [ingresses], verbs: [get, list, watch]}]
            """;
    private static final String MAY_APPLY = """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: Role
            metadata: {name: apply}
            rules:
              - {apiGroups: [""], resources: [configmaps], verbs: [get, list, watch, create, patch, delete]}
              - {apiGroups: [""], resources: [pods], verbs: [list, watch]}
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: {name: apply}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: apply}
            subjects: [{kind: ServiceAccount, name: fleetgate-operator, namespace: fleetgate-system}]
            """;

    private static final String CONFIG = """
            apiVersion: haproxy-haptic.org/v1alpha1
            kind: HAProxyTemplateConfig
            metadata: {name: edge}
            spec:
              credentialsSecretRef: {name: none}
              podSelector: {matchLabels: {app: haproxy}}
              haproxyConfig: {template: "global"}
              watchedResources:
                ingresses:
                  apiVersion: networking.k8s.io/v1
                  resources: ingresses
                  indexBy: [metadata.namespace, metadata.name]
                  enableValidationWebhook: true
              k8sResources:
                hosts:
                  template: |
                    {% for ingress in resources.ingresses.List() %}
                    {% if ingress.spec.rules[0].host == "taken.example" %}{{ fail("taken.example belongs to another team") }}{% endif %}
                    ---
                    apiVersion: v1
                    kind: ConfigMap
                    metadata:
                      namespace: {{ ingress.metadata.namespace }}
                      name: {{ ingress.metadata.name }}
                    {% endfor %}
            """;

    private final Installation installation;
    private FleetgateProcess operator;
    private TestNamespace namespace;
    private long position;

    WatchedAdmissionE2E(Installation installation) {
        this.installation = installation;
    }

    @BeforeEach
    void start() throws IOException, InterruptedException {
        installation.controlPlane().apply(ROLE);
        namespace = installation.newNamespace("validated");
        namespace.store(MAY_APPLY);
        for (String user : USERS) {
            installation.controlPlane().awaitAllowed(user, "watch", "ingresses", namespace.name());
        }
        installation
                .controlPlane()
                .awaitAllowed(FleetgateProcess.userOf(OPERATOR), "patch", "configmaps", namespace.name());
        position = installation.controlPlane().auditLog().length();
        operator = FleetgateProcess.start(installation.controlPlane(), OPERATOR, "operator-" + namespace.name());
    }

    @AfterEach
    void stop() throws IOException, InterruptedException {
        try (FleetgateProcess _ = operator) {
            namespace.kubectl("delete", "haproxytemplateconfig", "--all", "--ignore-not-found");
        } finally {
            installation
                    .controlPlane()
                    .kubectl("delete", "clusterrole", "e2e-ingresses")
                    .output();
            for (String user : USERS) {
                installation.controlPlane().awaitForbidden(user, "watch", "ingresses", "default");
            }
        }
    }

    @Test
    void aConfigValidatesItsObjectsUntilItIsDeletedAndOnlyStoredObjectsAreApplied() throws Exception {
        namespace.store(CONFIG);
        operator.await(() -> !registered().isEmpty());
        operator.await(() -> namespace
                .apply(ingress("taken.example"), "--dry-run=server")
                .stderr()
                .contains("belongs to another team"));

        var denied = namespace.apply(ingress("taken.example"));
        var allowed = namespace.apply(ingress("free.example"));
        namespace
                .apply(ingress("free.example").replace("shop", "only-admitted"), "--dry-run=server")
                .output();
        var elsewhere = installation.newNamespace("unwatched").apply(ingress("taken.example"));
        var updated = namespace.apply(ingress("taken.example"));

        assertThat(denied.stderr()).contains("denied the request: taken.example belongs to another team");
        assertThat(allowed.succeeded()).as(allowed.stderr()).isTrue();
        assertThat(elsewhere.succeeded()).as(elsewhere.stderr()).isTrue();
        assertThat(updated.stderr()).contains("taken.example belongs to another team");
        operator.await(() -> namespace.kubectl("get", "configmap", "shop").succeeded());
        assertThat(namespace.kubectl("delete", "ingress", "shop").succeeded()).isTrue();

        namespace.kubectl("delete", "haproxytemplateconfig", "edge").output();
        operator.await(() -> registered().isEmpty());
        operator.await(() ->
                namespace.apply(ingress("taken.example"), "--dry-run=server").succeeded());
        assertThat(namespace.apply(ingress("taken.example")).succeeded()).isTrue();

        var log = installation.controlPlane().auditLog();
        assertThat(log.writesOf(FleetgateProcess.userOf(WEBHOOK))).isEmpty();
        Poll.untilAsserted(() -> {
            assertThat(log.entriesFrom(position)
                            .filter(entry -> entry.user().equals(FleetgateProcess.userOf(OPERATOR)))
                            .filter(AuditEntry::isWrite)
                            .filter(entry -> !Set.of("leases", "events").contains(entry.resource()))
                            .map(AuditEntry::name)
                            .distinct())
                    .containsExactlyInAnyOrder("fleetgate-watched", "edge", "edge-inventory-0", "shop");
        });
        assertThat(log.entriesFrom(position).filter(entry -> entry.user().equals(FleetgateProcess.userOf(OPERATOR))))
                .noneMatch(AuditEntry::isForbidden);
    }

    @Test
    void aConfigThatDoesNotCompileIsNotStored() throws Exception {
        var denied = namespace.apply(CONFIG.replace("{% endfor %}", ""));

        assertThat(denied.stderr()).contains("spec.k8sResources.hosts.template: line ");
    }

    private String registered() throws IOException, InterruptedException {
        return namespace
                .kubectl(
                        "get",
                        "validatingwebhookconfiguration",
                        "fleetgate-watched",
                        "--ignore-not-found",
                        "-o",
                        "name")
                .output();
    }

    private static String ingress(String host) {
        return """
            apiVersion: networking.k8s.io/v1
            kind: Ingress
            metadata: {name: shop}
            spec:
              rules:
                - host: %s
                  http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: shop, port: {number: 80}}}}]}
            """.formatted(host);
    }
}
