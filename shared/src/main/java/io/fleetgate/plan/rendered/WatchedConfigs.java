package io.fleetgate.plan.rendered;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.object.GroupKind;
import io.fleetgate.object.Kind;
import io.fleetgate.object.ObjectKey;
import io.fleetgate.plan.applied.LiveCluster;
import io.fleetgate.resource.ResourceView;
import io.fleetgate.resource.WatchedResources;
import io.fleetgate.resource.watch.GroupVersionResource;
import io.fleetgate.resource.watch.ResourceNames;
import io.fleetgate.resource.watch.Watch;
import io.fleetgate.scope.ScopePolicy;
import io.fleetgate.store.Completeness;
import io.fleetgate.store.UndecidableException;
import io.fleetgate.templating.TemplateConfig;
import io.fleetgate.templating.schema.PublishedApis;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The stored configs and what they watch, at one moment.
 *
 * @param completeness whether every config is there
 * @param configs those that judge, narrowed to what they may see
 * @param names of the resources, as far as they are known
 * @param apis the kinds that there are
 */
public record WatchedConfigs(
        Completeness completeness,
        List<TemplateConfig> configs,
        WatchedResources resources,
        ScopePolicy policy,
        ResourceNames names,
        PublishedApis apis,
        ConfigChecks checks) {

    /** Where there are no configs, and nothing is known of what others would watch. */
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
    }

    /** The same with what objects and definitions in a change set say of resources. */
    public WatchedConfigs naming(Collection<ObjectNode> objects) {
        ResourceNames more = names.with(objects);
        return new WatchedConfigs(completeness, configs, resources, policy, more, apis.with(objects), checks);
    }

    /** The same with fewer configs, which apply to another cluster or to none. */
    public WatchedConfigs with(List<TemplateConfig> some, Optional<LiveCluster> cluster) {
        return new WatchedConfigs(completeness, some, resources, policy, names, apis, new ChecksOver(checks, cluster));
    }

    /** Everything that is watched as the resource, by whichever config. */
    public Stream<Watch> watches(GroupVersionResource resource) {
        return configs.stream().flatMap(config -> config.watches().of(resource).stream());
    }

    /**
     * Whether somebody watches a resource.
     *
     * @throws UndecidableException where there may be configs that are not known
     */
    public boolean watch(GroupVersionResource resource) {
        if (!(completeness instanceof Completeness.Complete)) {
            throw UndecidableException.notKnown("HAProxyTemplateConfig", completeness);
        }
        return watches(resource).findAny().isPresent();
    }

    /** The stored object as one of the configs sees it; empty where none does, or where that is not known. */
    public Optional<Seen> find(GroupVersionResource resource, ObjectKey key) {
        for (TemplateConfig config : configs) {
            for (Watch watch : config.watches().of(resource)) {
                Optional<ObjectNode> stored = stored(config, watch, key);
                if (stored.isPresent()) {
                    return Optional.of(new Seen(watch, stored.get()));
                }
            }
        }
        return Optional.empty();
    }

    /** A stored object as a watch shows it. */
    public record Seen(Watch watch, ObjectNode object) {}

    /** The kinds of watched resources that somebody may mean by a word, as for {@code kubectl}. */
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

    private Optional<ObjectNode> stored(TemplateConfig config, Watch watch, ObjectKey key) {
        return Optional.ofNullable(resources.of(config.watches()).views().get(watch.store()))
                .flatMap(store -> stored(store, key));
    }

    /** An object of a store; empty also where the store is not known. */
    static Optional<ObjectNode> stored(ResourceView store, ObjectKey key) {
        try {
            return store.find(key);
        } catch (UndecidableException e) {
            return Optional.empty();
        }
    }
}
