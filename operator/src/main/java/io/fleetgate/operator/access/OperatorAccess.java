package io.fleetgate.operator.access;

import io.fleetgate.admission.Feature;
import io.fleetgate.api.haptic.HapticKinds;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.write.StepType;
import io.fleetgate.operator.config.CertificateSettings;
import io.fleetgate.operator.runtime.gateway.Permission;
import io.fleetgate.rollout.reconcile.WritableKinds;
import io.fleetgate.templates.webhookconfig.WebhookConfigDocument;
import io.fleetgate.tenancy.Tenancy;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The RBAC rules of the operator's roles. */
public final class OperatorAccess {
    /** The name of the role with {@link #toCredentials}. */
    public static final String CREDENTIALS_ROLE = "fleetgate-operator-registry-credentials";

    private static final AccessRule READING = new AccessRule(
            "Watch the fleet in all namespaces.",
            SolarKinds.GROUP,
            SolarKinds.ALL.stream().map(Kind::plural).toList(),
            List.of(),
            List.of("list", "watch"));

    private static final AccessRule EVENTS =
            new AccessRule("Record Events.", "events.k8s.io", List.of("events"), List.of(), List.of("create"));

    private static final List<AccessRule> WRITING = Arrays.stream(StepType.values())
            .filter(type -> !WritableKinds.of(type).isEmpty())
            .map(OperatorAccess::writing)
            .distinct() // owner references and finalizers are patched under the same rule
            .toList();

    /** Required by the admission plugin OwnerReferencesPermissionEnforcement, which OpenShift enables. */
    private static final AccessRule OWNING = new AccessRule(
            "Set blockOwnerDeletion on the ReleaseBindings that a Profile owns.",
            SolarKinds.GROUP,
            List.of(SolarKinds.PROFILE.plural() + "/finalizers"),
            List.of(),
            List.of("update"));

    private static final List<AccessRule> REGISTERING = List.of(
            new AccessRule(
                    "Watch HAProxyTemplateConfigs.",
                    HapticKinds.GROUP,
                    List.of(HapticKinds.TEMPLATE_CONFIG.plural()),
                    List.of(),
                    List.of("list", "watch")),
            registering(
                    "Copy the client settings of the installed webhook configuration.",
                    WebhookConfigDocument.INSTALLED,
                    "get"),
            registering(
                    "Manage the webhook configuration for watched resources.",
                    WebhookConfigDocument.NAME,
                    "get",
                    "create",
                    "patch",
                    "delete"));

    private static final List<AccessRule> APPLYING = List.of(
            ofConfigs("Keep a finalizer on a config until its objects are pruned.", "", "patch"),
            ofConfigs("Write the status of configs.", "/status", "patch"),
            ofConfigs("Set blockOwnerDeletion on the objects that a config owns.", "/finalizers", "update"));

    private static final List<AccessRule> NAMESPACES = List.of(
            new AccessRule(
                    "Check whether a namespace is terminating.", "", List.of("namespaces"), List.of(), List.of("get")),
            new AccessRule(
                    "Check whether a tenant's namespace was handed over before writing to it.",
                    "rbac.authorization.k8s.io",
                    List.of("rolebindings"),
                    List.of(Tenancy.Multi.MARKER),
                    List.of("get", "list", "watch")));
    /** Also permits the canary request of an installation without rollouts. */
    private static final AccessRule CREATING_LEASE = new AccessRule(
            "Create the leader election Lease.",
            "coordination.k8s.io",
            List.of("leases"),
            List.of(),
            List.of("create"));

    private static final Set<Permission> WRITES = Stream.of(
                    WRITING, List.of(EVENTS, CREATING_LEASE), REGISTERING, APPLYING, TenantAccess.ofProvisioner())
            .flatMap(List::stream)
            .flatMap(AccessRule::permissions)
            .collect(Collectors.toUnmodifiableSet());

    private OperatorAccess() {}

    /** The cluster-wide rules. */
    public static List<AccessRule> everywhere() {
        return Stream.of(
                        neededBy(List.of(READING), Feature.ROLLOUTS),
                        neededBy(WRITING, Feature.ROLLOUTS),
                        neededBy(List.of(OWNING), Feature.ROLLOUTS),
                        neededBy(List.of(EVENTS), Feature.ROLLOUTS, Feature.TEMPLATES),
                        neededBy(REGISTERING, Feature.TEMPLATES),
                        neededBy(APPLYING, Feature.TEMPLATES),
                        neededBy(NAMESPACES, Feature.ROLLOUTS, Feature.TEMPLATES))
                .flatMap(List::stream)
                .toList();
    }

