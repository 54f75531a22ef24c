package io.fleetgate.templates.scope;

import io.fleetgate.api.catalog.FleetgateKinds;
import io.fleetgate.core.kinds.KindScope;
import io.fleetgate.core.kinds.KindScopes;
import io.fleetgate.core.object.FieldName;
import io.fleetgate.core.object.GroupKind;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.text.PrintableText;
import io.fleetgate.templates.watched.watch.GroupVersionResource;
import io.fleetgate.templates.watched.watch.Watch;
import io.fleetgate.templates.watched.watch.Watches;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the configs of one namespace may access. A config must not let its author read, validate or write other tenants'
 * objects. Outside the trusted namespaces, it is limited to its own and granted namespaces and has no access to Secrets
 * or RBAC objects.
 */
public final class ConfigScope {
    private static final String RBAC = "rbac.authorization.k8s.io";
    private static final String NO_NAMESPACE = "";

    private final String namespace;
    private final boolean isTrusted;
    private final Set<String> reached;
    private final boolean writesAnywhere;

    private ConfigScope(String namespace, boolean isTrusted, Set<String> reached, boolean writesAnywhere) {
        this.namespace = namespace;
        this.isTrusted = isTrusted;
        this.reached = reached;
        this.writesAnywhere = writesAnywhere;
    }

    /** The scope of all configs in a namespace. */
    public static ConfigScope of(String namespace, ScopePolicy policy) {
        Set<String> reached = new LinkedHashSet<>();
        reached.add(namespace);
        reached.addAll(policy.grants().getOrDefault(namespace, Set.of()));
        boolean isTrusted = policy.trusted().contains(namespace);
        return new ConfigScope(namespace, isTrusted, reached, isTrusted && !policy.restrictsToOwnNamespace());
    }

    /** Restricts watches to the namespaces in scope. */
    public Watches narrow(Watches watches) {
        return isTrusted ? watches : watches.within(reached);
    }

    /** The namespaces whose objects a config reads and validates, its own first. Empty means all. */
    public Optional<Set<String>> namespaces() {
        return isTrusted ? Optional.empty() : Optional.of(new LinkedHashSet<>(reached));
    }

    /** The config's own and granted namespaces. */
    public Set<String> reached() {
        return Collections.unmodifiableSet(reached);
    }

    /** Whether it may write to all namespaces and to cluster-scoped objects. */
    public boolean writesAnywhere() {
        return writesAnywhere;
    }

    /** Whether a config with these watches reads Secrets. Only trusted configs can. */
    public boolean readsSecrets(Watches watches) {
        return isTrusted && watches.entries().stream().map(Watch::resource).anyMatch(GroupVersionResource::isSecrets);
    }

    /** The forbidden watches, with their field paths. */
    public List<Problem> problems(Watches watches) {
        List<Problem> problems = new ArrayList<>();
        for (Watch watch : watches.entries()) {
            if (!isTrusted
                    && isProtected(watch.resource().group(), watch.resource().resource(), "secrets")) {
                problems.add(Problem.error(
                        FieldName.below("spec.watchedResources", watch.store()),
                        Reason.NOT_PERMITTED,
                        watch.resource() + " cannot be watched from namespace " + namespace,
                        "move the config to a trusted namespace, or watch a different resource"));
            }
        }
        return problems;
    }

    /**
     * Why a config may not write an object. Empty if it may.
     *
     * @param objectNamespace empty for a cluster-scoped object
     */
    public Optional<Problem> refusal(GroupKind groupKind, String objectNamespace) {
        // A rendered OpenBaoTenant, for example, would claim a namespace with the operator's permissions.
        if (!isTrusted
                && (isProtected(groupKind.group(), groupKind.kind(), "Secret")
                        || FleetgateKinds.hasGroup(groupKind.group()))) {
            return Optional.of(notPermitted(
                    "kind",
                    groupKind.kind() + " cannot be rendered from namespace " + namespace,
                    "move the config to a trusted namespace"));
        }
        if (writesAnywhere || reached.contains(objectNamespace)) {
            return Optional.empty();
        }
        String where = objectNamespace.equals(NO_NAMESPACE) ? "no namespace" : "namespace " + objectNamespace;
        return Optional.of(notPermitted(
                "metadata.namespace",
                "a config in namespace " + namespace + " cannot write into " + where,
                "use namespace " + namespace
                        + ", or ask the Fleetgate administrator for access to the other namespace"));
    }

    /**
     * Also checks the kind. A cluster-scoped kind stays cluster-scoped even if the object names a namespace, and a kind
     * that is not served is rejected.
     *
     * @param apiVersion the object's apiVersion
     */
    public Optional<Problem> refusal(String apiVersion, GroupKind groupKind, String objectNamespace, KindScopes kinds) {
        Optional<Problem> refusal = refusal(groupKind, objectNamespace);
        if (refusal.isPresent() && !objectNamespace.equals(NO_NAMESPACE)) {
            return refusal;
        }
        KindScope scope = kinds.of(apiVersion, groupKind.kind());
        if (refusal.isPresent() && scope != KindScope.CLUSTER) {
            return refusal;
        }
        return switch (scope) {
            case NAMESPACED, UNKNOWN -> Optional.empty();
            case CLUSTER -> writesAnywhere ? Optional.empty() : Optional.of(clusterScoped(groupKind));
            case NOT_SERVED ->
                Optional.of(Problem.error(
                        "kind",
                        Reason.UNKNOWN_KIND,
                        "the API server does not serve " + PrintableText.quoted(groupKind.kind()) + " in "
                                + PrintableText.quoted(apiVersion),
                        "correct apiVersion or kind, or install the CRD first"));
        };
    }

    private Problem clusterScoped(GroupKind groupKind) {
        return notPermitted(
                "metadata.namespace",
                groupKind.kind() + " is cluster-scoped, so a config in namespace " + namespace
                        + " cannot write it, even with metadata.namespace set",
                "render a namespaced kind, or move the config to a trusted namespace that may write anywhere");
    }

    /** Secrets and RBAC objects, which untrusted configs may neither read nor write. */
    private static boolean isProtected(String group, String name, String secret) {
        return group.equals(RBAC) || (group.isEmpty() && name.equals(secret));
    }

    private static Problem notPermitted(String path, String message, String fix) {
        return Problem.error(path, Reason.NOT_PERMITTED, message, fix);
    }
}
