package io.fleetgate.operator.rollout.reconcile;

import io.fleetgate.core.store.Snapshot;
import io.fleetgate.core.write.Step;
import io.fleetgate.operator.runtime.gateway.Outcome;

/** Notified of every write and its outcome. Called from many threads, and must not block. */
@FunctionalInterface
public interface StepObserver {
    /**
     * Called after a write was attempted.
     *
     * @param decidedOn the snapshot that the step was based on
     */
    void performed(Step step, Outcome outcome, Snapshot decidedOn);
}
