package io.fleetgate.rollout.impact;

import io.fleetgate.api.solar.ComponentVersionSpec;
import io.fleetgate.api.solar.ReleaseSpec;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.object.Part;
import io.fleetgate.core.store.Change;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.rollout.conflict.Candidate;
import io.fleetgate.rollout.content.ReleaseContent;
import io.fleetgate.rollout.resolution.ChangePredicate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds the applications that keep their unique name on a target but cannot be upgraded in place. */
public final class Reinstalls {
    private static final Part TARGET_NAMESPACE = Part.of("spec.targetNamespace");

    private final Snapshot before;
    private final Snapshot after;
    private final Map<Replacement, Set<Reinstall.Cause>> causes = new HashMap<>();
    private final SortedMap<String, Map<Reinstall.Cause, Set<ObjectKey>>> targets =
            new TreeMap<>(ObjectKey::compareBytes);

    /** Both keys are the same if the Release stays the winner. */
    private record Replacement(ObjectKey from, ObjectKey to) {}

    private Reinstalls(Snapshot before, Snapshot after) {
        this.before = before;
        this.after = after;
    }

    /**
     * Whether a change can cause a reinstall, from the change alone. Besides the changes that can move a winner, those are edits
     * of a Release's target namespace and of the name of a ComponentVersion's chart.
     */
    public static boolean arePossible(Change change) {
        return ChangePredicate.isPossible(change)
                || (change instanceof Change.Update(FleetObject<?> stored, FleetObject<?> updated)
                        && !stored.isTerminating()
                        && !updated.isTerminating()
                        && !editableIdentity(stored).equals(editableIdentity(updated)));
    }

    /**
     * The reinstalls on some targets, sorted by unique name and cause. Each pair of releases is compared once, however many
     * targets run it.
     *
     * @throws io.fleetgate.core.store.UndecidableException if the target namespace of an accepted Release cannot be read
     */
    public static List<Reinstall> of(Snapshot before, Snapshot after, Collection<Transition> transitions) {
        Reinstalls reinstalls = new Reinstalls(before, after);
        transitions.forEach(reinstalls::add);
        List<Reinstall> found = new ArrayList<>();
        reinstalls.targets.forEach((uniqueName, byCause) ->
                byCause.forEach((cause, targets) -> found.add(new Reinstall(uniqueName, cause, targets))));
        return List.copyOf(found);
    }

    private static String editableIdentity(FleetObject<?> object) {
        if (object.spec() instanceof ReleaseSpec release) {
            return release.targetNamespace();
        }
        return object.spec() instanceof ComponentVersionSpec version
                ? Reinstall.chartName(ReleaseContent.Chart.of(version))
                : "";
    }

    private void add(Transition transition) {
        if (transition.after().isPaused()) {
            return;
        }
        Map<String, Candidate> previous = Transition.byUniqueName(transition.running());
        for (Candidate next : transition.after().resolution().accepted()) {
            Candidate replaced = previous.get(next.uniqueName());
            if (replaced != null) {
                for (Reinstall.Cause cause : causes(transition, replaced, next)) {
                    targets.computeIfAbsent(next.uniqueName(), _ -> new EnumMap<>(Reinstall.Cause.class))
                            .computeIfAbsent(cause, _ -> new HashSet<>())
                            .add(transition.target());
                }
            }
        }
    }

    /** A paused target runs the chart of its task, whatever has become of the Release. */
    private Set<Reinstall.Cause> causes(Transition transition, Candidate old, Candidate next) {
        if (transition.paused().isEmpty()) {
            return causes.computeIfAbsent(
                    new Replacement(old.release(), next.release()),
                    _ -> Reinstall.causes(readable(before, old), readable(after, next)));
        }
        return transition.paused().get().charts().containsKey(old.release())
                ? Reinstall.causes(old.content(), readable(after, next))
                : Set.of();
    }

    /** Throws if the target namespace is malformed, because it must not count as empty. */
    private static ReleaseContent readable(Snapshot snapshot, Candidate candidate) {
        var _ = snapshot.requiring(TARGET_NAMESPACE).find(SolarKinds.RELEASE, candidate.release());
        return candidate.content();
    }
}
