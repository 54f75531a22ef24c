package io.fleetgate.rollout.change;

import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.rollout.conflict.Candidate;
import io.fleetgate.rollout.content.ReleaseContent;
import io.fleetgate.rollout.content.ReleaseSettings;
import io.fleetgate.rollout.resolution.TargetResolution;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What changes on one target under one unique name. */
public sealed interface ReleaseChange {

    /** The unique name is no longer deployed. */
    record Lose(Candidate from) implements ReleaseChange {}

    /** The unique name is newly deployed. */
    record Gain(Candidate to) implements ReleaseChange {}

    /**
     * The unique name stays, with another Release or other content.
     *
     * @param aspects in the order of the enum
     */
    record Switch(Candidate from, Candidate to, List<Aspect> aspects, List<ReleaseSettings.Difference> settings)
            implements ReleaseChange {

        /** Compares two candidates for one unique name. Both lists are empty if nothing differs. */
        public static Switch of(Candidate from, Candidate to) {
            return new Switch(
                    from,
                    to,
                    Stream.of(Aspect.values())
                            .filter(aspect -> aspect.differs(from, to))
                            .toList(),
                    from.content().settingsDifferences(to.content()));
        }

        /** The names of the aspects and settings that differ. */
        public List<String> changed() {
            return Stream.concat(
                            aspects.stream().map(Aspect::wireName),
                            settings.stream().map(ReleaseSettings.Difference::field))
                    .toList();
        }

        /**
         * The tag of a ComponentVersion appears in no chart, so a change of it alone counts only if the chart is
         * unknown.
         */
        private boolean reachesTheTarget() {
            return !settings.isEmpty()
                    || (aspects.equals(List.of(Aspect.VERSION))
                            ? to.content().chart().equals(ReleaseContent.Chart.UNKNOWN)
                            : !aspects.isEmpty());
        }

        /** Whether the same component gets an older version or an older chart. */
        public boolean isDowngrade() {
            ReleaseContent old = from.content();
            ReleaseContent next = to.content();
            return !aspects.contains(Aspect.COMPONENT)
                    && (Versions.isDowngrade(old.version(), next.version())
                            || (Aspect.isSameRepository(old.chart(), next.chart())
                                    && Versions.isDowngrade(
                                            old.chart().tag(), next.chart().tag())));
        }
    }

    /** The changes from one state of a target to another, sorted by unique name. */
    static List<ReleaseChange> between(TargetResolution before, TargetResolution after) {
        if (before.accepted().equals(after.accepted())) {
            return List.of();
        }
        Map<String, Candidate> previous = new HashMap<>();
        before.accepted().forEach(candidate -> previous.put(candidate.uniqueName(), candidate));
        List<ReleaseChange> changes = new ArrayList<>();
        for (Candidate next : after.accepted()) {
            Candidate old = previous.remove(next.uniqueName());
            if (old == null) {
                changes.add(new Gain(next));
            } else if (!old.equals(next)) {
                Optional.of(Switch.of(old, next))
                        .filter(Switch::reachesTheTarget)
                        .ifPresent(changes::add);
            }
        }
        previous.values().forEach(old -> changes.add(new Lose(old)));
        changes.sort(Comparator.comparing(ReleaseChange::uniqueName, ObjectKey::compareBytes));
        return List.copyOf(changes);
    }

    /**
     * The changes that wait for a paused target, under the unique names that differ between two of its desired states.
     *
     * @param running what the target has run since it was paused
     */
    static List<ReleaseChange> waiting(TargetResolution running, TargetResolution before, TargetResolution after) {
        Set<String> touched =
                between(before, after).stream().map(ReleaseChange::uniqueName).collect(Collectors.toSet());
        return between(running, after).stream()
                .filter(change -> touched.contains(change.uniqueName()))
                .toList();
    }

    default TargetChange type() {
        return switch (this) {
            case Lose _ -> TargetChange.LOSE;
            case Switch _ -> TargetChange.SWITCH;
            case Gain _ -> TargetChange.GAIN;
        };
    }

    /** What ran before; empty for a gain. */
    default Optional<Candidate> before() {
        return switch (this) {
            case Lose change -> Optional.of(change.from());
            case Switch change -> Optional.of(change.from());
            case Gain _ -> Optional.empty();
        };
    }

    /** What runs afterwards; empty for a loss. */
    default Optional<Candidate> after() {
        return switch (this) {
            case Lose _ -> Optional.empty();
            case Switch change -> Optional.of(change.to());
            case Gain change -> Optional.of(change.to());
        };
    }

    default String uniqueName() {
        return after().or(this::before).orElseThrow().uniqueName();
    }
}
