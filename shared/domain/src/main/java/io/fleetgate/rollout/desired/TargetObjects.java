package io.fleetgate.rollout.desired;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.fleetgate.api.solar.ReleaseBindingSpec;
import io.fleetgate.api.solar.RenderTaskSpec;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.api.solar.TargetSpec;
import io.fleetgate.core.condition.StatusDocument;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.rollout.binding.EffectiveBinding;
import io.fleetgate.rollout.binding.EffectiveBindings;
import io.fleetgate.rollout.binding.Lifecycle;
import io.fleetgate.rollout.binding.RolloutIndexes;
import io.fleetgate.rollout.chart.TargetCharts;
import io.fleetgate.rollout.chart.TargetRendering;
import io.fleetgate.rollout.chart.artifact.DesiredBinding;
import io.fleetgate.rollout.chart.artifact.RenderIndexes;
import io.fleetgate.rollout.chart.task.DesiredTask;
import io.fleetgate.rollout.chart.task.TaskPhase;
import io.fleetgate.rollout.desired.state.DesiredStatus;
import io.fleetgate.rollout.desired.state.ObjectState;
import io.fleetgate.rollout.reference.Finalizers;
import io.fleetgate.rollout.reference.Ownership;
import io.fleetgate.rollout.resolution.ResolvedTarget;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The desired state of one target and its ReleaseBindings, RenderTasks and RenderBindings. */
final class TargetObjects {
    private final DesiredState desiredState;
    private final Snapshot snapshot;
    private final ObjectKey key;
    private final Map<ObjectId, ObjectState> states = new HashMap<>();
    private final Set<ObjectKey> artifacts = new HashSet<>();

    private TargetObjects(DesiredState desiredState, ObjectKey key) {
        this.desiredState = desiredState;
        this.snapshot = desiredState.snapshot();
        this.key = key;
    }

    /** Computes the state of stored and future objects. The target need not exist. */
    static TargetObjects of(DesiredState desiredState, ObjectKey target) {
        TargetObjects objects = new TargetObjects(desiredState, target);
        Optional<TargetRendering> rendering = desiredState.rendering(target);
        objects.addTarget(rendering);
        objects.addBindings();
        objects.addRendered(rendering.flatMap(TargetRendering::rendered));
        return objects;
    }

    Map<ObjectId, ObjectState> states() {
        return states;
    }

    /** The artifacts that were or will be rendered for the target. Other targets may bind them too. */
    Set<ObjectKey> artifacts() {
        return artifacts;
    }

    private void addTarget(Optional<TargetRendering> rendering) {
        snapshot.find(SolarKinds.TARGET, key)
                .filter(target -> !Lifecycle.isGone(target))
                .ifPresent(target -> put(
                        SolarKinds.TARGET,
                        key,
                        new ObjectState.Stored(target, desiredStatus(target, rendering.orElseThrow()))));
    }

    private DesiredStatus desiredStatus(FleetObject<TargetSpec> target, TargetRendering rendering) {
        DesiredStatus desiredStatus =
                DesiredStatus.finalizers(Finalization.of(snapshot, target)).with(rendering.conditions());
        return rendering.bootstrapVersion().isEmpty()
                ? desiredStatus
                : desiredStatus.withField(
                        "bootstrapVersion", version(rendering.bootstrapVersion().getAsLong()));
    }

    /** Omitted when zero, as in the upstream API. */
    private static JsonNode version(long version) {
        return version == 0 ? MissingNode.getInstance() : StatusDocument.number(version);
    }

    private void addBindings() {
        ResolvedTarget target = desiredState.fleet().target(key);
        BindingAcceptance acceptance = new BindingAcceptance(desiredState, target.resolution());
        Set<ObjectKey> kept =
                target.bindings().stream().map(EffectiveBinding::key).collect(Collectors.toSet());
        for (FleetObject<ReleaseBindingSpec> binding :
                snapshot.readable().lookup(RolloutIndexes.BINDINGS_BY_TARGET, key)) {
            put(SolarKinds.RELEASE_BINDING, binding.key(), state(binding, kept, acceptance));
        }
        for (EffectiveBinding binding : target.bindings()) {
            if (binding instanceof EffectiveBinding.Kept(var stored, var adopter) && adopter.isPresent()) {
                DesiredStatus adopted =
                        desiredStatus(stored, acceptance).withOwners(Ownership.referencesTo(adopter.get()));
                put(SolarKinds.RELEASE_BINDING, stored.key(), new ObjectState.Stored(stored, adopted));
            } else if (binding instanceof EffectiveBinding.Created created) {
                put(
                        SolarKinds.RELEASE_BINDING,
                        created.key(),
                        ObjectState.created(new NewBinding(created, List.of(acceptance.of(created.key())))));
            }
        }
    }

