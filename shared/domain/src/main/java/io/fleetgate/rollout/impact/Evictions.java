package io.fleetgate.rollout.impact;

import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.rule.policy.Rule;
import io.fleetgate.rollout.conflict.Candidate;
import io.fleetgate.rollout.resolution.Rejection;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Warns when a change displaces an accepted release of another namespace. A release whose binding was removed does not
 * count as evicted.
 */
final class Evictions {
    private Evictions() {}

    static void find(ChangeImpact impact, Consumer<ImpactWarning> found) {
        String own = impact.change().key().namespace();
        TargetSummary evicted = new TargetSummary();
        for (Transition transition : impact.transitions()) {
            Set<ObjectKey> losers = losers(transition);
            gone(transition)
                    .map(Candidate::release)
                    .filter(release -> !release.namespace().equals(own) && losers.contains(release))
                    .forEach(release -> evicted.add(release.toString(), transition.target()));
        }
        if (!evicted.isEmpty()) {
            found.accept(new ImpactWarning(
                    Rule.TENANT_EVICTION,
                    Reason.TENANT_EVICTED,
                    "evicts another tenant's release on " + evicted.count() + ": " + evicted.names() + " from "
                            + evicted.targetNames(),
                    "lower the priority, or agree with the other namespace"));
        }
    }

    private static Stream<Candidate> gone(Transition transition) {
        return Stream.concat(transition.lost().stream(), transition.switched().stream());
    }

    private static Set<ObjectKey> losers(Transition transition) {
        return transition.after().resolution().rejected().stream()
                .filter(rejection -> rejection.by().isPresent())
                .map(Rejection::release)
                .collect(Collectors.toSet());
    }
}
