package io.fleetgate.rollout.reconcile;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.object.KindCatalog;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Completeness;
import io.fleetgate.core.store.MalformedObject;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.core.write.Step;
import io.fleetgate.fixture.Fleet;
import io.fleetgate.fixture.SettlingFleet;
import io.fleetgate.fixture.Yaml;
import io.fleetgate.rollout.resolution.ResolvedFleet;
import io.fleetgate.rollout.resolution.RolloutPolicy;
import java.util.List;
import java.util.function.UnaryOperator;

/** An immutable fleet that was reconciled and then modified, and the writes that it needs next. */
record SteppedFleet(Snapshot snapshot) {
    private static final KindCatalog CATALOG = new KindCatalog(SolarKinds.ALL);
    private static final String PREFIX = SolarKinds.GROUP + "/";

    static SteppedFleet of(SettlingFleet reconciled) {
        return new SteppedFleet(reconciled.snapshot());
    }

    /** Stores objects as given. */
    SteppedFleet with(String yaml) {
        Snapshot changed = snapshot;
        for (FleetObject<?> object : Fleet.objects(yaml)) {
            changed = changed.with(object);
        }
        return new SteppedFleet(changed);
    }

    /** Copies an object, such as {@code Profile fleet/base}, from another fleet. */
    SteppedFleet withThatOf(SteppedFleet other, String object) {
        return new SteppedFleet(snapshot.with(other.find(object)));
    }

    SteppedFleet without(String object) {
        return new SteppedFleet(snapshot.without(kind(object), key(object)));
    }

    SteppedFleet without(Kind<?> kind) {
        Snapshot changed = snapshot;
        for (FleetObject<?> object : snapshot.list(kind)) {
            changed = changed.without(kind, object.key());
        }
        return new SteppedFleet(changed);
    }

    /** Marks a kind as not synced. */
    SteppedFleet unknown(Kind<?> kind) {
        return new SteppedFleet(snapshot.with(kind, Completeness.NOT_SYNCED));
    }

    /** Stores an object as malformed. */
    SteppedFleet unreadable(String object) {
        ObjectNode document = snapshot.find(kind(object), key(object))
                .map(stored -> stored.document().deepCopy())
                .orElseGet(() -> empty(object));
        document.put("spec", "none");
        return new SteppedFleet(snapshot.withUnreadable(
                new MalformedObject(FleetObject.read(kind(object), document), "spec is a text")));
    }

    SteppedFleet deleted(String object) {
        return new SteppedFleet(snapshot.with(find(object).terminating()));
    }

    SteppedFleet deleted(Kind<?> kind) {
        Snapshot changed = snapshot;
        for (FleetObject<?> object : snapshot.list(kind)) {
            changed = changed.with(object.terminating());
        }
        return new SteppedFleet(changed);
    }

    /** Replaces an object's finalizers. The operator's are given without their prefix. */
    SteppedFleet finalizers(String object, String... finalizers) {
        return changed(object, document -> {
            var array = document.withObject("metadata").putArray("finalizers");
            List.of(finalizers).forEach(each -> array.add(each.contains("/") ? each : PREFIX + each));
            return document;
        });
    }

    SteppedFleet spec(String object, String field, String name) {
        return changed(object, document -> {
            document.withObject("spec").withObject(field).put("name", name);
            return document;
        });
    }

    /** Stores the objects that the next writes of a key create. */
    SteppedFleet created(String item) {
        Snapshot changed = snapshot;
        for (Step step : steps(item)) {
            if (step instanceof Step.Create(ObjectId _, ObjectNode document)) {
                changed = changed.with(CATALOG.read(document));
            }
        }
        return new SteppedFleet(changed);
    }

    /** The next writes of a key, one line each, with the action, the kind, and any finalizer or field names. */
    List<String> writes(String item) {
        return steps(item).stream().map(SteppedFleet::line).toList();
    }

    List<? extends FleetObject<?>> all(Kind<?> kind) {
        return List.copyOf(snapshot.list(kind));
    }

    FleetObject<?> first(Kind<?> kind) {
        return snapshot.list(kind).iterator().next();
    }

    private List<Step> steps(String item) {
        return new Reconciliation(new ResolvedFleet(snapshot, RolloutPolicy.DEFAULT))
                .next(new ObjectId(kind(item), key(item)));
    }

    private static String line(Step step) {
        String kind = step.id().kind().name();
        return switch (step) {
            case Step.Create _ -> "create " + kind;
            case Step.Delete _ -> "delete " + kind;
            case Step.SetFinalizers(var _, var finalizers) ->
                kind + " finalizers: " + String.join(", ", finalizers).replace(PREFIX, "");
            case TagStep.DeleteTag tag -> "delete tag " + tag.object().spec().tag();
            case TagStep.KeepTag tag -> "keep tag " + tag.object().spec().tag();
            case Step.ReplaceStatus _ -> kind + " status replaced";
            case Step.SetSpec _ -> kind + " spec";
            case Step.SetOwners _ -> kind + " owners";
            case Step.Apply _ -> "apply " + kind;
            case Step.SetStatus(var _, var status, var _) ->
                kind + " status: " + String.join(", ", (Iterable<String>) status::fieldNames);
            default -> throw new AssertionError("unknown step " + step);
        };
    }

    private SteppedFleet changed(String object, UnaryOperator<ObjectNode> change) {
        return new SteppedFleet(
                snapshot.with(CATALOG.read(change.apply(find(object).document().deepCopy()))));
    }

    private FleetObject<?> find(String object) {
        return snapshot.find(kind(object), key(object)).orElseThrow();
    }

    private static ObjectNode empty(String object) {
        return Fleet.object(Yaml.object(kind(object).name(), key(object).toString(), "", ""))
                .document()
                .deepCopy();
    }

    private static Kind<?> kind(String object) {
        return CATALOG.find(object.substring(0, object.indexOf(' '))).orElseThrow();
    }

    private static ObjectKey key(String object) {
        return Fleet.key(object.substring(object.indexOf(' ') + 1));
    }
}
