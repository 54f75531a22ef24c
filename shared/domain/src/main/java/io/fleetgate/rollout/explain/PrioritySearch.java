package io.fleetgate.rollout.explain;

import io.fleetgate.rollout.conflict.Candidate;
import io.fleetgate.rollout.conflict.ConflictResolver;
import io.fleetgate.rollout.conflict.Fallback;
import io.fleetgate.rollout.conflict.Loss;
import io.fleetgate.rollout.conflict.Winners;
import java.util.List;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Finds by binary search the lowest priority with which a loser wins. The outcome is monotonic, because a higher
 * priority only removes candidates that come first. It can change only at another candidate's priority or one above it.
 */
record PrioritySearch(List<Candidate> candidates, Fallback fallback, Candidate loser) {

    /** The lowest priority with which the loser is accepted. */
    OptionalInt toBeAccepted() {
        return lowest(winners -> winners.accepted().stream().anyMatch(this::isLoser));
    }

    /** The lowest priority with which the loser wins its unique name, ignoring anti-affinity. */
    OptionalInt toComeFirst() {
        return lowest(winners -> winners.losses().stream()
                .filter(loss -> isLoser(loss.loser()))
                .noneMatch(loss -> loss instanceof Loss.LowerPriority || loss instanceof Loss.TieBrokenByName));
    }

    private OptionalInt lowest(Predicate<Winners> isEnough) {
        List<Integer> priorities = List.copyOf(thresholds());
        int low = 0;
        int high = priorities.size();
        while (low < high) {
            int middle = (low + high) / 2;
            if (isEnough.test(resolvedWith(priorities.get(middle)))) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low < priorities.size() ? OptionalInt.of(priorities.get(low)) : OptionalInt.empty();
    }

    private SortedSet<Integer> thresholds() {
        SortedSet<Integer> thresholds = new TreeSet<>();
        for (Candidate candidate : candidates) {
            int priority = candidate.priority();
            if (priority > loser.priority()) {
                thresholds.add(priority);
            }
            if (priority >= loser.priority() && priority < Integer.MAX_VALUE) {
                thresholds.add(priority + 1);
            }
        }
        return thresholds;
    }

    /** The priority belongs to the release, so it changes for every binding of that release. */
    private Winners resolvedWith(int priority) {
        return ConflictResolver.resolve(
                candidates.stream()
                        .map(candidate -> candidate.release().equals(loser.release())
                                ? withPriority(candidate, priority)
                                : candidate)
                        .toList(),
                fallback);
    }

    private static Candidate withPriority(Candidate candidate, int priority) {
        return new Candidate(
                candidate.binding(),
                candidate.release(),
                candidate.uniqueName(),
                priority,
                candidate.labels(),
                candidate.antiAffinity(),
                candidate.content());
    }

    private boolean isLoser(Candidate candidate) {
        return candidate.binding().equals(loser.binding());
    }
}
