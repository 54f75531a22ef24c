package io.fleetgate.operator.certificate;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fleetgate.cluster.informer.FleetStore;
import io.fleetgate.cluster.read.ApiServer;
import io.fleetgate.cluster.watch.ReadTimes;
import io.fleetgate.operator.config.CertificateSettings;
import io.fleetgate.operator.gateway.WriteGateway;
import io.fleetgate.operator.leader.ControllerGroup;
import io.fleetgate.operator.leader.LeadershipListener;
import io.fleetgate.operator.queue.Restraint;
import io.fleetgate.operator.queue.WorkQueue;
import io.fleetgate.store.Snapshot;
import io.fleetgate.store.UndecidableException;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes one step of a rotation after each interval, and whenever a registration changes, for as long as this replica leads. */
public final class CertificateKeeper implements ControllerGroup, LeadershipListener {

    private static final Logger LOG = LoggerFactory.getLogger(CertificateKeeper.class);
    private static final String ITEM = "certificates";
    private static final int LOOKS_IN_A_ROW = 20;

    private final WorkQueue<String> queue = new WorkQueue<>();
    private final CertificateSettings settings;
    private final Restraint<String> pace;
    private final FleetStore registrations;
    private final RotationLook look;
    private volatile Optional<String> trouble = Optional.empty();
    private volatile long lastRest = System.nanoTime();

    /**
     * Begins to read the registrations. Owns the client.
     *
     * @param namespace of the webhook's Service and Secret
     * @param afterPublishing has the bundle copied to the registration of watched objects, and returns at once
     */
    public CertificateKeeper(
            KubernetesClient client,
            ReadTimes reads,
            WriteGateway gateway,
            String namespace,
            CertificateSettings settings,
            Runnable afterPublishing,
            MeterRegistry registry) {
        this.settings = settings;
        this.pace = new Restraint<>(LOOKS_IN_A_ROW, settings.interval().dividedBy(2), System::nanoTime);
        this.look = new RotationLook(new ApiServer(client), gateway, namespace, settings, afterPublishing);
        this.registrations = FleetStore.start(
                client,
                Snapshot.empty(List.of(), List.of()),
                List.of(Registrations.INTEREST),
                reads,
                _ -> queue.add(ITEM));
        Gauge.builder("fleetgate.operator.rotation.stalled", () -> trouble.isPresent() ? 1 : 0)
                .description(
                        "1 while the webhook's certificates cannot be kept, or a rotation takes longer than it may.")
                .register(registry);
        Thread.ofVirtual().name(ITEM).start(this::lookUntilClosed);
    }

    @Override
    public LeadershipListener leadershipListener() {
        return this;
    }

    @Override
    public void onStarted() {
        lastRest = System.nanoTime();
        queue.open();
        queue.add(ITEM);
    }

    @Override
    public void onStopped() {
        queue.shut();
        try {
            boolean _ = queue.awaitIdle(WriteGateway.LAST_ANSWER);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        trouble = Optional.empty();
    }

    @Override
    public List<String> missing() {
        return registrations.missing();
    }

    @Override
    public List<String> notices() {
        return trouble.stream().toList();
    }

    @Override
    public void close() {
        queue.close();
        registrations.close();
    }

    private void lookUntilClosed() {
        try {
            while (queue.take().isPresent()) {
                if (pace.tryOnce(ITEM).isZero()) {
                    Optional<String> found = look();
                    found.filter(_ -> !found.equals(trouble)).ifPresent(LOG::warn);
                    trouble = found;
                }
                queue.addAfter(ITEM, settings.interval());
                queue.done(ITEM);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns what an administrator has to know. */
    private Optional<String> look() throws InterruptedException {
        if (!missing().isEmpty()
                && System.nanoTime() - lastRest < settings.patience().toNanos()) {
            return Optional.empty();
        }
        try {
            Optional<String> awaited = look.step(Registrations.in(registrations.snapshot()));
            if (awaited.isEmpty()) {
                lastRest = System.nanoTime();
            }
            return awaited.filter(_ ->
                            System.nanoTime() - lastRest > settings.patience().toNanos())
                    .map(what -> "the rotation of the webhook's certificates still waits for " + what);
        } catch (IOException | UndecidableException e) {
            return Optional.of("the webhook's certificates are not kept: " + e.getMessage());
        } catch (RuntimeException e) {
            // Were this thread to end, nobody would notice until a certificate expires.
            LOG.atError().setCause(e).log("a step of the rotation has failed");
            return Optional.of("the webhook's certificates are not kept: see the log");
        }
    }
}
