package io.fleetgate.rollout.impact;

import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.rollout.change.ReleaseChange;
import io.fleetgate.rollout.chart.PausedCharts;
import io.fleetgate.rollout.conflict.Candidate;
import io.fleetgate.rollout.resolution.ResolvedFleet;
import io.fleetgate.rollout.resolution.ResolvedTarget;
import io.fleetgate.rollout.resolution.TargetResolution;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The change to the releases of one target.
 *
 * @param paused what the target runs before the change, if it is paused and that is known
 * @param lost releases whose unique names are no longer accepted, even if the target is paused
 * @param switched releases whose unique names are now deployed from another release
 */
public record Transition(
        ResolvedTarget before,
        ResolvedTarget after,
        Optional<PausedCharts> paused,
        List<Candidate> lost,
        List<Candidate> switched) {

    public static Transition of(ResolvedFleet base, ResolvedFleet overlay, ObjectKey target) {
        ResolvedTarget before = base.target(target);
        ResolvedTarget after = overlay.target(target);
        Map<String, Candidate> was = byUniqueName(before.resolution());
        List<Candidate> switched = new ArrayList<>();
        for (Candidate is : after.resolution().accepted()) {
            Candidate replaced = was.remove(is.uniqueName());
            if (replaced != null && !replaced.release().equals(is.release())) {
                switched.add(replaced);
            }
        }
        List<Candidate> lost = before.resolution().accepted().stream()
                .filter(candidate -> was.containsKey(candidate.uniqueName()))
                .toList();
        return new Transition(before, after, PausedCharts.of(base, target), lost, List.copyOf(switched));
    }

    /** What the target runs before the change. */
    TargetResolution running() {
        return paused.map(PausedCharts::running).orElse(before.resolution());
    }

    /** What changes on the target now. A paused target changes when it is unpaused. */
    List<ReleaseChange> changes() {
        return after.isPaused() ? List.of() : ReleaseChange.between(running(), after.resolution());
    }

    /** The releases that the target stops running now, without a replacement. */
    public List<Candidate> undeployed() {
        if (after.isPaused()) {
            return List.of();
        }
        return paused.isEmpty()
                ? lost
                : running().accepted().stream()
                        .filter(each ->
                                after.resolution().accepted(each.uniqueName()).isEmpty())
                        .toList();
    }

    /** The part of the change that waits until the target is unpaused. */
    List<ReleaseChange> waiting() {
        return after.isPaused() ? ReleaseChange.waiting(running(), before.resolution(), after.resolution()) : List.of();
    }

    public ObjectKey target() {
        return after.resolution().target();
    }

    /** Whether the rejections are unchanged, so that there is no new competition. */
    boolean hasSameRejections() {
        return before.resolution().rejected().equals(after.resolution().rejected());
    }

    static Map<String, Candidate> byUniqueName(TargetResolution resolution) {
        Map<String, Candidate> candidates = new HashMap<>();
        resolution.accepted().forEach(candidate -> candidates.put(candidate.uniqueName(), candidate));
        return candidates;
    }
}
