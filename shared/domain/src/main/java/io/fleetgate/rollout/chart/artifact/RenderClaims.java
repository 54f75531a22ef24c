package io.fleetgate.rollout.chart.artifact;

import io.fleetgate.api.solar.LocalReference;
import io.fleetgate.api.solar.ObjectReference;
import io.fleetgate.api.solar.RenderArtifactSpec;
import io.fleetgate.api.solar.RenderBindingSpec;
import io.fleetgate.api.solar.RenderTaskSpec;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.NewObject;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.rollout.chart.name.HashedName;
import io.fleetgate.rollout.chart.name.RenderNames;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Collects the RenderBindings and RenderArtifacts for the pushed charts of a target. */
public final class RenderClaims {
    private final Snapshot snapshot;
    private final Destination destination;
    private final SortedMap<ObjectKey, DesiredBinding> bindings = new TreeMap<>();
    private final SortedMap<ObjectKey, NewObject<RenderArtifactSpec>> artifacts = new TreeMap<>();

    public RenderClaims(Snapshot snapshot, Destination destination) {
        this.snapshot = snapshot;
        this.destination = destination;
    }

    public SortedMap<ObjectKey, DesiredBinding> bindings() {
        return bindings;
    }

    public SortedMap<ObjectKey, NewObject<RenderArtifactSpec>> artifacts() {
        return artifacts;
    }

    /** Claims the chart that a task has pushed. */
    public void claim(FleetObject<RenderTaskSpec> task) {
        for (ObjectKey artifact : RenderIndexes.artifacts(task)) {
            ObjectKey key = bindingKey(artifact.name());
            bindings.put(key, binding(key, artifact));
            artifacts.put(artifact, new NewObject<>(SolarKinds.RENDER_ARTIFACT, artifact, artifactSpec(task)));
        }
    }

    /** Keeps all stored RenderBindings of the target, because the cluster may still pull outdated charts. */
    public void keepStored() {
        for (FleetObject<RenderBindingSpec> stored : snapshot.lookup(
                RenderIndexes.BINDINGS_BY_TARGET, destination.target().key())) {
            if (!stored.isTerminating()) {
                bindings.putIfAbsent(stored.key(), new DesiredBinding.Kept(stored));
            }
        }
    }

    private ObjectKey bindingKey(String artifact) {
        String target = destination.target().name();
        return HashedName.choose(
                snapshot,
                SolarKinds.RENDER_BINDING,
                destination.beside(RenderNames.binding(artifact, target)),
                () -> destination.beside(RenderNames.longBinding(artifact, target)),
                stored -> {
                    String itsArtifact = stored.spec().renderArtifactRef().name();
                    String itsTarget = stored.spec().ownerName();
                    return !(itsArtifact.equals(artifact) && itsTarget.equals(target))
                            && stored.name().equals(RenderNames.binding(itsArtifact, itsTarget));
                });
    }

    private DesiredBinding binding(ObjectKey key, ObjectKey artifact) {
        RenderBindingSpec wanted = new RenderBindingSpec(
                new LocalReference(artifact.name()),
                SolarKinds.TARGET.name(),
                destination.target().name(),
                destination.target().namespace(),
                destination.registryRef());
        Optional<FleetObject<RenderBindingSpec>> stored = snapshot.find(SolarKinds.RENDER_BINDING, key);
        if (stored.isPresent()) {
            return stored.get().isTerminating() || isSame(stored.get().spec(), wanted)
                    ? new DesiredBinding.Kept(stored.get())
                    : new DesiredBinding.Patched(stored.get(), wanted);
        }
        return new DesiredBinding.Created(new NewObject<>(SolarKinds.RENDER_BINDING, key, wanted));
    }

    private boolean isSame(RenderBindingSpec stored, RenderBindingSpec wanted) {
        ObjectReference registry =
                ArtifactPin.localized(stored.registryRef(), destination.target().namespace());
        return wanted.equals(new RenderBindingSpec(
                stored.renderArtifactRef(), stored.ownerKind(), stored.ownerName(), stored.ownerNamespace(), registry));
    }

    private RenderArtifactSpec artifactSpec(FleetObject<RenderTaskSpec> task) {
        RenderTaskSpec pushed = task.spec();
        return new RenderArtifactSpec(
                pushed.baseURL(),
                pushed.repository(),
                pushed.tag(),
                task.name(),
                destination.registryRef(),
                new LocalReference(""),
                "",
                "",
                false,
                pushed.type());
    }
}
