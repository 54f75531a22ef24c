package io.fleetgate.operator.access;

import io.fleetgate.tenancy.TenantPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The operator's part of the shipped manifests, as text. */
final class AccessFile {
    static final String COMMAND = "make access";

    /** The name of the ServiceAccount and its roles and, unless it is told another, of the Lease. */
    private static final String NAME = "fleetgate-operator";

    private static final String NAMESPACE = "fleetgate-system";

    private static final String AT_HOME = "  namespace: " + NAMESPACE + "\n";

    private static final String FOR_CONFIGS = """
            ---
            # What configs watch and apply: an administrator allows it, resource by resource, with ClusterRoles that have one of
            # the labels below (docs/applier.md). Its rules are filled in by the cluster.
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRole
            metadata:
              name: fleetgate-operator-configs
            aggregationRule:
              clusterRoleSelectors:
                - matchLabels:
                    fleetgate.io/aggregate-to-watched: "true"
                - matchLabels:
                    fleetgate.io/aggregate-to-applied: "true"
            """;

    private AccessFile() {}

    /**
     * Replaces what is kept by what the code says.
     *
     * @param arguments the file, and that of the role that is optional
     */
    public static void main(String[] arguments) throws IOException {
        Files.writeString(Path.of(arguments[0]), generate());
        Files.writeString(Path.of(arguments[1]), generateOptional());
        Files.writeString(Path.of(arguments[2]), generateForTenants());
        Files.writeString(Path.of(arguments[3]), generateForCertificates());
    }

    /** What the code says of keeping the webhook's certificates. */
    static String generateForCertificates() {
        return """
                # What the operator needs besides with --webhook-certs=self.
                # Generated from io.fleetgate.operator.access, not edited by hand. After a change there:
                #   %s
                """.formatted(COMMAND)
                + boundRole("Role", NAME + "-certificates", AT_HOME, OperatorAccess.toCertificates(), NAME)
                + boundRole(
                        "ClusterRole",
                        NAME + "-certificates",
                        "",
                        Stream.concat(
                                        OperatorAccess.toRegistrations().stream(),
                                        Stream.of(OperatorAccess.toOwnerOfCertificates()))
                                .toList(),
                        NAME);
    }

    /** What the code says of the provisioner, its delegate, and what else tenants take. */
    static String generateForTenants() {
        String provisioner = "fleetgate-provisioner";
        String delegate = TenantPolicy.DEFAULT.delegate().name();
        String reader = "fleetgate-tenant-reader";
        List<AccessRule> atHome = Stream.concat(
                        OperatorAccess.besideTheLease(provisioner).stream(),
                        Stream.of(TenantAccess.toImpersonate(delegate)))
                .toList();
        String aggregated = """
                  labels:
                    rbac.authorization.k8s.io/aggregate-to-admin: "true"
                    rbac.authorization.k8s.io/aggregate-to-edit: "true"
                """;
        return """
                # Who provisions tenants, and with which rights. Never without policies.yaml, which says what the delegate may grant.
                # Generated from io.fleetgate.operator.access, not edited by hand. After a change there:
                #   %s
                """.formatted(COMMAND)
                + account(provisioner)
                + account(delegate) + "automountServiceAccountToken: false\n"
                + boundRole("ClusterRole", reader, "", TenantAccess.toRead(), provisioner, "fleetgate-webhook")
                + boundRole("ClusterRole", provisioner, "", TenantAccess.ofProvisioner(), provisioner)
                + boundRole("Role", provisioner, AT_HOME, atHome, provisioner)
                + boundRole("ClusterRole", delegate, "", TenantAccess.ofDelegate(), delegate)
                + role("ClusterRole", "openbaotenant-editor-role", aggregated, TenantAccess.ofEditors());
    }

    /** What the code says of what it can do without. */
    static String generateOptional() {
        return """
                # What the operator needs besides to delete tags in registries that want credentials; it is bound to nobody yet.
                # In the namespace of each such Registry:
                #   kubectl create rolebinding %s --namespace NAMESPACE \\
                #     --clusterrole=%s --serviceaccount=%s:%s
                # Generated from io.fleetgate.operator.access, not edited by hand. After a change there:
                #   %s
                """.formatted(OperatorAccess.CREDENTIALS_ROLE, OperatorAccess.CREDENTIALS_ROLE, NAMESPACE, NAME, COMMAND)
                + role("ClusterRole", OperatorAccess.CREDENTIALS_ROLE, "", OperatorAccess.toCredentials())
                        .substring("---\n".length());
    }

    /** What the code says. */
    static String generate() {
        return """
                # What the operator may do in a cluster: what it ever asks for, and nothing else. Apply access.yaml first.
                # Generated from io.fleetgate.operator.access, not edited by hand. After a change there:
                #   %s
                apiVersion: v1
                kind: ServiceAccount
                metadata:
                  name: %s
                  namespace: %s
                """.formatted(COMMAND, NAME, NAMESPACE)
                + boundRole("ClusterRole", NAME, "", OperatorAccess.everywhere(), NAME)
                + boundRole("Role", NAME + "-lease", AT_HOME, OperatorAccess.besideTheLease(NAME), NAME)
                + FOR_CONFIGS
                + binding("ClusterRole", NAME + "-configs", "", NAME);
    }

    private static String account(String name) {
        return "---\napiVersion: v1\nkind: ServiceAccount\nmetadata:\n  name: " + name + "\n" + AT_HOME;
    }

    private static String boundRole(
            String kind, String name, String namespace, List<AccessRule> rules, String... accounts) {
        return role(kind, name, namespace, rules) + binding(kind, name, namespace, accounts);
    }

    private static String binding(String kind, String name, String namespace, String... accounts) {
        return """
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: %sBinding
                metadata:
                  name: %s
                %sroleRef:
                  apiGroup: rbac.authorization.k8s.io
                  kind: %s
                  name: %s
                """.formatted(kind, name, namespace, kind, name)
                + Stream.of(accounts)
                        .map(account -> "  - kind: ServiceAccount\n    name: " + account + "\n  " + AT_HOME)
                        .collect(Collectors.joining("", "subjects:\n", ""));
    }

    private static String role(String kind, String name, String namespace, List<AccessRule> rules) {
        String role = """
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: %s
                metadata:
                  name: %s
                %srules:
                """.formatted(kind, name, namespace);
        return role + rules.stream().map(AccessFile::rule).collect(Collectors.joining());
    }

    private static String rule(AccessRule rule) {
        return "  # " + rule.purpose() + "\n  - apiGroups: [" + (rule.group().isEmpty() ? "\"\"" : rule.group())
                + "]\n    resources:\n"
                + rule.resources().stream().map("      - %s\n"::formatted).collect(Collectors.joining())
                + (rule.names().isEmpty() ? "" : "    resourceNames: " + rule.names() + "\n")
                + "    verbs: " + rule.verbs() + "\n";
    }
}
