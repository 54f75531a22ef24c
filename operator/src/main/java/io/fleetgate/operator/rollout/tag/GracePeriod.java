package io.fleetgate.operator.rollout.tag;

import io.fleetgate.api.solar.RenderArtifactSpec;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.core.write.Step;
import io.fleetgate.rollout.reconcile.TagRetention;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Delays the deletion of unused artifacts, so that a target cluster can still pull a chart that was just superseded. */
public final class GracePeriod implements AutoCloseable {

    private final Duration length;
    private final Consumer<ObjectId> enqueue;

    /** Not in the work queue: an operator that only waits for a grace period is idle. */
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofVirtual().name("grace-period").factory());

    private final Set<Alarm> scheduled = ConcurrentHashMap.newKeySet();

    private record Alarm(ObjectId artifact, Instant at) {}

    /**
     * Creates a grace period.
     *
     * @param length zero for none
     * @param enqueue called with an artifact when its period ends
     */
    public GracePeriod(Duration length, Consumer<ObjectId> enqueue) {
        this.length = length;
        this.enqueue = enqueue;
    }

    /** Returns the step to take in place of this one, or empty while an artifact's deletion has to wait. */
    public Optional<Step> apply(Step step, Snapshot fleet) {
        if (!(step instanceof Step.Delete(FleetObject<?> object))
                || !object.kind().equals(SolarKinds.RENDER_ARTIFACT)) {
            return Optional.of(step);
        }
        Instant now = Instant.now();
        return switch (TagRetention.of(fleet, SolarKinds.RENDER_ARTIFACT.cast(object), length, now)) {
            case TagRetention.Start(Step.SetStatus write) -> Optional.of(write);
            case TagRetention.Expired _ -> Optional.of(step);
            case TagRetention.KeepUntil(Instant end) -> {
                schedule(new Alarm(step.id(), end), now);
                yield Optional.empty();
            }
        };
    }

    /** Whether a deleted artifact has waited long enough for a missing Registry. If not yet, it is enqueued when it has. */
    boolean isRegistryGone(FleetObject<RenderArtifactSpec> artifact, Snapshot fleet) {
        Instant now = Instant.now();
        Optional<Instant> end = TagRetention.endOfRegistryWait(fleet, artifact);
        if (end.isPresent() && now.isBefore(end.get())) {
            schedule(new Alarm(ObjectId.of(artifact), end.get()), now);
            return false;
        }
        return end.isPresent();
    }

    @Override
    public synchronized void close() {
        timer.shutdownNow();
    }

    private synchronized void schedule(Alarm alarm, Instant now) {
        if (!timer.isShutdown() && scheduled.add(alarm)) {
            long millis = Duration.between(now, alarm.at()).toMillis() + 1;
            var _ = timer.schedule(() -> expire(alarm), millis, TimeUnit.MILLISECONDS);
        }
    }

    private void expire(Alarm alarm) {
        scheduled.remove(alarm);
        enqueue.accept(alarm.artifact());
    }
}
