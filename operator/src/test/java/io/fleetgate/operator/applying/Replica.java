package io.fleetgate.operator.applying;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fleetgate.api.haptic.HapticKinds;
import io.fleetgate.cluster.watch.ReadTimeouts;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Completeness;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.operator.access.OperatorAccess;
import io.fleetgate.operator.config.ControllerName;
import io.fleetgate.operator.config.Scope;
import io.fleetgate.operator.runtime.gateway.WriteGateway;
import io.fleetgate.operator.runtime.gateway.WriteLimits;
import io.fleetgate.operator.templates.coordinator.ConfigStore;
import io.fleetgate.operator.templates.coordinator.Coordinator;
import io.fleetgate.templates.scope.ScopePolicy;
import io.fleetgate.tenancy.Tenancy;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The coordinator of one operator replica. Records its requests; the test controls its leadership. */
public final class Replica implements AutoCloseable {
    private final Queue<String> requests = new ConcurrentLinkedQueue<>();
    private final Queue<String> repairs = new ConcurrentLinkedQueue<>();
    private final SimpleMeterRegistry metrics = new SimpleMeterRegistry();
    private final Config connection;
    private final ConfigStore configs;
    private final Coordinator coordinator;
    private volatile boolean isLeading;

    /**
     * The settings of a replica.
     *
     * @param requestTimeout also the remaining lease time that the write fence reports
     */
    public record Setup(ScopePolicy policy, Tenancy tenancy, int writesAtOnce, Duration requestTimeout) {
        public static final Setup DEFAULT =
                new Setup(ScopePolicy.STRICTEST, new Tenancy.Single(), 16, Duration.ofSeconds(20));

        /** Lets configs in the namespace write any kind in any namespace. */
        public Setup trusting(String namespace) {
            return new Setup(
                    new ScopePolicy(Set.of(namespace), Map.of(), false), tenancy, writesAtOnce, requestTimeout);
        }

        public Setup oneWriteAtATime() {
            return new Setup(policy, tenancy, 1, requestTimeout);
        }
    }

    Replica(Config connection, String namespace, Setup setup) {
        this.connection = new ConfigBuilder(connection)
                .withRequestRetryBackoffLimit(0)
                .withHttp2Disable(true)
                .build();
        Duration minute = Duration.ofMinutes(1);
        ReadTimeouts reads =
                new ReadTimeouts(minute.multipliedBy(3), setup.requestTimeout(), minute, minute.multipliedBy(2));
        KubernetesClient client = client();
        this.configs = new ConfigStore(client, reads);
        WriteGateway gateway = new WriteGateway(
                client,
                () -> isLeading ? setup.requestTimeout() : Duration.ZERO,
                OperatorAccess::isDeclaredWrite,
                new WriteLimits(setup.writesAtOnce(), 100_000),
                metrics);
        Scope scope = new Scope(Set.of(ControllerName.HAPROXYTEMPLATECONFIG), Set.of(namespace));
        this.coordinator = new Coordinator(
                new Coordinator.Parts(this::client, configs, gateway, (_, _) -> {}, (_, repair) -> repairs.add(repair)),
                new Coordinator.Settings(scope, setup.policy(), setup.tenancy(), reads, Duration.ofMillis(10)),
                metrics);
    }

    public void lead() {
        isLeading = true;
        coordinator.onStarted();
    }

    /** Closes the write fence without notifying the coordinator. */
    void loseLease() {
        isLeading = false;
    }

    public void standBy() {
        loseLease();
        coordinator.onStopped();
    }

    /**
     * Drains the recorded requests, such as {@code PATCH configmaps/a force}. Omits watches and requests for configs.
     */
    public List<String> requests() {
        return Stream.generate(requests::poll).takeWhile(Objects::nonNull).toList();
    }

    /** Drains the recorded requests and returns the writes. */
    public List<String> writes() {
        return requests().stream().filter(request -> !request.startsWith("GET")).toList();
    }

    /** The subjects of the {@code DriftRepaired} Events so far. */
    List<String> repairs() {
        return List.copyOf(repairs);
    }

    /** The number of completed reconciles. */
    long passes() {
        return metrics.get("fleetgate.operator.config.pass").timer().count();
    }

    /** The value of a counter or gauge of the operator. */
    double metric(String name) {
        return metrics.get("fleetgate.operator." + name)
                .meter()
                .measure()
                .iterator()
                .next()
                .getValue();
    }

    /** Whether the cache is synced and has at least this generation of the config. */
    boolean knows(ObjectKey config, long generation) {
        Snapshot now = configs.snapshot();
        return now.completeness(HapticKinds.TEMPLATE_CONFIG).equals(Completeness.COMPLETE)
                && now.find(HapticKinds.TEMPLATE_CONFIG, config)
                        .filter(found -> found.metadata().generation() >= generation)
                        .isPresent();
    }

    @Override
    public void close() {
        standBy();
        configs.close();
    }

    private KubernetesClient client() {
        return new KubernetesClientBuilder()
                .withConfig(connection)
                .withHttpClientBuilderConsumer(http -> http.addOrReplaceInterceptor("requests", new Interceptor() {
                    @Override
                    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
                        note(
                                request.method(),
                                request.uri().getPath(),
                                String.valueOf(request.uri().getQuery()));
                    }
                }))
                .build();
    }

    private void note(String method, String path, String query) {
        if (!path.contains("haproxytemplateconfigs") && !query.contains("watch=true")) {
            requests.add(method + " " + path.replaceFirst("^/(api|apis/[^/]+)/[^/]+/(namespaces/[^/]+/)?", "")
                    + Stream.of("force", "dryRun", "labelSelector")
                            .filter(query::contains)
                            .map(word -> " " + word)
                            .collect(Collectors.joining()));
        }
    }
}
