package io.fleetgate.rollout.change;

import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.text.Count;
import io.fleetgate.rollout.conflict.Candidate;
import io.fleetgate.rollout.conflict.ReleaseContent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
            List<Object> releases = identity(change);
            ChangeDescription description = described.computeIfAbsent(releases, _ -> ChangeDescription.of(change));
            groups.computeIfAbsent(description, _ -> new TreeMap<>()).put(target, change);
        }));
        return groups.entrySet().stream()
                .map(group -> new Rollout(group.getKey(), group.getValue()))
                .toList();
    }

    /** Changes with one identity have one description. Paused targets can run different content of one Release. */
    private static List<Object> identity(ReleaseChange change) {
        return List.of(
                change.before().map(Rollout::identity),
                change.after().map(Rollout::identity),
                change instanceof ReleaseChange.Switch each ? each.aspects() : List.of());
    }

    /** Omits the values, which are costly to hash. */
    private static List<Object> identity(Candidate candidate) {
        ReleaseContent content = candidate.content();
        return List.of(
                candidate.release(),
                candidate.uniqueName(),
                content.component(),
                content.version(),
                content.chart(),
                content.targetNamespace());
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
