package io.fleetgate.operator.runtime.leader;

import io.fleetgate.operator.runtime.gateway.Fence;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;

/**
 * Tracks whether this replica is the leader. As a fence, it is open only while no other replica can be the leader,
 * regardless of whether the listener has been notified yet.
 */
public interface Leadership extends Fence, AutoCloseable {

    /** Joins the election. Call it once. */
    void start(LeadershipListener listener);

    boolean isLeading();

    /** The number of times this replica has become the leader. */
    long terms();

    /** The reasons why this replica could not become the leader, one line each. */
    List<String> missing();

    /** Registers the metrics of this replica's leadership. */
    default void measure(MeterRegistry registry) {
        Gauge.builder("fleetgate.operator.leader", () -> isLeading() ? 1 : 0)
                .description("1 while this replica is the leader.")
                .register(registry);
        FunctionCounter.builder("fleetgate.operator.leader.tenures", this, Leadership::terms)
                .description("Number of times this replica became the leader.")
                .register(registry);
    }

    /** Stops leading, waits for the listener, and releases the Lease so that another replica can take over at once. */
    @Override
    void close();
}
