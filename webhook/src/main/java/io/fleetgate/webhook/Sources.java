package io.fleetgate.webhook;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fleetgate.admission.Feature;
import io.fleetgate.api.catalog.FleetgateKinds;
import io.fleetgate.api.haptic.HapticKinds;
import io.fleetgate.api.openbao.OpenBaoKinds;
import io.fleetgate.cluster.ClusterClient;
import io.fleetgate.cluster.informer.FleetStore;
import io.fleetgate.cluster.informer.StoreChange;
import io.fleetgate.cluster.informer.StoreListener;
import io.fleetgate.cluster.informer.WatchOptions;
import io.fleetgate.cluster.live.PreviewedCluster;
import io.fleetgate.cluster.memory.Capacity;
import io.fleetgate.cluster.read.ApiServer;
import io.fleetgate.cluster.read.ConfigMapReader;
import io.fleetgate.cluster.resource.ResourceInformers;
import io.fleetgate.cluster.schema.RefreshedApis;
import io.fleetgate.cluster.tenancy.TenancyWatchOptions;
import io.fleetgate.cluster.watch.ReadTimeouts;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.object.LastApplied;
import io.fleetgate.core.store.Completeness;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.dryrun.plan.PlannedKinds;
import io.fleetgate.templates.scope.ScopePolicy;
import io.fleetgate.tenancy.Tenancy;
import io.fleetgate.tenancy.TenancyKinds;
import io.fleetgate.webhook.config.ApiListener;
import io.fleetgate.webhook.config.RulesLocation;
import io.fleetgate.webhook.config.StoreLocation;
import io.fleetgate.webhook.config.WebhookConfig;
import io.fleetgate.webhook.feed.ClusterFeed;
import io.fleetgate.webhook.feed.DirectoryFeed;
import io.fleetgate.webhook.feed.Feed;
import io.fleetgate.webhook.feed.FieldManagers;
import io.fleetgate.webhook.feed.LoadWarnings;
import io.fleetgate.webhook.rules.CurrentRules;
import io.fleetgate.webhook.rules.RulesConfigMap;
import io.fleetgate.webhook.rules.RulesFile;
import io.fleetgate.webhook.watched.ClusterWatchedFeed;
import io.fleetgate.webhook.watched.StaticWatchedFeed;
import io.fleetgate.webhook.watched.WatchedFeed;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The inputs of every decision: the fleet, the watched resources and the rule modes. */
record Sources(Feed feed, WatchedFeed watched, CurrentRules rules) implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Sources.class);
    private static final Duration FILE_CHECK = Duration.ofSeconds(1);
    private static final Duration CONFIG_MAP_CHECK = Duration.ofSeconds(2);

    /** Starts reading the configured sources. */
    static Sources of(WebhookConfig config) {
        CurrentRules rules = rules(config);
        return switch (config.store()) {
            case StoreLocation.Cluster() -> {
                ReadTimeouts reads = ReadTimeouts.within(config.staleAfter());
                KubernetesClient client = ClusterClient.create(config.kubeconfig());
                ClusterWatchedFeed watched = ClusterWatchedFeed.start(
                        ResourceInformers.start(client, reads, config.scope()),
                        RefreshedApis.start(ClusterClient.create(config.kubeconfig())),
                        new PreviewedCluster(
                                new ApiServer(client), reads, config.tenants().tenancy()),
                        config.scope());
                Feed feed = new ClusterFeed(store(config, reads, watched));
                if (config.disabled().contains(Feature.TEMPLATES)) {
                    // No informer reports that there are no configs.
                    watched.changed(new StoreChange.SyncState(
                            PlannedKinds.UNREAD, feed.snapshot(), HapticKinds.TEMPLATE_CONFIG));
                }
                yield new Sources(feed, watched, rules);
            }
            case StoreLocation.Directory(Path folder) -> {
                DirectoryFeed feed = DirectoryFeed.read(folder);
                StaticWatchedFeed watched = watched(feed, config.scope());
                LoadWarnings.of(feed, rules.current().with(config.tenants()), watched::isSeen)
                        .forEach(LOG::warn);
                yield new Sources(feed, watched, rules);
            }
        };
    }

    /** Blocks until every source has synced once. */
    void awaitRead() throws InterruptedException {
        feed.awaitComplete();
        rules.awaitLoaded();
        watched.awaitStarted();
    }

    Stream<String> missing() {
        return Stream.of(feed.missing(), rules.missing(), watched.missing()).flatMap(List::stream);
    }

    Stream<String> notices() {
        return Stream.of(feed.notices(), rules.notices(), watched.notices()).flatMap(List::stream);
    }

    @Override
    public void close() {
        feed.close();
        watched.close();
        rules.close();
    }

    /** Watches no kind of a disabled feature. Fleetgate ignores their objects, so decisions see none. */
    private static FleetStore store(WebhookConfig config, ReadTimeouts reads, StoreListener listener) {
        Snapshot empty = PlannedKinds.UNREAD;
        List<WatchOptions> watches = new ArrayList<>();
        for (Feature feature : List.of(Feature.ROLLOUTS, Feature.TEMPLATES)) {
            if (config.disabled().contains(feature)) {
                for (Kind<?> kind : feature.kinds()) {
                    empty = empty.with(kind, Completeness.COMPLETE);
                }
            } else {
                watches.addAll(WatchOptions.inAll(feature.kinds()));
            }
        }
        if (config.tenants().tenancy() instanceof Tenancy.Multi) {
            watches.addAll(TenancyWatchOptions.ofPreviews());
        } else {
            for (Kind<?> kind : TenancyKinds.ALL) {
                empty = empty.with(
                        kind, new Completeness.ReadFailed("the webhook reads tenants only with --tenancy=multi"));
            }
        }
        if (!(config.api() instanceof ApiListener.Off)) {
            FieldManagers managers = new FieldManagers();
            watches.replaceAll(watch ->
                    FleetgateKinds.WITHOUT_TENANTS.contains(watch.kind()) || OpenBaoKinds.ALL.contains(watch.kind())
                            ? new WatchOptions(
                                    watch.kind(),
                                    Set.of(),
                                    Optional.of(withLastApplied(
                                            watch.digest().map(managers::around).orElse(managers))))
                            : watch);
        }
        return FleetStore.start(
                ClusterClient.create(config.kubeconfig()),
                empty,
                watches,
                reads,
                listener,
                Optional.of(Capacity.of(config.admission().isEnabled() ? "webhook" : "dryRun")));
    }

    /** The digest drops the last-applied annotation, whose field names a dry-run needs. */
    private static UnaryOperator<ObjectNode> withLastApplied(UnaryOperator<ObjectNode> digest) {
        return object -> digest.apply(LastApplied.keepFieldNames(object));
    }

    /** Configs can watch every object in the directory. */
    private static StaticWatchedFeed watched(DirectoryFeed feed, ScopePolicy policy) {
        return StaticWatchedFeed.of(
                feed.snapshot().list(HapticKinds.TEMPLATE_CONFIG),
                feed.objects().stream()
                        .map(filed -> filed.object().document().deepCopy())
                        .toList(),
                policy);
    }

    private static CurrentRules rules(WebhookConfig config) {
        return switch (config.rules()) {
            case RulesLocation.Defaults() -> CurrentRules.defaults();
            case RulesLocation.File(Path file) -> RulesFile.open(file, FILE_CHECK);
            case RulesLocation.ConfigMap(String namespace, String name) ->
                RulesConfigMap.start(
                        new ConfigMapReader(ClusterClient.create(config.kubeconfig()), namespace, name),
                        CONFIG_MAP_CHECK,
                        config.staleAfter());
        };
    }
}
