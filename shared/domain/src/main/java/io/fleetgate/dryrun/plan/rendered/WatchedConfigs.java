package io.fleetgate.dryrun.plan.rendered;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.api.haptic.HapticKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.GroupKind;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Completeness;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.templates.config.TemplateConfig;
import io.fleetgate.templates.output.ConfigChecks;
import io.fleetgate.templates.output.PlainChecks;
import io.fleetgate.templates.preview.LiveCluster;
import io.fleetgate.templates.schema.PublishedApis;
import io.fleetgate.templates.scope.ConfigScope;
import io.fleetgate.templates.scope.ScopePolicy;
import io.fleetgate.templates.validation.ValidationEligibility;
import io.fleetgate.templates.watched.ResourceView;
import io.fleetgate.templates.watched.WatchedResources;
import io.fleetgate.templates.watched.watch.GroupVersionResource;
import io.fleetgate.templates.watched.watch.ResourceNames;
import io.fleetgate.templates.watched.watch.Watch;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A snapshot of the stored configs and the objects that they watch.
 *
 * @param completeness whether the configs are synced
 * @param configs the configs that take part in validation, each restricted to its scope
 * @param names the known resource names
 * @param apis the served kinds
 * @param cluster the cluster that configs apply to; empty when planning from files
 * @param proposed the watches of proposed configs whose objects have been read
 */
public record WatchedConfigs(
        Completeness completeness,
        List<TemplateConfig> configs,
        WatchedResources resources,
        ScopePolicy policy,
        ResourceNames names,
        PublishedApis apis,
        ConfigChecks checks,
        Optional<LiveCluster> cluster,
        List<Watch> proposed) {

    /** No configs and no watched objects. */
    public static final WatchedConfigs NONE = new WatchedConfigs(
            Completeness.COMPLETE,
            List.of(),
            WatchedResources.NONE,
            ScopePolicy.STRICTEST,
            ResourceNames.GUESSED,
            PublishedApis.NONE,
            new PlainChecks());

    public WatchedConfigs {
        configs = List.copyOf(configs);
        proposed = List.copyOf(proposed);
    }

    /** Without a cluster and without proposed configs. */
    public WatchedConfigs(
            Completeness completeness,
            List<TemplateConfig> configs,
            WatchedResources resources,
            ScopePolicy policy,
            ResourceNames names,
            PublishedApis apis,
            ConfigChecks checks) {
        this(completeness, configs, resources, policy, names, apis, checks, Optional.empty(), List.of());
    }

    /**
     * Adds the resources that the configs among these objects would watch, within each config's scope. Check first that
     * the caller may list them.
     */
    public WatchedConfigs proposing(List<FleetObject<?>> objects) {
        WatchedResources known = resources;
        List<Watch> watches = new ArrayList<>();
        for (FleetObject<?> object : objects) {
            if (object.kind().equals(HapticKinds.TEMPLATE_CONFIG)
                    && ValidationEligibility.of(
                                    ConfigChange.compile(object), ConfigScope.of(object.namespace(), policy))
                            instanceof ValidationEligibility.Eligible(TemplateConfig config, var _)) {
                known = checks.reader().read(known, config.key(), config.watches());
                watches.addAll(config.watches().entries());
            }
        }
        WatchedResources all = known;
        watches.removeIf(
                watch -> watch.selectsNothing() || !(all.of(watch).completeness() instanceof Completeness.Complete));
        return new WatchedConfigs(completeness, configs, all, policy, names, apis, checks, cluster, watches);
    }

    /** Adds the resource names and kinds that the objects and CRDs of a change set define. */
    public WatchedConfigs naming(Collection<ObjectNode> objects) {
        ResourceNames more = names.with(objects);
        return new WatchedConfigs(
                completeness, configs, resources, policy, more, apis.with(objects), checks, cluster, proposed);
    }

    /** Replaces the configs with a subset, and replaces or removes the live cluster. */
    public WatchedConfigs with(List<TemplateConfig> some, Optional<LiveCluster> live) {
        return new WatchedConfigs(completeness, some, resources, policy, names, apis, checks, live, proposed);
    }

    /** All watches of a resource by stored and proposed configs. */
    public Stream<Watch> watches(GroupVersionResource resource) {
        return Stream.concat(
                configs.stream().flatMap(config -> config.watches().of(resource).stream()),
                proposed.stream().filter(watch -> watch.resource().equals(resource)));
    }

    /**
     * Whether any config watches a resource.
     *
     * @throws UndecidableException if the configs are not synced
     */
    public boolean watch(GroupVersionResource resource) {
        if (!(completeness instanceof Completeness.Complete)) {
            throw UndecidableException.notKnown("HAProxyTemplateConfig", completeness);
        }
        return watches(resource).findAny().isPresent();
    }

    /** The stored object as one of the configs sees it; empty if none sees it or its watch is not synced. */
    public Optional<Seen> find(GroupVersionResource resource, ObjectKey key) {
        return watches(resource)
                .flatMap(watch -> stored(resources.of(watch), key).map(object -> new Seen(watch, object)).stream())
                .findFirst();
    }

    /** A stored object as a watch shows it. */
    public record Seen(Watch watch, ObjectNode object) {}

    /** The watched kinds that a name can refer to, resolved as {@code kubectl} does. */
    public Set<Kind<?>> kindsCalled(String text) {
        Set<Kind<?>> kinds = new LinkedHashSet<>();
        for (TemplateConfig config : configs) {
            for (Watch watch : config.watches().entries()) {
                Optional<GroupKind> kind = names.kindCalled(text, watch.resource());
                kind.ifPresent(
                        found -> kinds.add(Kind.unknown(found, watch.resource().version())));
            }
        }
        return kinds;
    }

    /** Finds an object in a store; also empty if the store is not synced. */
    static Optional<ObjectNode> stored(ResourceView store, ObjectKey key) {
        try {
            return store.find(key);
        } catch (UndecidableException e) {
            return Optional.empty();
        }
    }
}
