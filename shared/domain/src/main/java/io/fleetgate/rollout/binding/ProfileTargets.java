package io.fleetgate.rollout.binding;

import io.fleetgate.api.solar.ProfileSpec;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.rollout.reference.References;
import io.fleetgate.rollout.selection.FilterParser;
import io.fleetgate.rollout.selection.ParsedFilter;
import io.fleetgate.rollout.selection.Selection;
import io.fleetgate.rollout.selection.TargetFilter;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The targets to which a Profile rolls out its release. Normally these are the targets that it binds, and those of unknown version that keep a binding. A Profile with an
 * invalid selector keeps its bindings, so its targets are those of the bindings.
 */
public record ProfileTargets(Predicate<ObjectKey> targets, int count) {

    /** Parses the selector once for all later lookups. */
    public static ProfileTargets of(Snapshot snapshot, FleetObject<ProfileSpec> profile) {
        return switch (FilterParser.parse(profile.spec())) {
            case TargetFilter filter -> {
                SelectedTargets selected = SelectedTargets.of(snapshot, profile, filter);
                Set<ObjectKey> kept = selected.list(Selection::keepsBindings).keySet().stream()
                        .filter(target -> !snapshot.lookup(
                                        RolloutIndexes.BINDINGS_BY_OWNED_TARGET, new OwnedTarget(profile.key(), target))
                                .isEmpty())
                        .collect(Collectors.toUnmodifiableSet());
                yield new ProfileTargets(
                        target -> kept.contains(target)
                                || ProfileSelection.decide(snapshot, profile, filter, target)
                                        instanceof Selection.Bound,
                        kept.size() + selected.count(Selection.Bound.class::isInstance));
            }
            case ParsedFilter.Invalid _ -> {
                Set<ObjectKey> bound = bound(snapshot, profile);
                yield new ProfileTargets(bound::contains, bound.size());
            }
        };
    }

    public boolean contains(ObjectKey target) {
        return targets.test(target);
    }

    private static Set<ObjectKey> bound(Snapshot snapshot, FleetObject<ProfileSpec> profile) {
        return snapshot.lookup(RolloutIndexes.BINDINGS_BY_PROFILE, profile.key()).stream()
                .filter(binding -> EffectiveBindings.fulfils(profile, binding))
                .map(References::target)
                .filter(target -> Lifecycle.stayingTarget(snapshot, target).isPresent())
                .collect(Collectors.toUnmodifiableSet());
    }
}
