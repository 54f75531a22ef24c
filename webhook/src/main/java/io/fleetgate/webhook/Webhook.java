package io.fleetgate.webhook;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fleetgate.api.haptic.HapticKinds;
import io.fleetgate.api.openbao.OpenBaoKinds;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.cluster.ClusterClient;
import io.fleetgate.cluster.informer.FleetStore;
import io.fleetgate.cluster.informer.Interest;
import io.fleetgate.cluster.informer.StoreListener;
import io.fleetgate.cluster.live.PreviewedCluster;
import io.fleetgate.cluster.read.ApiServer;
import io.fleetgate.cluster.read.ConfigMapReader;
import io.fleetgate.cluster.resource.ResourceInformers;
import io.fleetgate.cluster.schema.FollowedApis;
import io.fleetgate.cluster.tenancy.TenancyInterests;
import io.fleetgate.cluster.watch.ReadTimes;
import io.fleetgate.haproxy.ChildLimits;
import io.fleetgate.haproxy.HaproxyBinary;
import io.fleetgate.object.Kind;
import io.fleetgate.object.KindCatalog;
import io.fleetgate.plan.Planner;
import io.fleetgate.process.ListenAddress;
import io.fleetgate.scope.ScopePolicy;
import io.fleetgate.settlement.FleetIndexes;
import io.fleetgate.store.Completeness;
import io.fleetgate.store.Projection;
import io.fleetgate.store.Snapshot;
import io.fleetgate.tenancy.Tenancy;
import io.fleetgate.tenancy.TenancyKinds;
import io.fleetgate.tenancy.claim.Claims;
import io.fleetgate.webhook.config.HaproxyChoice;
import io.fleetgate.webhook.config.RulesLocation;
import io.fleetgate.webhook.config.StoreLocation;
import io.fleetgate.webhook.config.WebhookConfig;
import io.fleetgate.webhook.dryrun.DryRunRoutes;
import io.fleetgate.webhook.dryrun.PlanMemory;
import io.fleetgate.webhook.explain.ExplainRoutes;
import io.fleetgate.webhook.feed.ClusterFeed;
import io.fleetgate.webhook.feed.DirectoryFeed;
import io.fleetgate.webhook.feed.Feed;
import io.fleetgate.webhook.feed.LoadWarnings;
import io.fleetgate.webhook.health.HealthRoutes;
import io.fleetgate.webhook.http.BodyReader;
import io.fleetgate.webhook.http.Deadlines;
import io.fleetgate.webhook.http.WebServer;
import io.fleetgate.webhook.http.WithheldRoutes;
import io.fleetgate.webhook.http.WorkPool;
import io.fleetgate.webhook.metrics.AdmissionMetrics;
import io.fleetgate.webhook.metrics.CertificateMetrics;
import io.fleetgate.webhook.metrics.Metrics;
import io.fleetgate.webhook.metrics.PlanMetrics;
import io.fleetgate.webhook.metrics.StoreMetrics;
import io.fleetgate.webhook.rules.DefaultRules;
import io.fleetgate.webhook.rules.RuleSource;
import io.fleetgate.webhook.rules.RulesConfigMap;
import io.fleetgate.webhook.rules.RulesFile;
import io.fleetgate.webhook.tls.Reachability;
import io.fleetgate.webhook.tls.ServedCertificates;
import io.fleetgate.webhook.validate.FleetJudge;
import io.fleetgate.webhook.validate.Judge;
import io.fleetgate.webhook.validate.ValidateHandler;
import io.fleetgate.webhook.watched.ClusterWatchedFeed;
import io.fleetgate.webhook.watched.GivenWatchedFeed;
import io.fleetgate.webhook.watched.Haproxy;
import io.fleetgate.webhook.watched.WatchedFeed;
import io.fleetgate.webhook.watched.WatchedJudges;
import io.javalin.config.RoutesConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The parts of the process and how they hang together. */
final class Webhook implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Webhook.class);
    private static final List<Kind<?>> FLEET =
            Stream.concat(SolarKinds.ALL.stream(), HapticKinds.ALL.stream()).toList();
    private static final List<Kind<?>> KINDS =
            Stream.concat(FLEET.stream(), OpenBaoKinds.ALL.stream()).toList();
    private static final List<Projection<?>> INDEXES = Stream.<Projection<?>>concat(
                    FleetIndexes.ALL.stream(), Stream.of(Claims.BY_NAMESPACE))
            .toList();
    private static final int LARGEST_BODY = 8 * 1024 * 1024;
    private static final int LARGEST_BODIES_AT_ONCE = 2;
    private static final int PLANS_AT_ONCE = Math.max(2, Runtime.getRuntime().availableProcessors() / 2);
    private static final int PLANS_WAITING = 16;
    /** Two fifths of the heap; the rest is for the store, and for what is thrown away soon, which is more than is kept. */
    private static final long MEMORY_FOR_PLANS = Runtime.getRuntime().maxMemory() / 5 * 2;

    private static final Duration READY_CHECK = Duration.ofMillis(200);
    private static final Duration FILE_CHECK = Duration.ofSeconds(1);
    private static final Duration CONFIG_MAP_CHECK = Duration.ofSeconds(2);

    private final Deadlines deadlines = new Deadlines();
    private final WorkPool planThreads = new WorkPool("plan-", PLANS_AT_ONCE, PLANS_WAITING);
    private final ServedCertificates tls;
    private final Optional<Reachability> reachability;
    private final Feed feed;
    private final RuleSource rules;
    private final WatchedFeed watched;
    private final WatchedJudges judges;
    private final WebServer https;
    private final Optional<WebServer> management;

    /** The webhook over a feed and a source of rules, which it closes in the end; nothing listens yet. */
    Webhook(
            WebhookConfig config,
            ServedCertificates tls,
            Feed feed,
            WatchedFeed watched,
            RuleSource rules,
            Judge judge) {
        this.tls = tls;
        this.reachability = config.registration()
                .map(name -> new Reachability(
                        ClusterClient.create(config.kubeconfig()), ReadTimes.within(config.staleAfter()), name, tls));
        this.feed = feed;
        this.watched = watched;
        this.judges = new WatchedJudges(watched, config.scope(), haproxy(config.haproxy()));
        this.rules = rules;
        KindCatalog kinds = new KindCatalog(KINDS);
        HealthRoutes health = new HealthRoutes(this::missing, this::notices);
        Metrics metrics = new Metrics();
        StoreMetrics.addTo(metrics, feed, config.tenants().tenancy() instanceof Tenancy.Multi ? KINDS : FLEET);
        CertificateMetrics.addTo(metrics, tls);
        ValidateHandler validate = new ValidateHandler(
                kinds,
                feed::snapshot,
                judge,
                judges::now,
                bodies(),
                deadlines,
                config.decisionTimeout(),
                config.consequenceTimeout(),
                new AdmissionMetrics(metrics, KINDS));
        Consumer<RoutesConfig> routes = config.servesUnknownCallers()
                ? health.andThen(dryRun(config, kinds, new PlanMetrics(metrics)))
                        .andThen(new ExplainRoutes(
                                feed::snapshot, config.rollout(), planThreads, config.dryRunTimeout()))
                : health.andThen(new WithheldRoutes());

        this.https =
                WebServer.https(config.listen(), tls.listener(), validate, routes, deadlines, config.dryRunTimeout());
        this.management =
                config.managementListen().map(address -> WebServer.plain(address, health.andThen(metrics), deadlines));
    }

    /** The webhook with the published rules, over the store that the configuration names. */
    static Webhook of(WebhookConfig config) {
        ServedCertificates tls = new ServedCertificates(config.certificates());
        RuleSource rules = rules(config);
        Judge judge = new FleetJudge(() -> rules.current().with(config.tenants()), config.rollout());
        return switch (config.store()) {
            case StoreLocation.Cluster() -> {
                ReadTimes reads = ReadTimes.within(config.staleAfter());
                KubernetesClient client = ClusterClient.create(config.kubeconfig());
                ClusterWatchedFeed watched = ClusterWatchedFeed.start(
                        ResourceInformers.start(client, reads, config.scope()),
                        FollowedApis.start(ClusterClient.create(config.kubeconfig())),
                        new PreviewedCluster(
                                new ApiServer(client), reads, config.tenants().tenancy()),
                        config.scope());
                Feed feed = new ClusterFeed(store(config, reads, watched));
                yield new Webhook(config, tls, feed, watched, rules, judge);
            }
            case StoreLocation.Directory(Path folder) -> {
                DirectoryFeed feed = DirectoryFeed.read(folder, KINDS, INDEXES);
                GivenWatchedFeed watched = watched(feed, config.scope());
                LoadWarnings.of(feed, rules.current().with(config.tenants()), watched::isSeen)
                        .forEach(LOG::warn);
                yield new Webhook(config, tls, feed, watched, rules, judge);
            }
        };
    }

    /** An installation without tenants needs neither their CRDs nor the right to read Roles. */
    private static FleetStore store(WebhookConfig config, ReadTimes reads, StoreListener listener) {
        Snapshot empty = Snapshot.empty(KINDS, INDEXES);
        List<Interest> interests = new ArrayList<>(Interest.inAll(FLEET));
        if (config.tenants().tenancy() instanceof Tenancy.Multi) {
            interests.addAll(TenancyInterests.ofPreviews());
        } else {
            for (Kind<?> kind : TenancyKinds.ALL) {
                empty = empty.with(
                        kind, new Completeness.ReadFailed("the webhook reads tenants only with --tenancy=multi"));
            }
        }
        return FleetStore.start(ClusterClient.create(config.kubeconfig()), empty, interests, reads, listener);
    }

    /** What configs see of a folder: everything that is in it. */
    private static GivenWatchedFeed watched(DirectoryFeed feed, ScopePolicy policy) {
        return GivenWatchedFeed.of(
                feed.snapshot().list(HapticKinds.TEMPLATE_CONFIG),
                feed.objects().stream()
                        .map(filed -> filed.object().document().deepCopy())
                        .toList(),
                policy);
    }

    /** Listens; returns the address of the HTTPS server with its real port. */
    ListenAddress start() {
        management
                .map(WebServer::start)
                .ifPresent(address ->
                        LOG.atInfo().addKeyValue("address", address).log("listening for health and metrics"));
        ListenAddress address = https.start();
        tls.follow();
        reachability.ifPresent(each -> each.listensOn(address));
        return address;
    }

    /** Waits until every kind and the rules have been read once; before that, answers are "could not decide". */
    void awaitReady() throws InterruptedException {
        tls.awaitFirst();
        feed.awaitComplete();
        rules.awaitKnown();
        watched.awaitStarted();
        while (reachability.flatMap(Reachability::missing).isPresent()) {
            Thread.sleep(READY_CHECK);
        }
    }

    /** Answers what is in flight, then ends. */
    @Override
    public void close() {
        tls.close();
        https.stop();
        management.ifPresent(WebServer::stop);
        reachability.ifPresent(Reachability::close);
        feed.close();
        watched.close();
        judges.close();
        rules.close();
        planThreads.close();
        deadlines.close();
    }

    /** Each endpoint has memory of its own for large bodies, so that neither can take the other's. */
    private static BodyReader bodies() {
        return new BodyReader(LARGEST_BODY, LARGEST_BODIES_AT_ONCE);
    }

    private DryRunRoutes dryRun(WebhookConfig config, KindCatalog kinds, PlanMetrics metrics) {
        Supplier<Planner> planner = () -> new Planner(rules.current().with(config.tenants()), config.rollout());
        return new DryRunRoutes(
                feed::snapshot,
                judges::configs,
                kinds,
                planner,
                bodies(),
                deadlines,
                planThreads,
                new PlanMemory(MEMORY_FOR_PLANS),
                config.dryRunTimeout(),
                metrics);
    }

    private List<String> notices() {
        return Stream.of(tls.notices(), feed.notices(), rules.notices(), watched.notices())
                .flatMap(List::stream)
                .toList();
    }

    private List<String> missing() {
        List<String> parts = Stream.of(tls.missing(), feed.missing(), rules.missing(), watched.missing())
                .flatMap(List::stream)
                .toList();
        return parts.isEmpty()
                ? reachability.flatMap(Reachability::missing).stream().toList()
                : parts;
    }

    private static Haproxy haproxy(HaproxyChoice choice) {
        return new Haproxy(
                choice.binary()
                        .map(binary -> new HaproxyBinary(
                                binary,
                                Path.of(System.getProperty("java.io.tmpdir")),
                                ChildLimits.DEFAULT,
                                Runtime.getRuntime().availableProcessors())),
                choice.isRequired());
    }

    private static RuleSource rules(WebhookConfig config) {
        return switch (config.rules()) {
            case RulesLocation.Defaults() -> new DefaultRules();
            case RulesLocation.File(Path file) -> RulesFile.open(file, FILE_CHECK);
            case RulesLocation.ConfigMap(String namespace, String name) ->
                RulesConfigMap.follow(
                        new ConfigMapReader(ClusterClient.create(config.kubeconfig()), namespace, name),
                        CONFIG_MAP_CHECK,
                        config.staleAfter());
        };
    }
}
