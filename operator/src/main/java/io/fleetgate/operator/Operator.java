package io.fleetgate.operator;

import io.fleetgate.certs.SubjectAltNames;
import io.fleetgate.certs.TlsMaterial;
import io.fleetgate.certs.directory.CertificateDirectory;
import io.fleetgate.cluster.ClusterClient;
import io.fleetgate.cluster.config.PodNamespace;
import io.fleetgate.cluster.memory.Capacity;
import io.fleetgate.cluster.watch.ReadTimeouts;
import io.fleetgate.operator.access.OperatorAccess;
import io.fleetgate.operator.config.ControllerName;
import io.fleetgate.operator.config.OperatorConfig;
import io.fleetgate.operator.rollout.events.RolloutEvents;
import io.fleetgate.operator.rollout.reconcile.StepLog;
import io.fleetgate.operator.runtime.events.EventRecorder;
import io.fleetgate.operator.runtime.gateway.WriteGateway;
import io.fleetgate.operator.runtime.health.HealthServer;
import io.fleetgate.operator.runtime.health.Metrics;
import io.fleetgate.operator.runtime.leader.ControllerGroup;
import io.fleetgate.operator.runtime.leader.Leadership;
import io.fleetgate.operator.runtime.leader.LeaseConfig;
import io.fleetgate.operator.runtime.leader.LeaseElection;
import io.fleetgate.operator.runtime.leader.Listeners;
import io.fleetgate.operator.runtime.leader.OnlyReplica;
import io.fleetgate.operator.runtime.leader.ReplicaIdentity;
import io.fleetgate.operator.tenancy.Provisioner;
import io.fleetgate.process.ListenAddress;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Wires the components of the operator process. */
final class Operator implements AutoCloseable {
    private final Leadership leadership;
    private final WriteGateway gateway;
    private final List<ControllerGroup> groups;
    private final HealthServer health;
    private final EventRecorder events;

    /**
     * Binds the health address and starts the watches. Nothing is written before {@link #start}.
     *
     * @throws IOException if the health address cannot be bound
     */
    Operator(OperatorConfig config) throws IOException {
        TlsMaterial tls = config.certDir()
                .map(folder -> new CertificateDirectory(folder).loadOrIssue(SubjectAltNames.loopback(), Instant.now()))
                .orElseGet(() -> TlsMaterial.issue(Instant.now()));
        Metrics metrics = new Metrics();
        this.health = new HealthServer(config.listen(), tls, this::missing, this::notices, metrics);
        ReplicaIdentity replica = ReplicaIdentity.create();
        this.leadership = leadership(config, replica);
        this.events = new EventRecorder(replica.text(), metrics.registry());
        boolean isProvisioner = config.scope().controllers().contains(ControllerName.TENANTS);
        this.gateway = new WriteGateway(
                isProvisioner
                        ? ClusterClient.createForImpersonation(config.kubeconfig())
                        : ClusterClient.create(config.kubeconfig()),
                leadership,
                OperatorAccess::isDeclaredWrite,
                config.writes(),
                metrics.registry());
        events.start(gateway::perform);
        this.groups = isProvisioner
                ? List.of(provisioner(config, metrics.registry()))
                : controllers(config, metrics.registry());
        leadership.measure(metrics.registry());
    }

    /** Starts the health server and joins the leader election. Returns the health address with the actual port. */
    ListenAddress start() {
        ListenAddress address = health.start();
        leadership.start(new Listeners(
                groups.stream().map(ControllerGroup::leadershipListener).toList()));
        return address;
    }

    /** Waits for the initial cache sync. */
    void awaitReady() throws InterruptedException {
        for (ControllerGroup group : groups) {
            group.awaitRead();
        }
    }

    /** Gives up leadership and finishes in-flight writes, then stops the other components. */
    @Override
    public void close() {
        leadership.close();
        events.close();
        gateway.close();
        groups.reversed().forEach(ControllerGroup::close);
        health.close();
    }

    private Provisioner provisioner(OperatorConfig config, MeterRegistry registry) {
        return new Provisioner(
                ClusterClient.createForImpersonation(config.kubeconfig()),
                new Provisioner.Settings(
                        config.tenants(), config.scope(), ReadTimeouts.within(config.staleAfter()), config.resync()),
                gateway,
                events,
                registry);
    }

    private List<ControllerGroup> controllers(OperatorConfig config, MeterRegistry registry) throws IOException {
        FleetControllers fleet = new FleetControllers(
                () -> ClusterClient.create(config.kubeconfig()),
                new FleetControllers.Settings(
                        ReadTimeouts.within(config.staleAfter()),
                        config.rollout(),
                        config.registries(),
                        config.scope(),
                        config.tenants().tenancy(),
                        config.resync()),
                Capacity.of("operator"),
                gateway,
                leadership,
                new StepLog(RolloutEvents.recordedBy(events)),
                registry);

        Optional<ConfigControllers> configs =
                config.scope().controllers().contains(ControllerName.HAPROXYTEMPLATECONFIG)
                        ? Optional.of(new ConfigControllers(config, gateway, events, registry))
                        : Optional.empty();
        WebhookControllers webhook =
                new WebhookControllers(config, gateway, PodNamespace.in(PodNamespace.FILE), registry);
        Runnable afterWrite = () -> configs.ifPresent(ConfigControllers::enqueueWebhookConfig);
        return Stream.of(
                        Optional.of(fleet),
                        configs,
                        webhook.certificates(afterWrite),
                        webhook.secretPath(afterWrite),
                        webhook.failurePolicies())
                .<ControllerGroup>flatMap(Optional::stream)
                .toList();
    }

    private List<String> missing() {
        return Stream.concat(groups.stream().flatMap(group -> group.missing().stream()), leadership.missing().stream())
                .toList();
    }

    private List<String> notices() {
        return groups.stream().flatMap(group -> group.notices().stream()).toList();
    }

    private static Leadership leadership(OperatorConfig config, ReplicaIdentity replica) throws IOException {
        if (config.lease().isEmpty()) {
            return new OnlyReplica();
        }
        LeaseConfig lease = config.lease().get();
        String namespace = lease.namespace().isPresent() ? lease.namespace().get() : PodNamespace.in(PodNamespace.FILE);
        return new LeaseElection(
                ClusterClient.create(config.kubeconfig(), LeaseElection.requestTimeout(lease)),
                lease,
                namespace,
                replica);
    }
}
