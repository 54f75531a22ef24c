package io.fleetgate.rollout.impact;

import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.rule.policy.Rule;
import io.fleetgate.rollout.conflict.Candidate;
import io.fleetgate.rollout.resolution.Rejection;
import io.fleetgate.rollout.resolution.TargetResolution;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Warns about new pairs of releases with equal priority, where the binding names decide the winner. */
final class Ties {
    private final Map<Tie, TargetSummary> ties = new TreeMap<>();

    private record Tie(ObjectKey winner, ObjectKey loser, int priority) implements Comparable<Tie> {
        private static final Comparator<Tie> ORDER =
                Comparator.comparing(Tie::winner).thenComparing(Tie::loser).thenComparingInt(Tie::priority);

        @Override
        public int compareTo(Tie other) {
            return ORDER.compare(this, other);
        }
    }

    private Ties() {}

    static void find(ChangeImpact impact, Consumer<ImpactWarning> found) {
        Ties ties = new Ties();
        impact.transitions().forEach(ties::add);
        ties.ties.forEach((tie, summary) -> found.accept(warning(impact.change().kind(), tie, summary)));
    }

    private void add(Transition transition) {
        if (transition.hasSameRejections()) {
            return;
        }
        List<Tie> after = ties(transition.after().resolution());
        if (after.isEmpty()) {
            return;
        }
        Set<Tie> before = new HashSet<>(ties(transition.before().resolution()));
        after.stream()
                .filter(tie -> !before.contains(tie))
                .forEach(tie ->
                        ties.computeIfAbsent(tie, _ -> new TargetSummary()).add("", transition.target()));
    }

    private static List<Tie> ties(TargetResolution resolution) {
        List<Tie> ties = new ArrayList<>();
        Map<ObjectKey, Candidate> byBinding = new HashMap<>();
        for (Rejection rejection : resolution.rejected()) {
            if (rejection.by().isPresent() && rejection.candidate().isPresent()) {
                if (byBinding.isEmpty()) {
                    resolution.candidates().forEach(candidate -> byBinding.put(candidate.binding(), candidate));
                }
                Candidate loser = rejection.candidate().get();
                Candidate winner = byBinding.get(rejection.by().get());
                if (winner != null && isTie(winner, loser)) {
                    ties.add(new Tie(winner.release(), loser.release(), loser.priority()));
                }
            }
        }
        return ties;
    }

    /** A tie between two bindings of one release is harmless, because both deploy the same content. */
    private static boolean isTie(Candidate winner, Candidate loser) {
        return winner.priority() == loser.priority() && !winner.release().equals(loser.release());
    }

    private static ImpactWarning warning(Kind<?> changed, Tie tie, TargetSummary summary) {
        return new ImpactWarning(
                Rule.PRIORITY_TIES,
                Problem.warning(
                        changed.equals(SolarKinds.RELEASE) ? "spec.priority" : "",
                        Reason.PRIORITY_TIE,
                        "Release " + tie.winner() + " comes before " + tie.loser() + " by name only, " + summary.where()
                                + "; both have priority " + tie.priority(),
                        "give them different priorities"));
    }
}
