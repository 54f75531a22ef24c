package io.fleetgate.operator.templates.coordinator;

import io.fleetgate.api.haptic.HAProxyTemplateConfigSpec;
import io.fleetgate.api.haptic.HapticKinds;
import io.fleetgate.cluster.resource.ConfigWatches;
import io.fleetgate.cluster.resource.ResourceInformers;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.operator.config.ControllerName;
import io.fleetgate.templates.apply.MissingPermission;
import io.fleetgate.templates.config.LastRenderings;
import io.fleetgate.templates.validation.ValidationEligibility;
import io.fleetgate.templates.watched.ResourceStores;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the configs that this process applies and the caches of their watched resources. Each revision is compiled
 * once.
 */
final class ConfigWatcher {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigWatcher.class);

    private final Coordinator.Settings settings;
    private final ResourceInformers informers;
    private final LastRenderings<Renderings, Renderings.Rendered> last =
            new LastRenderings<>(Runtime.getRuntime().maxMemory() / 6);
    private volatile Map<ObjectKey, Tracked> tracked = Map.of();
    private Map<ObjectKey, ResourceStores> seen = Map.of();
    private List<ConfigWatches> watches = List.of();

    /** The last seen state of a config. */
    private record Tracked(Intent intent, List<String> finalizers, Renderings renderings) {}

    ConfigWatcher(Coordinator.Settings settings, ResourceInformers informers) {
        this.settings = settings;
        this.informers = informers;
    }

    /** Empty until this version of the config has been seen. Thread-safe. */
    Optional<Renderings> renderings(FleetObject<?> config) {
        return Optional.ofNullable(tracked.get(config.key()))
                .filter(known -> known.intent().equals(Intent.of(config)))
                .map(Tracked::renderings);
    }

    /** The permissions that the operator lacks for a config's watches. */
    List<MissingPermission> missingPermissions(Renderings renderings) {
        return informers.missingPermissions(renderings.watches());
    }

    /** A snapshot of a config's watched resources. Thread-safe. */
    ResourceStores stores(Renderings renderings) {
        return informers.current().of(renderings.watches());
    }

    /**
     * Updates the watches from a snapshot. Returns the configs that were added, removed or changed, or whose watched
     * resources changed. Not thread-safe.
     *
     * @throws UndecidableException if the config cache is not synced
     */
    Set<ObjectKey> update(Snapshot configs) {
        Map<ObjectKey, Tracked> before = tracked;
        Map<ObjectKey, Tracked> now = new TreeMap<>();
        configs.readable()
                .list(HapticKinds.TEMPLATE_CONFIG)
                .forEach(config -> add(now, config, () -> eligibility(config)));
        configs.unreadable(HapticKinds.TEMPLATE_CONFIG)
                .values()
                .forEach(
                        config -> add(now, config.asRead(), () -> unfit("the config cannot be read: " + config.why())));
        watch(now.entrySet().stream()
                .map(each -> new ConfigWatches(
                        each.getKey(), each.getValue().renderings().watches()))
                .toList());
        tracked = now;
        Set<ObjectKey> changed = withChangedStores(now);
        Stream.concat(before.keySet().stream(), now.keySet().stream())
                .filter(key -> !Objects.equals(before.get(key), now.get(key)))
                .forEach(changed::add);
        return changed;
    }

    private void add(Map<ObjectKey, Tracked> all, FleetObject<?> config, Supplier<ValidationEligibility> eligibility) {
        if (settings.scope().contains(ControllerName.HAPROXYTEMPLATECONFIG, config.namespace())) {
            Intent intent = Intent.of(config);
            Renderings renderings = Optional.ofNullable(tracked.get(config.key()))
                    .filter(known -> known.intent().uid().equals(intent.uid())
                            && known.intent().revision().equals(intent.revision()))
                    .map(Tracked::renderings)
                    .orElseGet(() -> new Renderings(eligibility.get(), last));
            all.put(config.key(), new Tracked(intent, config.metadata().finalizers(), renderings));
        }
    }

    private void watch(List<ConfigWatches> wanted) {
        if (!wanted.equals(watches)) {
            watches = wanted;
            informers.follow(wanted);
        }
    }

    private Set<ObjectKey> withChangedStores(Map<ObjectKey, Tracked> configs) {
        Map<ObjectKey, ResourceStores> now = new HashMap<>();
        Set<ObjectKey> changed = new TreeSet<>();
        configs.forEach((key, config) -> {
            ResourceStores stores = stores(config.renderings());
            now.put(key, stores);
            if (!stores.isSameAs(seen.getOrDefault(key, stores))) {
                changed.add(key);
            }
        });
        seen = now;
        return changed;
    }

    /** A bug that one config triggers must not block the others. */
    private ValidationEligibility eligibility(FleetObject<HAProxyTemplateConfigSpec> config) {
        try {
            return ValidationEligibility.of(config, settings.policy());
        } catch (RuntimeException | StackOverflowError bug) {
            LOG.atError()
                    .addKeyValue("config", config.key())
                    .setCause(bug)
                    .log("a config cannot be compiled because of a bug");
            return unfit("the config cannot be compiled because of a bug; see the operator's log");
        }
    }

    private static ValidationEligibility unfit(String why) {
        return new ValidationEligibility.Ineligible(List.of(Problem.invalid("", why, "")));
    }
}
