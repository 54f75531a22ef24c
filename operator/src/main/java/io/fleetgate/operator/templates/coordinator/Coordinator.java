package io.fleetgate.operator.templates.coordinator;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fleetgate.cluster.watch.ReadTimeouts;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.write.Step;
import io.fleetgate.operator.config.Scope;
import io.fleetgate.operator.runtime.gateway.Outcome;
import io.fleetgate.operator.runtime.gateway.WriteGateway;
import io.fleetgate.operator.runtime.leader.LeadershipListener;
import io.fleetgate.templates.scope.ScopePolicy;
import io.fleetgate.tenancy.Tenancy;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Applies what configs render while this replica is the leader. Other replicas watch only the configs. */
public final class Coordinator implements LeadershipListener {
    private final Parts parts;
    private final Settings settings;
    private final ConfigMetrics meters;
    private volatile Optional<LeaderSession> session = Optional.empty();

    /**
     * The coordinator's dependencies. The caller closes them.
     *
     * @param clients creates a client per leader term, which is closed when the term ends
     * @param observer notified of every write to a config
     * @param repairs notified when a config has taken fields from other managers, with a redacted description
     */
    public record Parts(
            Supplier<KubernetesClient> clients,
            ConfigStore configs,
            WriteGateway gateway,
            BiConsumer<Step.OfStored, Outcome> observer,
            BiConsumer<FleetObject<?>, String> repairs) {}

    /**
     * The settings of the coordinator.
     *
     * @param scope the configs that this process applies
     * @param interval the minimum interval between reconciles of a config that changes constantly
     */
    public record Settings(Scope scope, ScopePolicy policy, Tenancy tenancy, ReadTimeouts reads, Duration interval) {}

    public Coordinator(Parts parts, Settings settings, MeterRegistry registry) {
        this.parts = parts;
        this.settings = settings;
        this.meters = ConfigMetrics.in(registry);
        Gauge.builder("fleetgate.operator.prunes.refused", parts.configs()::pendingPrunes)
                .description("Configs with a prune that awaits approval; NaN while the cache is not synced.")
                .register(registry);
        Gauge.builder(
                        "fleetgate.operator.configs.failing",
                        () -> session.map(LeaderSession::failing).orElse(0))
                .description("Configs whose last reconcile failed.")
                .register(registry);
        parts.configs().addListener(_ -> session.ifPresent(LeaderSession::wake));
    }

    @Override
    public void onStarted() {
        LeaderSession next = new LeaderSession(parts, settings, meters);
        session = Optional.of(next);
        next.start();
    }

    @Override
    public void onStopped() {
        session.ifPresent(LeaderSession::close);
        session = Optional.empty();
    }

    /** The stalled reconciles, one line each. */
    public List<String> missing() {
        return session.map(LeaderSession::stalls).orElse(List.of());
    }
}