    private ObjectState state(
            FleetObject<ReleaseBindingSpec> binding, Set<ObjectKey> kept, BindingAcceptance acceptance) {
        if (isWanted(binding, kept)) {
            return new ObjectState.Stored(binding, desiredStatus(binding, acceptance));
        }
        return ObjectState.deleted(binding);
    }

    private DesiredStatus desiredStatus(FleetObject<ReleaseBindingSpec> binding, BindingAcceptance acceptance) {
        return DesiredStatus.finalizers(Finalization.of(snapshot, binding)).with(List.of(acceptance.of(binding.key())));
    }

    /** Avoids a lookup: an effective binding without a foreign finalizer is already known to be desired. */
    private boolean isWanted(FleetObject<ReleaseBindingSpec> binding, Set<ObjectKey> kept) {
        return (kept.contains(binding.key()) && !Finalizers.hasForeign(binding))
                || EffectiveBindings.isWanted(snapshot, binding);
    }

    private void addRendered(Optional<TargetCharts> rendered) {
        for (FleetObject<RenderTaskSpec> task : snapshot.lookup(RenderIndexes.TASKS_BY_TARGET, key)) {
            put(SolarKinds.RENDER_TASK, task.key(), rendered.isEmpty() ? state(task) : ObjectState.deleted(task));
            RenderIndexes.artifacts(task).forEach(artifacts::add);
        }
        snapshot.lookup(RenderIndexes.BINDINGS_BY_TARGET, key).forEach(binding -> {
            put(
                    SolarKinds.RENDER_BINDING,
                    binding.key(),
                    rendered.isEmpty() ? ObjectState.asStored(binding) : ObjectState.deleted(binding));
            artifacts.add(RenderIndexes.artifact(binding));
        });
        rendered.ifPresent(this::addDesired);
    }

    private void addDesired(TargetCharts rendered) {
        rendered.tasks()
                .values()
                .forEach(task -> put(
                        SolarKinds.RENDER_TASK,
                        task.key(),
                        switch (task) {
                            case DesiredTask.Kept(var stored) -> state(stored);
                            case DesiredTask.Created(var wanted) -> ObjectState.created(new RenderDraft(wanted));
                            case DesiredTask.Replaced(var stored, var wanted) ->
                                Finalizers.hasForeign(stored)
                                        ? ObjectState.deleted(stored)
                                        : new ObjectState.Created(new RenderDraft(wanted), Optional.of(stored));
                        }));
        ArtifactDeletion deletion = new ArtifactDeletion(desiredState);
        rendered.bindings().values().stream()
                .filter(binding -> !(binding instanceof DesiredBinding.Created && deletion.isHeld(binding.artifact())))
                .forEach(binding -> put(
                        SolarKinds.RENDER_BINDING,
                        binding.key(),
                        switch (binding) {
                            case DesiredBinding.Kept(var stored) -> ObjectState.asStored(stored);
                            case DesiredBinding.Created(var created) -> ObjectState.created(new RenderDraft(created));
                            case DesiredBinding.Patched patched ->
                                new ObjectState.Stored(
                                        patched.stored(),
                                        DesiredStatus.unchanged(patched.stored())
                                                .withSpec(patched.writtenSpec()));
                        }));
        artifacts.addAll(rendered.artifacts().keySet());
    }

    /** The renderer owns a task's conditions. Only {@code status.phase} is derived here. */
    private static ObjectState state(FleetObject<RenderTaskSpec> task) {
        DesiredStatus desiredStatus = DesiredStatus.unchanged(task);
        return new ObjectState.Stored(
                task,
                task.isTerminating() || task.status().path("conditions").isEmpty()
                        ? desiredStatus
                        : desiredStatus.withField("phase", TextNode.valueOf(TaskPhase.of(task.status()))));
    }

    private void put(Kind<?> kind, ObjectKey name, ObjectState state) {
        states.put(new ObjectId(kind, name), state);
    }
}
