package io.fleetgate.cluster.live;

import io.fleetgate.apply.Owner;
import io.fleetgate.apply.live.ClusterView;
import io.fleetgate.cluster.read.ApiServer;
import io.fleetgate.cluster.watch.ReadTimes;
import io.fleetgate.plan.applied.LiveCluster;
import io.fleetgate.plan.applied.SetPlan;
import io.fleetgate.store.Allowance;
import io.fleetgate.tenancy.Tenancy;
import java.util.function.Function;

/** The cluster for dry-runs: what a plan looks at is read for that plan, as the operator reads it, and then let go. */
public record PreviewedCluster(ApiServer server, ReadTimes times, Tenancy tenancy) implements LiveCluster {
    @Override
    public SetPlan plan(Owner owner, Allowance time, Function<ClusterView, SetPlan> planner) {
        try (LiveInformers informers = new LiveInformers(server, times, tenancy, _ -> {})) {
            return planner.apply(informers.read(owner, time));
        }
    }
}
