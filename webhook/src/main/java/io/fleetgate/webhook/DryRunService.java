package io.fleetgate.webhook;

import io.fleetgate.cluster.ClusterClient;
import io.fleetgate.cluster.memory.Capacity;
import io.fleetgate.dryrun.authz.VisiblePlanner;
import io.fleetgate.dryrun.plan.Planner;
import io.fleetgate.templates.watched.ResourceReader;
import io.fleetgate.webhook.access.AuthenticationFilter;
import io.fleetgate.webhook.access.Callers;
import io.fleetgate.webhook.access.ClusterCallers;
import io.fleetgate.webhook.access.Quotas;
import io.fleetgate.webhook.access.TokenFile;
import io.fleetgate.webhook.api.Endpoint;
import io.fleetgate.webhook.api.OpenApi;
import io.fleetgate.webhook.api.PageRoutes;
import io.fleetgate.webhook.config.AccessConfig;
import io.fleetgate.webhook.config.WebhookConfig;
import io.fleetgate.webhook.dryrun.DryRunExecutor;
import io.fleetgate.webhook.dryrun.DryRunOutcome;
import io.fleetgate.webhook.dryrun.DryRunRoutes;
import io.fleetgate.webhook.dryrun.ExplainRoutes;
import io.fleetgate.webhook.dryrun.PlanMemory;
import io.fleetgate.webhook.dryrun.Uploads;
import io.fleetgate.webhook.feed.Feed;
import io.fleetgate.webhook.http.WorkPool;
import io.fleetgate.webhook.watched.WatchedValidators;
import io.javalin.config.RoutesConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Wires the dry-run service: the {@code /v1/} endpoints, their OpenAPI document and the web page. */
final class DryRunService implements Consumer<RoutesConfig>, AutoCloseable {
    private static final int MAX_CONCURRENT_PLANS =
            Math.max(2, Runtime.getRuntime().availableProcessors() / 2);
    private static final int MAX_QUEUED_PLANS = 16;

    /**
     * Two fifths of the heap. The rest is for the cache and for short-lived garbage, which exceeds what plans retain.
     */
    private static final long MEMORY_FOR_PLANS = Runtime.getRuntime().maxMemory() / 5 * 2;

    private final WorkPool threads = new WorkPool("plan-", MAX_CONCURRENT_PLANS, MAX_QUEUED_PLANS);
    private final AuthenticationFilter authentication;
    private final List<Endpoint> endpoints;

    DryRunService(
            WebhookConfig config,
            Sources sources,
            WatchedValidators validators,
            Uploads uploads,
            Consumer<DryRunOutcome> observer) {
        DryRunExecutor executor = new DryRunExecutor(
                threads, new PlanMemory(() -> memoryForPlans(sources.feed())), config.dryRunTimeout());
        DryRunRoutes.Planners planners = (permissions, time, budget, dryRun) -> {
            try (ResourceReader reader = validators.reader(time)) {
                return dryRun.apply(new VisiblePlanner(
                        new Planner(
                                sources.rules().current().with(config.tenants()), config.rollout(), config.unread()),
                        sources.feed().snapshot(),
                        validators.configs(reader, time),
                        permissions,
                        time,
                        budget));
            }
        };
        this.authentication = new AuthenticationFilter(
                callers(config),
                new Quotas(config.access().perSecond(), config.access().atOnce()));
        this.endpoints = Stream.concat(
                        Stream.of(new DryRunRoutes(planners, uploads, executor, observer).endpoint()),
                        new ExplainRoutes(sources.feed()::snapshot, config.rollout(), config.disabled(), executor)
                                .endpoints())
                .toList();
    }

    OpenApi description() {
        return new OpenApi(endpoints);
    }

    @Override
    public void accept(RoutesConfig routes) {
        endpoints.forEach(endpoint -> endpoint.addTo(routes, authentication));
        description().andThen(new PageRoutes()).accept(routes);
    }

    @Override
    public void close() {
        threads.close();
        authentication.callers().ifPresent(Callers::close);
    }

    /** A large cache reduces the budget, down to a minimum that still fits small plans. */
    private static long memoryForPlans(Feed feed) {
        return Math.clamp(
                feed.capacity().map(Capacity::spareBytes).orElse(MEMORY_FOR_PLANS),
                MEMORY_FOR_PLANS / 4,
                MEMORY_FOR_PLANS);
    }

    private static Optional<Callers> callers(WebhookConfig config) {
        return switch (config.access().authentication()) {
            case AccessConfig.Authentication.None() -> Optional.empty();
            case AccessConfig.Authentication.Tokens(Path file) -> Optional.of(new TokenFile(file));
            case AccessConfig.Authentication.Kubernetes(Set<String> audiences) ->
                Optional.of(new ClusterCallers(ClusterClient.create(config.kubeconfig()), audiences));
        };
    }
}
