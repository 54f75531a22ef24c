package io.fleetgate.rollout.explain;

import io.fleetgate.api.solar.ProfileSpec;
import io.fleetgate.api.solar.ReleaseSpec;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.rollout.binding.ProfileSelection;
import io.fleetgate.rollout.binding.SelectedTargets;
import io.fleetgate.rollout.change.ReleaseChange;
import io.fleetgate.rollout.change.Rollout;
import io.fleetgate.rollout.conflict.Candidate;
import io.fleetgate.rollout.resolution.ResolvedFleet;
import io.fleetgate.rollout.resolution.TargetsToResolve;
import io.fleetgate.rollout.selection.FilterParser;
import io.fleetgate.rollout.selection.ParsedFilter;
import io.fleetgate.rollout.selection.Selection;
import io.fleetgate.rollout.selection.TargetFilter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The targets that accept or reject a Profile or Release.
 *
 * @param note why a Profile binds nothing; otherwise empty
 * @param accepted sorted by target
 * @param rejected sorted by target
 * @param waiting selected targets without a binding because its name is taken, sorted by key
 * @param skipped the targets that a Profile selects but creates no binding for
 * @param stages the stages of a Profile, in order
 */
public record PlacementSummary(
        FleetObject<?> object,
        String note,
        List<Placement> accepted,
        List<Placement> rejected,
        List<ObjectKey> waiting,
        SortedMap<ObjectKey, Selection.Skipped> skipped,
        List<Stage> stages) {

    /** A stage of a Profile, and the targets in it. */
    public record Stage(String name, boolean isReached, List<ObjectKey> targets) {}

    /** The targets of a Profile. */
    public static PlacementSummary ofProfile(ResolvedFleet fleet, FleetObject<ProfileSpec> profile) {
        List<Placement> placements = placements(
                fleet,
                profile,
                outcome ->
                        outcome.binding().owner().filter(profile.key()::equals).isPresent());
        String note = note(profile);
        if (!note.isEmpty() || !(FilterParser.parse(profile.spec()) instanceof TargetFilter filter)) {
            return of(profile, note, placements);
        }
        SelectedTargets selected = SelectedTargets.of(fleet.snapshot(), profile, filter);
        Set<ObjectKey> waiting =
                selected.list(Selection.Bound.class::isInstance).keySet();
        placements.forEach(placement -> waiting.remove(placement.target()));
        SortedMap<ObjectKey, Selection.Skipped> skipped = new TreeMap<>();
        selected.list(Selection.Skipped.class::isInstance)
                .forEach((target, cause) -> skipped.put(target, (Selection.Skipped) cause));
        List<Stage> stages = filter.stages().stream()
                .map(stage -> new Stage(
                        stage.name(),
                        stage.isReached(),
                        List.copyOf(selected.list(each -> each.stage().equals(stage.name()))
                                .keySet())))
                .toList();
        return new PlacementSummary(
                profile, note, accepted(placements), rejected(placements), List.copyOf(waiting), skipped, stages);
    }

    /** The skipped targets, with those first that need attention, so that a long stage does not hide them. */
    public List<Map.Entry<ObjectKey, Selection.Skipped>> skippedInOrder() {
        return skipped.entrySet().stream()
                .sorted(Comparator.comparing(each -> each.getValue() instanceof Selection.LaterStage
                        || each.getValue() instanceof Selection.OutOfRange))
                .toList();
    }

    /** What the accepted bindings install, compared with what they displace. */
    public List<Rollout> rollouts() {
        Map<ObjectKey, List<ReleaseChange>> changes = new HashMap<>();
        for (Placement placement : accepted) {
            Candidate winner = placement.outcome().candidate().orElseThrow();
            changes.put(
                    placement.target(),
                    List.of(placement
                            .runnerUp()
                            .filter(other -> !other.release().equals(winner.release()))
                            .<ReleaseChange>map(other -> ReleaseChange.Switch.of(other, winner))
                            .orElseGet(() -> new ReleaseChange.Gain(winner))));
        }
        return Rollout.of(changes);
    }

    /** The targets that a Release is bound to. */
    public static PlacementSummary ofRelease(ResolvedFleet fleet, FleetObject<ReleaseSpec> release) {
        return of(
                release,
                "",
                placements(
                        fleet, release, outcome -> outcome.binding().release().equals(release.key())));
    }

    private static PlacementSummary of(FleetObject<?> object, String note, List<Placement> placements) {
        return new PlacementSummary(
                object,
                note,
                accepted(placements),
                rejected(placements),
                List.of(),
                Collections.emptySortedMap(),
                List.of());
    }

    private static List<Placement> accepted(List<Placement> placements) {
        return placements.stream()
                .filter(placement -> placement.outcome().isAccepted())
                .toList();
    }

    private static List<Placement> rejected(List<Placement> placements) {
        return placements.stream()
                .filter(placement -> !placement.outcome().isAccepted())
                .toList();
    }

    private static List<Placement> placements(
            ResolvedFleet fleet, FleetObject<?> object, Predicate<BindingOutcome> isMeant) {
        List<Placement> placements = new ArrayList<>();
        for (ObjectKey target : TargetsToResolve.of(fleet.snapshot(), object)) {
            TargetExplanation.of(fleet, target, 0).outcomes().stream()
                    .filter(isMeant)
                    .forEach(outcome -> placements.add(Placement.of(
                            fleet.target(target).resolution(),
                            outcome,
                            fleet.target(target).isPaused())));
        }
        return List.copyOf(placements);
    }

    private static String note(FleetObject<ProfileSpec> profile) {
        if (profile.isTerminating()) {
            return "it is being deleted together with its bindings";
        }
        if (ProfileSelection.release(profile).name().isEmpty()) {
            return "its spec.releaseRef.name is empty, so it creates no bindings";
        }
        return FilterParser.parse(profile.spec()) instanceof ParsedFilter.Invalid(var problems)
                ? "its selector is invalid, so it keeps its bindings and creates no new ones: "
                        + problems.getFirst().sentence()
                : "";
    }
}
