package io.fleetgate.rollout.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.object.Part;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.core.write.Step;
import io.fleetgate.core.write.StepType;
import io.fleetgate.rollout.desired.DesiredState;
import io.fleetgate.rollout.desired.state.ObjectState;
import io.fleetgate.rollout.reference.Finalizers;
import io.fleetgate.rollout.resolution.ResolvedFleet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Computes the next writes for a reconcile key. The difference between stored and desired state determines the writes.
 * {@link WriteOrder} and {@link FinalizerOrder} determine which of them have to wait.
 */
public final class Reconciliation {
    private final DesiredState desiredState;
    private final Snapshot snapshot;
    private final WriteOrder order;
    private final FinalizerOrder finalizers;
    private final TagOrder tags;

    /**
     * Prepares to reconcile a fleet. A malformed object blocks only the keys that may depend on it.
     *
     * @throws io.fleetgate.core.store.UndecidableException if a kind is not synced, in which case nothing is written
     */
    public Reconciliation(ResolvedFleet fleet) {
        this.desiredState = new DesiredState(fleet);
        this.snapshot = fleet.snapshot();
        SolarKinds.ALL.forEach(snapshot::requireComplete);
        this.order = new WriteOrder(fleet);
        this.finalizers = new FinalizerOrder(desiredState);
        this.tags = new TagOrder(snapshot);
    }

    /**
     * Returns the writes for one key. For a target, even one that does not exist, they include its bindings and
     * rendered objects. There is at most one write per object, and they can be sent in any order. A write that depends
     * on another is returned by a later call.
     */
    public List<Step> next(ObjectId item) {
        List<Step> steps = new ArrayList<>();
        desiredState.of(item).forEach((id, state) -> step(item, id, state).ifPresent(steps::add));
        return steps;
    }

    /** Whether a step of a key only cleans up after an object that is terminating or gone. */
    public boolean isCleanup(ObjectId item, Step step) {
        return !(step instanceof Step.Create)
                && snapshot.requiring(Part.METADATA)
                        .find(item.kind(), item.key())
                        .map(FleetObject::isTerminating)
                        .orElse(true);
    }

    private Optional<Step> step(ObjectId item, ObjectId id, ObjectState state) {
        Optional<FleetObject<?>> stored = snapshot.find(id.kind(), id.key()).map(object -> object);
        return switch (state) {
            case ObjectState.Created created ->
                stored.isEmpty() ? create(id, created) : stored.flatMap(occupant -> freeName(item, occupant, created));
            case ObjectState.Stored stays -> stored.flatMap(object -> change(object, stays));
            case ObjectState.Leaving leaving ->
                stored.flatMap(object -> addFinalizers(object, leaving).or(() -> remove(object)));
            case ObjectState.Absent absent -> stored.flatMap(this::remove);
        };
    }

    private Optional<Step> create(ObjectId id, ObjectState.Created created) {
        ObjectNode document = created.document().orElseThrow();
        return order.mayCreate(id, document) ? Optional.of(new Step.Create(id, document)) : Optional.empty();
    }

    /**
     * Frees a name that is taken. If the stored object belongs to another key and is not being replaced, that key
     * removes it and this one waits. The tag of a chart that is needed again is kept, because its task will not push it
     * a second time.
     */
    private Optional<Step> freeName(ObjectId item, FleetObject<?> occupant, ObjectState.Created created) {
        return created.replaced().isPresent() || WorkItems.of(occupant).equals(item)
                ? remove(occupant).map(step -> step instanceof TagStep.DeleteTag tag ? tag.kept() : step)
                : Optional.empty();
    }

    /** Adds missing finalizers before a deletion, because the API server rejects new ones afterwards. */
    private Optional<Step> addFinalizers(FleetObject<?> object, ObjectState.Leaving leaving) {
        List<String> now = new ArrayList<>(object.metadata().finalizers());
        wantedFinalizers(leaving.document().orElseThrow()).stream()
                .filter(finalizer -> !now.contains(finalizer))
                .forEach(now::add);
        return object.isTerminating() || now.equals(object.metadata().finalizers())
                ? Optional.empty()
                : Optional.of(new Step.SetFinalizers(object, now));
    }

    private Optional<Step> remove(FleetObject<?> object) {
        if (object.isTerminating()) {
            return finalizers(object, Finalizers.foreign(object).toList());
        }
        return WritableKinds.allows(StepType.DELETE, object.kind()) && order.mayDelete(object)
                ? Optional.of(tags.before(new Step.Delete(object)))
                : Optional.empty();
    }

    private Optional<Step> change(FleetObject<?> object, ObjectState state) {
        ObjectNode document = state.document().orElseThrow();
        return finalizers(object, wantedFinalizers(document))
                .or(() -> owners(object, document))
                .or(() -> spec(object, document))
                .or(() -> OwnedStatus.step(object, document.path("status")).filter(order::mayReport));
    }

    private Optional<Step> finalizers(FleetObject<?> object, List<String> wanted) {
        List<String> now = finalizers.towards(object, wanted);
        return now.equals(object.metadata().finalizers())
                ? Optional.empty()
                : Optional.of(tags.before(new Step.SetFinalizers(object, now)));
    }

    private static List<String> wantedFinalizers(ObjectNode document) {
        List<String> wanted = new ArrayList<>();
        document.at("/metadata/finalizers").forEach(finalizer -> wanted.add(finalizer.asText()));
        return wanted;
    }

    /** An adoption has the preconditions of a creation: the Profile must have the finalizer that cleans up its bindings. */
    private Optional<Step> owners(FleetObject<?> object, ObjectNode document) {
        return document.at("/metadata/ownerReferences") instanceof ArrayNode owners
                        && !owners.equals(object.document().at("/metadata/ownerReferences"))
                        && order.mayCreate(ObjectId.of(object), document)
                ? Optional.of(new Step.SetOwners(object, owners))
                : Optional.empty();
    }

    private static Optional<Step> spec(FleetObject<?> object, ObjectNode document) {
        JsonNode wanted = document.path("spec");
        return wanted instanceof ObjectNode spec
                        && !wanted.equals(object.document().path("spec"))
                ? Optional.of(new Step.SetSpec(object, spec))
                : Optional.empty();
    }
}
