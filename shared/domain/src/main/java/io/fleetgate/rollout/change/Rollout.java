package io.fleetgate.rollout.change;

import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.text.Count;
import io.fleetgate.rollout.conflict.Candidate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The targets that have the same outcome.
 *
 * @param changes the change of each target, by target
 */
public record Rollout(ChangeDescription description, SortedMap<ObjectKey, ReleaseChange> changes) {

    /** Groups the changes of targets, the most severe outcome first. */
    public static List<Rollout> of(Map<ObjectKey, List<ReleaseChange>> changesByTarget) {
        Map<List<Object>, ChangeDescription> described = new HashMap<>();
        Map<ChangeDescription, SortedMap<ObjectKey, ReleaseChange>> groups =
                new TreeMap<>(ChangeDescription.MOST_SEVERE_FIRST);
        changesByTarget.forEach((target, changes) -> changes.forEach(change -> {
            List<Object> releases = List.of(identity(change.before()), identity(change.after()));
            ChangeDescription description = described.computeIfAbsent(releases, _ -> ChangeDescription.of(change));
            groups.computeIfAbsent(description, _ -> new TreeMap<>()).put(target, change);
        }));
        return groups.entrySet().stream()
                .map(group -> new Rollout(group.getKey(), group.getValue()))
                .toList();
    }

    /** A description depends on the two candidates, but not on their bindings, which differ from target to target. */
    private static List<Object> identity(Optional<Candidate> candidate) {
        return candidate
                .map(each -> List.<Object>of(each.release(), each.uniqueName(), each.content()))
                .orElse(List.of());
    }

    /** Such as {@code kyverno 1.0.0 → 2.0.0 on 1,000 targets}. */
    public String text() {
        return description.on(changes.size());
    }

    /** The first switches of some rollouts in one phrase; empty if there is none. */
    public static String switches(List<Rollout> rollouts, int max) {
        List<String> all = rollouts.stream()
                .filter(rollout -> rollout.description().type() == TargetChange.SWITCH)
                .map(Rollout::text)
                .toList();
        String first = all.stream().limit(max).collect(Collectors.joining("; "));
        return all.size() > max ? first + "; " + Count.of(all.size() - max, "more switch", "more switches") : first;
    }
}
