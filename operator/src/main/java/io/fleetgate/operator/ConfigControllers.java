package io.fleetgate.operator;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fleetgate.cluster.ClusterClient;
import io.fleetgate.cluster.config.PodNamespace;
import io.fleetgate.cluster.read.ApiServer;
import io.fleetgate.cluster.watch.ReadTimeouts;
import io.fleetgate.operator.config.OperatorConfig;
import io.fleetgate.operator.runtime.events.EventRecorder;
import io.fleetgate.operator.runtime.gateway.WriteGateway;
import io.fleetgate.operator.runtime.leader.ControllerGroup;
import io.fleetgate.operator.runtime.leader.LeadershipListener;
import io.fleetgate.operator.runtime.leader.Listeners;
import io.fleetgate.operator.templates.coordinator.ConfigStore;
import io.fleetgate.operator.templates.coordinator.Coordinator;
import io.fleetgate.operator.templates.webhookconfig.WatchedConfigController;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;

/**
 * The controllers for HAProxyTemplateConfigs: one maintains their webhook configuration, one applies what they render.
 */
final class ConfigControllers implements ControllerGroup {
    private final ConfigStore configs;
    private final WatchedConfigController webhookConfig;
    private final Coordinator coordinator;

    /** Starts watching configs. Nothing is written until this replica is the leader. */
    ConfigControllers(OperatorConfig config, WriteGateway gateway, EventRecorder events, MeterRegistry registry)
            throws IOException {
        Supplier<KubernetesClient> clients = () -> ClusterClient.create(config.kubeconfig());
        ReadTimeouts reads = ReadTimeouts.within(config.staleAfter());
        KubernetesClient client = clients.get();
        this.configs = new ConfigStore(client, reads);
        this.webhookConfig = WatchedConfigController.start(
                configs,
                new ApiServer(client),
                new WatchedConfigController.Settings(config.configScope(), PodNamespace.in(PodNamespace.FILE)),
                gateway);
        this.coordinator = new Coordinator(
                new Coordinator.Parts(clients, configs, gateway, events::performed, events::repaired),
                new Coordinator.Settings(
                        config.scope(),
                        config.configScope(),
                        config.tenants().tenancy(),
                        reads,
                        config.applyInterval()),
                registry);
    }

    @Override
    public LeadershipListener leadershipListener() {
        return new Listeners(List.of(webhookConfig, coordinator));
    }

    @Override
    public List<String> missing() {
        return coordinator.missing();
    }

    @Override
    public List<String> notices() {
        return webhookConfig.notices();
    }

    @Override
    public void close() {
        webhookConfig.close();
        configs.close();
    }

    /** Called when a webhook configuration has changed, because its {@code caBundle} and path are copied from there. */
    void enqueueWebhookConfig() {
        webhookConfig.wake();
    }
}
