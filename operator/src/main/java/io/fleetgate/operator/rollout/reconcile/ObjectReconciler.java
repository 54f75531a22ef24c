package io.fleetgate.operator.rollout.reconcile;

import io.fleetgate.api.solar.RenderArtifactSpec;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.queue.Priority;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.core.write.Step;
import io.fleetgate.operator.config.ControllerName;
import io.fleetgate.operator.config.Scope;
import io.fleetgate.operator.rollout.tag.TagCleanup;
import io.fleetgate.operator.runtime.controller.NamespaceGate;
import io.fleetgate.operator.runtime.gateway.Outcome;
import io.fleetgate.operator.runtime.gateway.WriteGateway;
import io.fleetgate.rollout.reconcile.Reconciliation;
import io.fleetgate.rollout.reconcile.TagStep;
import io.fleetgate.rollout.resolution.ResolvedFleet;
import io.fleetgate.rollout.resolution.RolloutPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/**
 * Reconciles one key once and sends the resulting writes. The writes are to different objects and run concurrently.
 * Their responses are in the snapshot of the next reconcile.
 */
public final class ObjectReconciler implements AutoCloseable {
    private static final Comparator<Step> STATUS_LAST = Comparator.comparing(Step.SetStatus.class::isInstance);

    private final Supplier<Snapshot> store;
    private final RolloutPolicy policy;
    private final Scope scope;
    private final Optional<NamespaceGate> handoffs;
    private final WriteGateway gateway;
    private final TagCleanup tags;
    private final StepObserver observer;
    private final RepeatedWriteLimiter repeatLimiter = new RepeatedWriteLimiter();
    private final ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor();

    public ObjectReconciler(
            Supplier<Snapshot> store,
            RolloutPolicy policy,
            Scope scope,
            Optional<NamespaceGate> handoffs,
            WriteGateway gateway,
            TagCleanup tags,
            StepObserver observer) {
        this.store = store;
        this.policy = policy;
        this.scope = scope;
        this.handoffs = handoffs;
        this.gateway = gateway;
        this.tags = tags;
        this.observer = observer;
    }

    /**
     * Sends the writes that are allowed now.
     *
     * @throws io.fleetgate.core.store.UndecidableException if the cache is not synced
     */
    WriteResults reconcile(ObjectId item, Priority priority) throws InterruptedException {
        handoffs.ifPresent(gate -> gate.forget(item));
        Snapshot fleet = store.get();
        Reconciliation reconciliation = new Reconciliation(new ResolvedFleet(fleet, policy));
        Optional<Outcome> abandoned = abandonTag(item, fleet);
        if (abandoned.isPresent()) {
            return WriteResults.NONE.and(abandoned.get());
        }
        WriteResults result = WriteResults.NONE;
        List<Step> steps = new ArrayList<>();
        for (Step step : due(reconciliation.next(item), fleet)) {
            ControllerName controller = ControllerName.responsibleFor(step);
            String namespace = step.id().key().namespace();
            if (!scope.contains(controller, namespace)) {
                continue;
            }
            // A cleanup needs no handoff: the tenant or the marker may be deleted before the Targets.
            if (controller == ControllerName.TARGET
                    && handoffs.filter(gate -> !reconciliation.isCleanup(item, step) && gate.blocks(item, namespace))
                            .isPresent()) {
                continue;
            }
            Duration wait = step instanceof Step.Write write ? repeatLimiter.tryWrite(write) : Duration.ZERO;
            if (wait.isZero()) {
                steps.add(step);
            } else {
                result = result.rateLimited(step.id(), wait);
            }
        }
        return steps.size() == 1
                ? result.and(perform(steps.getFirst(), fleet, priority))
                : performAll(steps, fleet, priority, result);
    }

    @Override
    public void close() {
        writers.close();
    }

    private WriteResults performAll(List<Step> steps, Snapshot fleet, Priority priority, WriteResults before)
            throws InterruptedException {
        List<Future<Outcome>> pending = new ArrayList<>();
        steps.sort(STATUS_LAST);
        steps.forEach(step -> pending.add(writers.submit(() -> perform(step, fleet, priority))));
        WriteResults result = before;
        for (Future<Outcome> outcome : pending) {
            try {
                result = result.and(outcome.get());
            } catch (ExecutionException e) {
                throw new IllegalStateException("a write failed unexpectedly", e.getCause());
            }
        }
        return result;
    }

    private List<Step> due(List<Step> steps, Snapshot fleet) {
        return steps.stream().flatMap(step -> tags.due(step, fleet).stream()).toList();
    }

    private Optional<Outcome> abandonTag(ObjectId item, Snapshot fleet) throws InterruptedException {
        if (!item.kind().equals(SolarKinds.RENDER_ARTIFACT)
                || !scope.contains(ControllerName.RENDERARTIFACT, item.key().namespace())) {
            return Optional.empty();
        }
        Optional<FleetObject<RenderArtifactSpec>> artifact = fleet.find(SolarKinds.RENDER_ARTIFACT, item.key());
        return artifact.isEmpty()
                ? Optional.empty()
                : tags.abandon(artifact.get(), fleet, write -> write(write, fleet, Priority.NORMAL));
    }

    private Outcome perform(Step step, Snapshot fleet, Priority priority) throws InterruptedException {
        return switch (step) {
            case Step.Write write -> write(write, fleet, priority);
            case TagStep tag -> {
                Outcome outcome = tags.deletion().orElseThrow().perform(tag, write -> write(write, fleet, priority));
                observer.performed(tag, outcome, fleet);
                yield outcome;
            }
            default -> throw new IllegalArgumentException("not a rollout step: " + step.getClass());
        };
    }

    private Outcome write(Step.Write write, Snapshot fleet, Priority priority) throws InterruptedException {
        Outcome outcome = priority == Priority.URGENT ? gateway.performUrgent(write) : gateway.perform(write);
        repeatLimiter.performed(write, outcome);
        observer.performed(write, outcome, fleet);
        return outcome;
    }
}
