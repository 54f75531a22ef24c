package io.fleetgate.operator.rollout.renderer;

import io.fleetgate.api.solar.RegistrySpec;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.operator.runtime.queue.BackoffTable;
import io.fleetgate.operator.runtime.queue.Retries;
import io.fleetgate.rollout.chart.BootstrapSuccession;
import io.fleetgate.rollout.chart.PendingTask;
import io.fleetgate.rollout.chart.name.ChartAddress;
import io.fleetgate.rollout.chart.task.RenderResult;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Returns the last failure instead of calling a registry that has just failed. Every change to a Target enqueues its
 * charts, so the work queue's backoff alone would not protect the registry. A registry-wide failure also applies to its
 * other charts: each gets its condition at once instead of waiting for its own timeout.
 */
final class PushBackoff {

    /** Short, because a few requests probe for all charts of the Registry. */
    private static final Duration MAX_FOR_REGISTRY = Duration.ofSeconds(30);

    private final BackoffTable<Object, PushOutcome.Retry> failures;

    /** One attempt to publish a chart. */
    @FunctionalInterface
    interface Push {
        PushOutcome run() throws InterruptedException;
    }

    /** Includes the spec, so that an edit of the Registry is tried at once. */
    private record RegistryKey(String namespace, ObjectKey registry, RegistrySpec spec) {}

    /** Includes the Target's approval, so that it takes effect at once. */
    private record ChartKey(RegistryKey registry, ChartAddress chart, String approval) {}

    PushBackoff(LongSupplier nanoTime) {
        this.failures = new BackoffTable<>(nanoTime);
    }

    /** Runs the push unless it is backed off. A returned retry has the remaining backoff. */
    PushOutcome attempt(PendingTask task, Push push) throws InterruptedException {
        RegistryKey registry = new RegistryKey(
                task.task().namespace(),
                task.destination().registry().key(),
                task.destination().registry().spec());
        ChartKey chart = new ChartKey(registry, task.address(), BootstrapSuccession.approval(task));
        Optional<PushOutcome> waiting = waiting(registry).or(() -> waiting(chart));
        if (waiting.isPresent()) {
            return waiting.get();
        }
        PushOutcome outcome = push.run();
        if (outcome instanceof PushOutcome.Retry retry) {
            return retry.isRegistryWide()
                    ? failed(registry, retry, MAX_FOR_REGISTRY)
                    : failed(chart, retry, Retries.MAX_DELAY);
        }
        if (outcome instanceof PushOutcome.Final(RenderResult.Pushed _)) {
            succeeded(registry, chart);
        }
        return outcome;
    }

    private synchronized Optional<PushOutcome> waiting(Object key) {
        Duration left = failures.left(key);
        return failures.lastFailure(key).filter(_ -> left.isPositive()).map(last -> delayed(last, left));
    }

    /** Concurrent attempts that fail together count as one failure. */
    private synchronized PushOutcome failed(Object key, PushOutcome.Retry retry, Duration max) {
        Duration left = failures.left(key);
        return left.compareTo(retry.after()) > 0
                ? delayed(failures.lastFailure(key).orElse(retry), left)
                : delayed(retry, failures.failed(key, retry, retry.after(), max));
    }

    /** A push that began before another one was rate-limited does not end that wait. */
    private synchronized void succeeded(RegistryKey registry, ChartKey chart) {
        failures.reset(chart);
        if (failures.left(registry).isZero()) {
            failures.reset(registry);
        }
    }

    private static PushOutcome delayed(PushOutcome.Retry retry, Duration delay) {
        return new PushOutcome.Retry(retry.result(), retry.isRegistryWide(), delay);
    }
}
