package io.fleetgate.plan;

import io.fleetgate.plan.applied.SetPlan;
import io.fleetgate.plan.rendered.Action;
import io.fleetgate.tenancy.preview.TenantPlan;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A plan in one line. Targets are always in it; prunes, configs and boundaries where anything happens to them. */
record Summary(Plan plan) {
    String line() {
        Stream<String> targets = Stream.of(
                counted(targets(TargetChange.GAIN), "target gains", "targets gain"),
                counted(targets(TargetChange.SWITCH), "switches", "switch"),
                counted(targets(TargetChange.LOSE), "loses", "lose"));
        Stream<String> others = Stream.of(
                counted(
                        plan.rendered().stream()
                                .filter(config -> !config.isUnchanged())
                                .count(),
                        "config renders otherwise",
                        "configs render otherwise"),
                counted(pruned(), "object pruned", "objects pruned"),
                counted(
                        plan.applied().stream()
                                .filter(set -> set.approval().isPresent())
                                .count(),
                        "prune waits for approval",
                        "prunes wait for approval"),
                counted(boundaries(TenantPlan::widens), "boundary widened", "boundaries widened"),
                counted(
                        boundaries(
                                tenant -> !tenant.widens() && !tenant.objects().isEmpty()),
                        "boundary changes",
                        "boundaries change"));
        return Stream.concat(targets, others.filter(part -> !part.startsWith("0")))
                .collect(Collectors.joining(", "));
    }

    /** Without a cluster to ask, what is rendered no more. */
    private long pruned() {
        return plan.applied().isEmpty()
                ? plan.rendered().stream()
                        .flatMap(config -> config.objects().shown().stream())
                        .filter(object -> object.action() == Action.DELETE)
                        .count()
                : plan.applied().stream()
                        .flatMap(SetPlan::rows)
                        .filter(row -> row.deed() == SetPlan.Deed.DELETE)
                        .count();
    }

    private long targets(TargetChange change) {
        return plan.targets().stream()
                .filter(target -> target.change() == change)
                .count();
    }

    private long boundaries(Predicate<TenantPlan> isMeant) {
        return plan.tenants().stream().filter(isMeant).count();
    }

    private static String counted(long count, String one, String many) {
        return count + " " + (count == 1 ? one : many);
    }
}
