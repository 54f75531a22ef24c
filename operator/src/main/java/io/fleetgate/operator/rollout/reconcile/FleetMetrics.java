package io.fleetgate.operator.rollout.reconcile;

import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.condition.ConditionReason;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.store.Projection;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.rollout.resolution.RejectionReason;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/** Gauges for the state of the fleet. */
public final class FleetMetrics {
    private FleetMetrics() {}

    /**
     * Registers the gauges.
     *
     * @param store supplies snapshots that maintain {@link FleetCounts#all}
     */
    public static void addTo(MeterRegistry registry, Supplier<Snapshot> store) {

        for (String reason : reasons()) {
            Gauge.builder(
                            "fleetgate.operator.bindings",
                            () -> number(store, FleetCounts.BINDINGS, tally -> tally.of(reason)))
                    .description("ReleaseBindings by the reason of their Accepted condition")
                    .tag("reason", reason)
                    .register(registry);
        }
        for (Kind<?> kind : SolarKinds.ALL) {
            Gauge.builder(
                            "fleetgate.operator.deletion.blocked",
                            () -> number(store, FleetCounts.deletions(kind), FleetCounts::blocked))
                    .description("Terminating objects whose deletion is blocked")
                    .tag("kind", kind.name())
                    .register(registry);
        }
    }

    private static Set<String> reasons() {
        Set<String> reasons = new TreeSet<>();
        reasons.add(ConditionReason.ACCEPTED.wireName());
        reasons.add(ConditionReason.TARGET_NOT_FOUND.wireName());
        for (RejectionReason reason : RejectionReason.values()) {
            reasons.add(reason.wireName());
        }
        return reasons;
    }

    /** Returns NaN rather than zero while the kind is not synced. */
    private static double number(Supplier<Snapshot> store, Projection<Tally> projection, ToIntFunction<Tally> count) {
        try {
            return count.applyAsInt(store.get().readable().value(projection));
        } catch (UndecidableException e) {
            return Double.NaN;
        }
    }
}
