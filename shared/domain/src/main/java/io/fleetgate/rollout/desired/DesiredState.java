package io.fleetgate.rollout.desired;

import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.condition.ConditionState;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.rollout.binding.Lifecycle;
import io.fleetgate.rollout.chart.ReleaseInputs;
import io.fleetgate.rollout.chart.RenderedCharts;
import io.fleetgate.rollout.chart.TargetCharts;
import io.fleetgate.rollout.chart.TargetRendering;
import io.fleetgate.rollout.conflict.Candidate;
import io.fleetgate.rollout.desired.state.DesiredStatus;
import io.fleetgate.rollout.desired.state.ObjectState;
import io.fleetgate.rollout.resolution.ResolvedFleet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Computes the desired state of fleet objects on demand. It caches the full rendering of the most recent target only,
 * and for other targets just the charts that targets share.
 */
public final class DesiredState {
    private final ResolvedFleet fleet;
    private final ReleaseInputs inputs;
    private final Map<ObjectKey, ConditionState> acceptances = new HashMap<>();
    private final Map<ObjectKey, Optional<RenderedCharts>> charts = new HashMap<>();
    private @Nullable ObjectKey renderedLast;
    private Optional<TargetRendering> lastRendering = Optional.empty();

    public DesiredState(ResolvedFleet fleet) {
        this.fleet = fleet;
        this.inputs = new ReleaseInputs(fleet.snapshot());
    }

    /**
     * The desired state for one reconcile key. For a target, even one that does not exist, this includes its
     * ReleaseBindings, RenderTasks and RenderBindings.
     */
    public SortedMap<ObjectId, ObjectState> of(ObjectId id) {
        SortedMap<ObjectId, ObjectState> states = new TreeMap<>();
        if (id.kind().equals(SolarKinds.TARGET)) {
            states.putAll(TargetObjects.of(this, id.key()).states());
            states.putIfAbsent(id, ObjectState.ABSENT);
        } else if (id.kind().equals(SolarKinds.RENDER_ARTIFACT)) {
            states.put(id, new DesiredArtifacts(this).of(id.key()));
        } else {
            states.put(id, standalone(id));
        }
        return explained(states);
    }

    SortedMap<ObjectId, ObjectState> explained(SortedMap<ObjectId, ObjectState> states) {
        DeletionBlock block = new DeletionBlock(this);
        states.replaceAll((_, state) -> FleetReadiness.addedTo(this, block.explain(state)));
        return states;
    }

    /** The charts that a target binds; empty if its stored objects stay unchanged. */
    Optional<RenderedCharts> charts(ObjectKey target) {
        Optional<RenderedCharts> known = charts.get(target);
        return known == null ? chartsOf(target, rendering(target)) : known;
    }

    /** The rendering of a target; empty if the target does not exist. */
    public Optional<TargetRendering> rendering(ObjectKey target) {
        if (!target.equals(renderedLast)) {
            lastRendering =
                    snapshot().find(SolarKinds.TARGET, target).map(found -> TargetRendering.of(fleet, inputs, found));
            renderedLast = target;
            chartsOf(target, lastRendering);
        }
        return lastRendering;
    }

    private Optional<RenderedCharts> chartsOf(ObjectKey target, Optional<TargetRendering> rendering) {
        return charts.computeIfAbsent(
                target, _ -> rendering.flatMap(TargetRendering::rendered).map(TargetCharts::charts));
    }

    /** The condition of a binding that is accepted. It is the same for all bindings of one Release. */
    ConditionState accepted(Candidate winner) {
        return acceptances.computeIfAbsent(winner.release(), _ -> BindingAcceptance.accepted(winner));
    }

    public ResolvedFleet fleet() {
        return fleet;
    }

    public Snapshot snapshot() {
        return fleet.snapshot();
    }

    /** The desired state of an object that belongs to no single target. */
    ObjectState standalone(ObjectId id) {
        return snapshot()
                .find(id.kind(), id.key())
                .filter(object -> Lifecycle.stays(snapshot(), object))
                .<ObjectState>map(object -> new ObjectState.Stored(object, desiredStatus(id.kind(), object)))
                .orElse(ObjectState.ABSENT);
    }

    private DesiredStatus desiredStatus(Kind<?> kind, FleetObject<?> object) {
        if (kind.equals(SolarKinds.PROFILE)) {
            return DesiredProfile.of(snapshot(), SolarKinds.PROFILE.cast(object));
        } else if (kind.equals(SolarKinds.RELEASE)) {
            return DesiredRelease.of(snapshot(), SolarKinds.RELEASE.cast(object));
        } else if (kind.equals(SolarKinds.REGISTRY_BINDING)) {
            return DesiredRegistryBinding.of(snapshot(), SolarKinds.REGISTRY_BINDING.cast(object));
        }
        return DesiredStatus.finalizers(Finalization.of(snapshot(), object));
    }
}
