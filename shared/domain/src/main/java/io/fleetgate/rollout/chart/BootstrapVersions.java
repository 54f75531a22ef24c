package io.fleetgate.rollout.chart;

import io.fleetgate.api.solar.RenderTaskSpec;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.api.solar.status.TargetStatus;
import io.fleetgate.core.condition.ConditionType;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.NewObject;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.rollout.chart.artifact.Destination;
import io.fleetgate.rollout.chart.name.RenderNames;
import io.fleetgate.rollout.chart.task.Conditions;
import io.fleetgate.rollout.chart.task.RenderResult;
import io.fleetgate.rollout.chart.task.SpecEquality;
import io.fleetgate.rollout.chart.task.TaskState;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Numbers the bootstraps of a target. The current version is the highest in the target's status and tasks. The version
 * is incremented if the content differs, or cannot be compared because the task is gone. If the renderer finds a
 * version in the registry already, numbering continues above it.
 */
final class BootstrapVersions {
    private final Snapshot snapshot;
    private final Destination destination;
    private final OwnedTasks owned;
    private final boolean everStarted;
    private final long current;

    BootstrapVersions(Snapshot snapshot, Destination destination, OwnedTasks owned) {
        this.snapshot = snapshot;
        this.destination = destination;
        this.owned = owned;
        TargetStatus status = TargetStatus.of(destination.target().status());
        long largest = owned.bootstrapsByVersion().isEmpty()
                ? 0
                : owned.bootstrapsByVersion().lastKey();
        current = Math.max(0, Math.max(status.bootstrapVersion(), largest));
        everStarted = current > 0
                || !owned.bootstrapsByVersion().isEmpty()
                || status.conditions().stream()
                        .anyMatch(condition -> Conditions.isOf(condition, ConditionType.BOOTSTRAP_READY));
    }

    /** Whether the target has ever started or published a bootstrap. */
    boolean isEverStarted() {
        return everStarted;
    }

    /** Returns the bootstrap that installs the given contents. */
    BootstrapDecision decide(BootstrapContents contents) {
        TaskSpecs specs = new TaskSpecs(destination);
        Optional<FleetObject<RenderTaskSpec>> task = currentTask()
                .filter(stored -> RenderResult.takenVersion(stored).isEmpty())
                .filter(stored -> SpecEquality.areEqual(stored.spec(), specs.bootstrap(current, contents)));
        if (task.isPresent()) {
            return new BootstrapDecision.Current(current, task.get(), TaskState.of(task.get()));
        }
        if (destination.problem().isPresent()) {
            return new BootstrapDecision.Refused(destination.problem().get());
        }
        long next = next();
        return next < 0
                ? new BootstrapDecision.Refused("the bootstrap version " + current + " cannot be increased")
                : new BootstrapDecision.Next(
                        next, new NewObject<>(SolarKinds.RENDER_TASK, key(next), specs.bootstrap(next, contents)));
    }

    /** The next version whose task name is free; negative on overflow. */
    private long next() {
        long inRegistry = currentTask()
                .map(RenderResult::takenVersion)
                .orElseGet(OptionalLong::empty)
                .orElse(0);
        long next = everStarted ? Math.max(current, inRegistry) + 1 : 0;
        while (next >= 0 && snapshot.find(SolarKinds.RENDER_TASK, key(next)).isPresent()) {
            next++;
        }
        return next;
    }

    /** Ignores a terminating task. */
    private Optional<FleetObject<RenderTaskSpec>> currentTask() {
        return Optional.ofNullable(owned.bootstrapsByVersion().get(current)).filter(task -> !task.isTerminating());
    }

    private ObjectKey key(long version) {
        return destination.beside(RenderNames.bootstrapTask(destination.target().name(), version));
    }
}
