package io.fleetgate.operator.rollout;

import io.fleetgate.core.write.Step;
import io.fleetgate.operator.runtime.gateway.Outcome;

/** Sends one write through the write gateway, and may log it or record an Event. */
@FunctionalInterface
public interface StepWriter {

    Outcome write(Step.Write write) throws InterruptedException;
}
