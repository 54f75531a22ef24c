package io.fleetgate.templates.webhookconfig;

import io.fleetgate.api.haptic.HAProxyTemplateConfigSpec;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.templates.scope.FairOrder;
import io.fleetgate.templates.validation.ValidationEligibility;
import io.fleetgate.templates.watched.watch.GroupVersionResource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Selects the resources that the webhook is called for: watches with {@code enableValidationWebhook: true}, limited to
 * their config's scope and to the size limits. Trusted configs come first, and no namespace can starve another.
 */
public final class WatchedWebhookConfig {
    /** Maximum number of validated resources per untrusted namespace. */
    static final int MAX_RESOURCES = 32;

    private final Terms terms;
    private final WebhookConfigLimits limits;
    private final Map<String, Set<GroupVersionResource>> ofNamespace = new HashMap<>();
    private final List<OmittedEntry> omissions = new ArrayList<>();

    /**
     * The installation's inputs.
     *
     * @param validated the cache of validating watches
     * @param callBytes see {@link WebhookConfigDocument#callBytes}
     */
    public record Terms(ValidatingConfigs validated, int callBytes, ServedResources served) {}

    private WatchedWebhookConfig(Terms terms) {
        this.terms = terms;
        this.limits = new WebhookConfigLimits(terms.callBytes());
    }

    /**
     * Computes the webhook configuration for all configs.
     *
     * @param configs the stored configs in any order; those that are not {@linkplain ValidationEligibility eligible}
     *     add nothing
     */
    public static WatchedWebhookConfig of(Collection<FleetObject<HAProxyTemplateConfigSpec>> configs, Terms terms) {
        Collection<ValidatedEntries> validated = terms.validated().of(configs);
        WatchedWebhookConfig result = new WatchedWebhookConfig(terms);
        validated.forEach(each -> result.omissions.addAll(each.omissions()));
        result.addAll(
                validated.stream().flatMap(each -> each.entries().stream()).toList());
        return result;
    }

    /** The watches that enable validation but were left out. */
    public List<OmittedEntry> omissions() {
        return List.copyOf(omissions);
    }

    /** The resources, sorted by name. */
    List<ValidatedResource> resources() {
        List<ValidatedResource> resources = new ArrayList<>();
        limits.coverageByResource()
                .forEach((resource, coverage) -> resources.add(new ValidatedResource(resource, coverage)));
        return resources;
    }

    /** The namespaces that are exempt from validation, sorted. */
    List<String> exemptNamespaces() {
        Set<String> namespaces = new TreeSet<>(ExemptResources.namespaces());
        namespaces.add(terms.validated().ownNamespace());
        return List.copyOf(namespaces);
    }

    private void addAll(List<ValidatedEntry> entries) {
        Set<GroupVersionResource> wanted = new LinkedHashSet<>();
        entries.forEach(entry -> wanted.add(entry.resource()));
        Set<GroupVersionResource> missing =
                wanted.isEmpty() ? Set.of() : terms.served().missing(wanted);
        List<ValidatedEntry> served = new ArrayList<>();
        for (ValidatedEntry entry : entries) {
            if (missing.contains(entry.resource())) {
                omissions.add(entry.without("the API server does not serve " + entry.resource()));
            } else {
                served.add(entry);
            }
        }
        FairOrder.of(served, ValidatedEntry::namespace, terms.validated().policy())
                .forEach(this::add);
    }

    private void add(ValidatedEntry entry) {
        Set<GroupVersionResource> resources = ofNamespace.computeIfAbsent(entry.namespace(), _ -> new HashSet<>());
        if (entry.coverage() instanceof ValidatedNamespaces.Within
                && !resources.contains(entry.resource())
                && resources.size() == MAX_RESOURCES) {
            omissions.add(entry.without("the configs in namespace " + entry.namespace()
                    + " already validate the maximum of " + MAX_RESOURCES + " resources"));
        } else if (limits.tryAdd(entry.resource(), entry.coverage())) {
            resources.add(entry.resource());
        } else {
            omissions.add(entry.without("the webhook configuration has reached its size limit"));
        }
    }
}
