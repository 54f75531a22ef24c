package io.fleetgate.rollout.impact;

import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Change;
import io.fleetgate.core.store.ChangeSet;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.rollout.resolution.ResolvedFleet;
import io.fleetgate.rollout.resolution.TargetsToResolve;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;

/**
 * A change and the state of every affected target before and after it.
 *
 * @param transitions sorted by target; includes targets that do not change
 */
public record ChangeImpact(Change change, ResolvedFleet base, ResolvedFleet overlay, List<Transition> transitions) {
    private static final Set<Kind<?>> LOOKED_UP = Set.of(SolarKinds.TARGET, SolarKinds.RELEASE_BINDING);

    /**
     * The targets that a change can affect, sorted. For a Target or binding the lookup ignores the deadline, so that a
     * change to one target never fails on a limit meant for fleet-wide changes.
     */
    public static SortedSet<ObjectKey> reach(ResolvedFleet base, ResolvedFleet overlay, Change change) {
        Deadline deadline = LOOKED_UP.contains(change.kind()) ? Deadline.UNLIMITED : base.deadline();
        return TargetsToResolve.of(base.snapshot(), ChangeSet.of(change), overlay.snapshot(), deadline);
    }

    /** Computes the impact of a change on the given targets. */
    public static ChangeImpact of(
            ResolvedFleet base, ResolvedFleet overlay, Change change, Collection<ObjectKey> affected) {
        return new ChangeImpact(
                change,
                base,
                overlay,
                affected.stream()
                        .map(target -> Transition.of(base, overlay, target))
                        .toList());
    }
}
