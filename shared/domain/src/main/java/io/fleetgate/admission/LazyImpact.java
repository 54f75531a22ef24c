package io.fleetgate.admission;

import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.store.Change;
import io.fleetgate.rollout.blastradius.BlastRadius;
import io.fleetgate.rollout.impact.ChangeImpact;
import io.fleetgate.rollout.impact.Deployments;
import io.fleetgate.rollout.impact.ImpactWarning;
import io.fleetgate.rollout.impact.Reinstall;
import io.fleetgate.rollout.impact.Reinstalls;
import io.fleetgate.rollout.resolution.ResolvedFleet;
import java.util.List;
import java.util.SortedSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The impact of a change on the fleet, computed on first use. */
final class LazyImpact {
    private final ResolvedFleet base;
    private final ResolvedFleet alone;
    private final ResolvedFleet together;
    private final Change change;

    private @Nullable SortedSet<ObjectKey> reach;
    private @Nullable ChangeImpact impactAlone;
    private @Nullable ChangeImpact impactTogether;

    /**
     * Creates the impact.
     *
     * @param alone the base with only this change applied
     * @param together the base with the whole change set applied; the same instance if there is no other change
     */
    LazyImpact(ResolvedFleet base, ResolvedFleet alone, ResolvedFleet together, Change change) {
        this.base = base;
        this.alone = alone;
        this.together = together;
        this.change = change;
    }

    List<ImpactWarning> warnings() {
        return ImpactWarning.all(impactTogether());
    }

    List<Problem> deployments() {
        return Deployments.of(impactTogether());
    }

    Stream<Problem> reinstalls() {
        return Reinstalls.of(
                        base.snapshot(), together.snapshot(), impactTogether().transitions())
                .stream()
                .map(Reinstall::problem);
    }

    /** Checks the blast radius. Targets are resolved only if the change affects enough of them to exceed it. */
    List<Problem> blastRadius(BlastRadius radius) {
        return radius.canBeExceeded(reach().size()) ? radius.problems(impactAlone(), impactTogether()) : List.of();
    }

    private SortedSet<ObjectKey> reach() {
        if (reach == null) {
            reach = ChangeImpact.reach(base, alone, change);
        }
        return reach;
    }

    private ChangeImpact impactAlone() {
        if (impactAlone == null) {
            impactAlone = ChangeImpact.of(base, alone, change, reach());
        }
        return impactAlone;
    }

    private ChangeImpact impactTogether() {
        if (impactTogether == null) {
            impactTogether = alone == together
                    ? impactAlone()
                    : ChangeImpact.of(base, together, change, ChangeImpact.reach(base, together, change));
        }
        return impactTogether;
    }
}
