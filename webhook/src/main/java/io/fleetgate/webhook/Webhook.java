package io.fleetgate.webhook;

import io.fleetgate.admission.Feature;
import io.fleetgate.api.catalog.FleetgateKinds;
import io.fleetgate.cluster.ClusterClient;
import io.fleetgate.cluster.memory.Capacity;
import io.fleetgate.cluster.watch.ReadTimeouts;
import io.fleetgate.core.object.KindCatalog;
import io.fleetgate.haproxy.ChildLimits;
import io.fleetgate.haproxy.HaproxyBinary;
import io.fleetgate.process.ListenAddress;
import io.fleetgate.tenancy.Tenancy;
import io.fleetgate.webhook.config.ApiListener;
import io.fleetgate.webhook.config.HaproxyChoice;
import io.fleetgate.webhook.config.WebhookConfig;
import io.fleetgate.webhook.dryrun.Uploads;
import io.fleetgate.webhook.feed.Feed;
import io.fleetgate.webhook.health.HealthRoutes;
import io.fleetgate.webhook.health.StatusRoute;
import io.fleetgate.webhook.http.BodyReader;
import io.fleetgate.webhook.http.Deadlines;
import io.fleetgate.webhook.http.DisabledRoutes;
import io.fleetgate.webhook.http.WebServer;
import io.fleetgate.webhook.metrics.Metrics;
import io.fleetgate.webhook.metrics.StoreMetrics;
import io.fleetgate.webhook.tls.Canary;
import io.fleetgate.webhook.tls.Reachability;
import io.fleetgate.webhook.tls.ServedCertificates;
import io.fleetgate.webhook.validate.Admission;
import io.fleetgate.webhook.validate.AdmissionMetrics;
import io.fleetgate.webhook.validate.CallerAuthentication;
import io.fleetgate.webhook.validate.ChangeValidator;
import io.fleetgate.webhook.validate.SecretPaths;
import io.fleetgate.webhook.validate.ValidateRoutes;
import io.fleetgate.webhook.watched.Haproxy;
import io.fleetgate.webhook.watched.WatchedValidators;
import io.javalin.config.RoutesConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Wires the components of the process and manages their lifecycle. */
final class Webhook implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Webhook.class);
    private static final int MAX_BODY_BYTES = 8 * 1024 * 1024;
    private static final int MAX_CONCURRENT_LARGE_BODIES = 2;

    private final Deadlines deadlines = new Deadlines();
    private final DryRunService dryRun;
    private final ServedCertificates tls;
    private final Optional<Reachability> reachability;
    private final Sources sources;
    private final WatchedValidators validators;
    private final WebServer https;
    private final Optional<WebServer> api;
    private final Optional<WebServer> management;

    /** Takes ownership of the sources. Nothing listens until {@link #start}. */
    Webhook(WebhookConfig config, ServedCertificates tls, Sources sources, ChangeValidator validator) {
        this.tls = tls;
        SecretPaths paths = new SecretPaths(System::nanoTime);
        this.reachability = config.registration()
                .map(name -> new Reachability(
                        ClusterClient.create(config.kubeconfig()),
                        ReadTimeouts.within(config.staleAfter()),
                        name,
                        tls,
                        paths,
                        config.disabled().contains(Feature.ROLLOUTS) ? Canary.LEASE : Canary.RELEASE));
        this.sources = sources;
        this.validators = new WatchedValidators(sources.watched(), config.scope(), haproxy(config.haproxy()));
        Feed feed = sources.feed();

        Consumer<RoutesConfig> health = new HealthRoutes(this::missing, this::notices)
                .andThen(new StatusRoute(
                        this::missing, tls::current, this::memoryUsage, validators.skipped()::isRecent));
        Metrics metrics = new Metrics();
        StoreMetrics.addTo(
                metrics,
                feed,
                Feature.kindsWithout(config.disabled()).stream()
                        .filter(kind -> config.tenants().tenancy() instanceof Tenancy.Multi
                                || !Feature.TENANTS.has(kind.groupKind()))
                        .toList());
        metrics.addCertificates(tls);
        if (config.admission().isEnabled()) {
            metrics.addReadiness(() -> missing().isEmpty());
        }
        metrics.addSkippedReviews(validators.skipped());
        metrics.addMemoryUsage(this::memoryUsage);
        this.dryRun = new DryRunService(
                config,
                sources,
                validators,
                new Uploads(bodies(), deadlines, config.dryRunTimeout()),
                metrics.dryRunObserver());
        boolean isAlone = config.api() instanceof ApiListener.Alone;
        Consumer<RoutesConfig> routes = isAlone
                ? dryRun
                : validate(config, validator, paths, metrics)
                        .andThen(config.api() instanceof ApiListener.Shared ? dryRun : new DisabledRoutes());

        this.https = WebServer.https(
                config.listen(), tls.listener(), routes.andThen(health), deadlines, config.dryRunTimeout());
        this.api = config.api() instanceof ApiListener.Own(ListenAddress address)
                ? Optional.of(WebServer.https(address, tls.listener(), dryRun, deadlines, config.dryRunTimeout()))
                : Optional.empty();
        this.management = config.managementListen()
                .map(address ->
                        WebServer.plain(address, health.andThen(metrics).andThen(dryRun.description()), deadlines));
    }

    /** Creates a webhook with the standard admission rules and the configured store. */
    static Webhook of(WebhookConfig config) {
        ServedCertificates tls =
                new ServedCertificates(config.certificates(), config.admission().clientCa());
        Sources sources = Sources.of(config);
        return new Webhook(
                config,
                tls,
                sources,
                (stored, change, deadline) -> sources.rules()
                        .current()
                        .with(config.tenants())
                        .admit(stored, change, config.rollout(), deadline));
    }

    /** Starts the servers and returns the HTTPS address with the bound port. */
    ListenAddress start() {
        management
                .map(WebServer::start)
                .ifPresent(address ->
                        LOG.atInfo().addKeyValue("address", address).log("listening for health and metrics"));
        ListenAddress address = https.start();
        api.map(WebServer::start)
                .ifPresent(own -> LOG.atInfo().addKeyValue("address", own).log("listening for dry-runs"));
        tls.startReloading();
        reachability.ifPresent(each -> each.listensOn(address));
        return address;
    }

    /** Blocks until every kind and the rules have synced. Until then, requests get "could not decide". */
    void awaitReady() throws InterruptedException {
        tls.awaitFirst();
        sources.awaitRead();
        if (reachability.isPresent()) {
            reachability.get().await();
        }
    }

    /** Drains in-flight requests, then shuts down. */
    @Override
    public void close() {
        tls.close();
        api.ifPresent(WebServer::stop);
        https.stop();
        management.ifPresent(WebServer::stop);
        reachability.ifPresent(Reachability::close);
        sources.close();
        validators.close();
        dryRun.close();
        deadlines.close();
    }

    private ValidateRoutes validate(
            WebhookConfig config, ChangeValidator validator, SecretPaths paths, Metrics metrics) {
        return new ValidateRoutes(
                new Admission(
                        new KindCatalog(Feature.kindsWithout(config.disabled())),
                        sources.feed()::snapshot,
                        validator,
                        validators::now,
                        config.decisionTimeout(),
                        config.impactTimeout()),
                new CallerAuthentication(config.admission(), paths, tls.clients()),
                bodies(),
                deadlines,
                () -> sources.missing().findAny().isEmpty(),
                new AdmissionMetrics(metrics.registry(), FleetgateKinds.ALL));
    }

    /** Each endpoint has its own budget for large bodies, so that neither can starve the other. */
    private static BodyReader bodies() {
        return new BodyReader(MAX_BODY_BYTES, MAX_CONCURRENT_LARGE_BODIES);
    }

    /** Zero for a directory store, which cannot grow. */
    private double memoryUsage() {
        return sources.feed().capacity().map(Capacity::usage).orElse(0.0);
    }

    private List<String> notices() {
        return Stream.concat(tls.notices().stream(), sources.notices()).toList();
    }

    private List<String> missing() {
        List<String> parts =
                Stream.concat(tls.missing().stream(), sources.missing()).toList();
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
}
