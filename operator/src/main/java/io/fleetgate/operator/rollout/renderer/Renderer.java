package io.fleetgate.operator.rollout.renderer;

import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.write.Step;
import io.fleetgate.operator.rollout.StepWriter;
import io.fleetgate.operator.runtime.controller.Controller;
import io.fleetgate.operator.runtime.controller.ReconcileResult;
import io.fleetgate.operator.runtime.gateway.Outcome;
import io.fleetgate.operator.runtime.leader.LeadershipListener;
import io.fleetgate.operator.runtime.queue.RegistryLimiter;
import io.fleetgate.operator.runtime.queue.WorkQueue;
import io.fleetgate.rollout.chart.PendingTask;
import io.fleetgate.rollout.chart.UnpushedTask;
import io.fleetgate.rollout.chart.artifact.RenderIndexes;
import io.fleetgate.rollout.chart.name.RegistryAddress;
import io.fleetgate.rollout.chart.task.RenderResult;
import io.fleetgate.rollout.reconcile.TaskReport;
import io.fleetgate.rollout.resolution.ResolvedFleet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Pushes the charts of pending RenderTasks. The reconcile key is the tag, so Targets that share a release chart share one push, and no
 * two pushes to a tag overlap.
 */
public final class Renderer implements LeadershipListener, AutoCloseable {

    /** A push is six sequential requests, and spends most of its time waiting for them. */
    static final int PER_REGISTRY = 8;

    /** A fallback for a key in the fair queue, which is normally enqueued when it gets a slot. */
    private static final Duration QUEUED_RETRY = Duration.ofSeconds(20);

    private final WorkQueue<RenderIndexes.LocalTag> queue = new WorkQueue<>();
    private final Controller<RenderIndexes.LocalTag> controller = new Controller<>("renderer", queue, this::reconcile);
    private final RegistryLimiter<RenderIndexes.LocalTag> limiter =
            new RegistryLimiter<>(PER_REGISTRY, System::nanoTime, Renderer::lane, tag -> tag);
    private final PushBackoff backoff = new PushBackoff(System::nanoTime);

    private final Supplier<ResolvedFleet> fleet;
    private final ChartPublisher publisher;
    private final StepWriter writer;

    /** The tasks that one push serves, and the first of them that is wanted. */
    private record Batch(PendingTask first, List<UnpushedTask> tasks) {

        static Optional<Batch> of(ResolvedFleet fleet, List<UnpushedTask> tasks) {
            return tasks.stream()
                    .flatMap(task -> task.verify(fleet).stream())
                    .findFirst()
                    .map(first -> new Batch(first, tasks));
        }
    }

    /**
     * Starts the workers. They are idle until this replica leads.
     *
     * @param fleet gives the current state of the cache
     */
    public Renderer(Supplier<ResolvedFleet> fleet, ChartPublisher publisher, StepWriter writer) {
        this.fleet = fleet;
        this.publisher = publisher;
        this.writer = writer;
        // More workers than slots, so that workers remain when every slot waits for a dead registry.
        controller.start(2 * RegistryLimiter.AT_ONCE, Thread.ofVirtual());
    }

    /** Enqueues the unpushed charts of a Target. Whatever makes a task pending also has its Target reconciled. */
    public void enqueue(ObjectKey target) {
        UnpushedTask.tagsOf(fleet.get().snapshot(), target).forEach(queue::add);
    }

    /** Whether no chart is being pushed or waits for a retry. */
    public boolean isIdle() {
        return queue.depth().isEmpty();
    }

    /** The number of charts whose last push failed. */
    public int failing() {
        return controller.failing();
    }

    @Override
    public void onStarted() {
        controller.resume();
    }

    @Override
    public void onStopped() {
        controller.pause();
    }

    @Override
    public void close() {
        controller.close();
    }

    private ReconcileResult reconcile(RenderIndexes.LocalTag tag) throws InterruptedException {
        queue.addAll(limiter.endOverdue());
        ResolvedFleet now = fleet.get();
        // Two Registries may name one host with different credentials, so each gets its own attempt.
        Map<ObjectKey, List<UnpushedTask>> byRegistry = UnpushedTask.of(now.snapshot(), tag).stream()
                .collect(Collectors.groupingBy(
                        task -> task.destination().registry().key()));
        List<Batch> batches = byRegistry.values().stream()
                .flatMap(tasks -> Batch.of(now, tasks).stream())
                .toList();
        if (batches.isEmpty()) {
            queue.addAll(limiter.withdraw(tag));
            return ReconcileResult.DONE;
        }
        if (!limiter.tryTake(tag)) {
            return new ReconcileResult.Waiting(QUEUED_RETRY);
        }
        List<PushOutcome> outcomes = new ArrayList<>();
        try {
            for (Batch batch : batches) {
                outcomes.add(backoff.attempt(batch.first(), () -> publisher.publish(now.snapshot(), batch.first())));
            }
        } finally {
            queue.addAll(limiter.end(tag));
        }
        boolean isRecorded = true;
        for (int index = 0; index < batches.size(); index++) {
            Optional<RenderResult> result = outcomes.get(index).report();
            isRecorded &= result.isPresent() && record(now, batches.get(index), result.get());
        }
        return requeue(outcomes).orElse(isRecorded ? ReconcileResult.DONE : new ReconcileResult.Failed(Duration.ZERO));
    }

    /** Returns whether every wanted task now holds the result. */
    private boolean record(ResolvedFleet now, Batch batch, RenderResult result) throws InterruptedException {
        boolean isRecorded = true;
        for (UnpushedTask task : batch.tasks()) {
            Optional<Step.ReplaceStatus> write = TaskReport.of(task.task(), result);
            if (write.isPresent() && task.verify(now).isPresent()) {
                isRecorded &= writer.write(write.get()) instanceof Outcome.Written;
            }
        }
        return isRecorded;
    }

    private static Optional<ReconcileResult> requeue(List<PushOutcome> outcomes) {
        return outcomes.stream()
                .flatMap(outcome -> outcome instanceof PushOutcome.Retry retry ? Stream.of(retry.after()) : Stream.of())
                .min(Comparator.naturalOrder())
                .map(ReconcileResult.FailedFor::new);
    }

    private static RegistryLimiter.Lane lane(RenderIndexes.LocalTag tag) {
        return new RegistryLimiter.Lane(
                tag.namespace(), RegistryAddress.host(tag.tag().address()));
    }
}