    /** The rules in the namespace of the Lease. RBAC cannot restrict {@code create} to a name. */
    public static List<AccessRule> inLeaseNamespace(String name) {
        return List.of(
                CREATING_LEASE,
                new AccessRule(
                        "Acquire and renew that Lease.",
                        CREATING_LEASE.group(),
                        CREATING_LEASE.resources(),
                        List.of(name),
                        List.of("get", "update")));
    }

    /** Bound only in the namespaces of Registries, because it permits reading every Secret there. */
    public static List<AccessRule> toCredentials() {
        return List.of(new AccessRule(
                        "Read the credentials in a Registry's spec.solarSecretRef to push charts and delete tags.",
                        "",
                        List.of("secrets"),
                        List.of(),
                        List.of("get"))
                .neededBy(Feature.ROLLOUTS));
    }

    /** The rules in the operator's namespace, if it manages the webhook's certificates. */
    public static List<AccessRule> toCertificates() {
        return List.of(
                new AccessRule(
                        "Store the CA and the serving certificate. Setting the owner of an existing Secret requires delete.",
                        "",
                        List.of("secrets"),
                        List.of(CertificateSettings.SECRET),
                        List.of("get", "create", "patch", "delete")),
                new AccessRule(
                        "Find the replicas that must serve a new certificate before the old CA is removed.",
                        "discovery.k8s.io",
                        List.of("endpointslices"),
                        List.of(),
                        List.of("list")));
    }

    /** The cluster-wide rule, if the operator manages the webhook's certificates. */
    public static AccessRule toOwnerOfCertificates() {
        return new AccessRule(
                "Make this role the owner of the Secret so that both are deleted together.",
                "rbac.authorization.k8s.io",
                List.of("clusterroles"),
                List.of(CertificateSettings.OWNER),
                List.of("get"));
    }

    /**
     * The cluster-wide rules, if the operator manages the caBundle or failurePolicy of the installed webhook
     * configurations.
     */
    public static List<AccessRule> toRegistrations() {
        String group = WebhookConfigDocument.KIND.groupKind().group();
        List<String> registrations = List.of(WebhookConfigDocument.KIND.plural());
        return List.of(
                new AccessRule(
                        "Detect changes to caBundle and failurePolicy.",
                        group,
                        registrations,
                        List.of(),
                        List.of("list", "watch")),
                new AccessRule(
                        "Write caBundle and failurePolicy.",
                        group,
                        registrations,
                        CertificateSettings.REGISTRATIONS,
                        List.of("patch")));
    }

    /** Whether any step needs the permission. Events are created by steps too. */
    public static boolean isDeclaredWrite(Permission permission) {
        return WRITES.contains(permission);
    }

    private static List<AccessRule> neededBy(List<AccessRule> rules, Feature... features) {
        return rules.stream().map(rule -> rule.neededBy(features)).toList();
    }

    private static AccessRule writing(StepType type) {
        return switch (type) {
            case CREATE -> writing(type, "Create generated objects.", "", "create");
            case SET_FINALIZERS, SET_OWNERS ->
                writing(StepType.SET_FINALIZERS, "Set finalizers and owner references.", "", "patch");
            case SET_STATUS -> writing(type, "Write the status of fleet objects.", "/status", "patch");
            case SET_SPEC -> writing(type, "Update generated objects.", "", "patch");
            case APPLY -> throw new IllegalArgumentException("no fleet kind is written by an apply step");
            case DELETE -> writing(type, "Delete generated objects that are no longer needed.", "", "delete");
        };
    }

    private static AccessRule ofConfigs(String purpose, String subresource, String verb) {
        return new AccessRule(
                purpose,
                HapticKinds.GROUP,
                List.of(HapticKinds.TEMPLATE_CONFIG.plural() + subresource),
                List.of(),
                List.of(verb));
    }

    private static AccessRule registering(String purpose, String name, String... verbs) {
        return new AccessRule(
                purpose,
                WebhookConfigDocument.KIND.groupKind().group(),
                List.of(WebhookConfigDocument.KIND.plural()),
                List.of(name),
                List.of(verbs));
    }

    private static AccessRule writing(StepType type, String purpose, String subresource, String verb) {
        return new AccessRule(
                purpose,
                SolarKinds.GROUP,
                WritableKinds.of(type).stream()
                        .map(kind -> kind.plural() + subresource)
                        .toList(),
                List.of(),
                List.of(verb));
    }
}
