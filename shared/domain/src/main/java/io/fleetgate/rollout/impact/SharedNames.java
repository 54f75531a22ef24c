package io.fleetgate.rollout.impact;

import io.fleetgate.api.solar.ComponentVersionSpec;
import io.fleetgate.api.solar.ReleaseSpec;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.rule.policy.Rule;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.core.text.PrintableText;
import io.fleetgate.rollout.conflict.Candidate;
import io.fleetgate.rollout.reference.References;
import io.fleetgate.rollout.resolution.TargetResolution;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Warns when a change makes releases compete for a unique name that at least one of them inherits from its component.
 * Either one release sets the name and the other inherits it, or both inherit it from components in different
 * namespaces. If both set the name, the competition is intended.
 */
final class SharedNames {
    private final Snapshot overlay;
    private final Map<Pair, TargetSummary> pairs = new TreeMap<>();

    private record Pair(String uniqueName, ObjectKey first, ObjectKey second) implements Comparable<Pair> {
        private static final Comparator<Pair> ORDER =
                Comparator.comparing(Pair::first).thenComparing(Pair::second).thenComparing(Pair::uniqueName);

        @Override
        public int compareTo(Pair other) {
            return ORDER.compare(this, other);
        }
    }

    private SharedNames(Snapshot overlay) {
        this.overlay = overlay;
    }

    static void find(ChangeImpact impact, Consumer<ImpactWarning> found) {
        SharedNames names = new SharedNames(impact.overlay().snapshot());
        impact.transitions().forEach(names::add);
        names.pairs.forEach((pair, summary) -> found.accept(names.warning(pair, summary)));
    }

    private void add(Transition transition) {
        if (transition.hasSameRejections()) {
            return;
        }
        Map<String, List<Candidate>> after = competitors(transition.after().resolution());
        Map<String, List<Candidate>> before = new HashMap<>();
        after.forEach((uniqueName, competitors) -> {
            for (Candidate competitor : competitors.subList(1, competitors.size())) {
                Pair pair = new Pair(uniqueName, competitors.getFirst().release(), competitor.release());
                if (!isIntended(pair)) {
                    if (before.isEmpty()) {
                        before.putAll(competitors(transition.before().resolution()));
                    }
                    if (!competed(before.getOrDefault(uniqueName, List.of()), pair)) {
                        pairs.computeIfAbsent(pair, _ -> new TargetSummary()).add(uniqueName, transition.target());
                    }
                }
            }
        });
    }

    /** The candidates of each unique name that has several, winner first. */
    private static Map<String, List<Candidate>> competitors(TargetResolution resolution) {
        Map<String, List<Candidate>> competitors =
                resolution.candidates().stream().collect(Collectors.groupingBy(Candidate::uniqueName));
        competitors.values().removeIf(candidates -> candidates.size() < 2);
        return competitors;
    }

    private static boolean competed(List<Candidate> before, Pair pair) {
        List<ObjectKey> releases = before.stream().map(Candidate::release).toList();
        return releases.contains(pair.first()) && releases.contains(pair.second());
    }

    private boolean isIntended(Pair pair) {
        boolean firstSetsIt = setsIt(pair.first());
        return firstSetsIt == setsIt(pair.second())
                && (firstSetsIt || component(pair.first()).equals(component(pair.second())));
    }

    private boolean setsIt(ObjectKey release) {
        return overlay.find(SolarKinds.RELEASE, release)
                .filter(found -> !found.spec().uniqueName().isEmpty())
                .isPresent();
    }

    private Optional<ObjectKey> component(ObjectKey release) {
        return overlay.find(SolarKinds.RELEASE, release).flatMap(this::component);
    }

    private Optional<ObjectKey> component(FleetObject<ReleaseSpec> release) {
        Optional<FleetObject<ComponentVersionSpec>> version =
                overlay.find(SolarKinds.COMPONENT_VERSION, References.componentVersion(release));
        return version.map(found ->
                new ObjectKey(found.namespace(), found.spec().componentRef().name()));
    }

    private ImpactWarning warning(Pair pair, TargetSummary summary) {
        return new ImpactWarning(
                Rule.DUPLICATE_OUTPUT_NAMES,
                Reason.SHARED_UNIQUE_NAME,
                PrintableText.plain(pair.uniqueName()) + " is the name of " + pair.first() + " and of "
                        + pair.second() + " " + summary.where() + "; " + byDefault(pair)
                        + " it by default, from the component",
                "set spec.uniqueName in both");
    }

    private String byDefault(Pair pair) {
        if (setsIt(pair.first())) {
            return pair.second() + " has";
        }
        return setsIt(pair.second()) ? pair.first() + " has" : "both have";
    }
}
