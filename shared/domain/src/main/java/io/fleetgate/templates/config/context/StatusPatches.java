package io.fleetgate.templates.config.context;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.templates.config.EntryPoint;
import io.fleetgate.templates.engine.budget.Meter;
import io.fleetgate.templates.engine.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Collects the status patches of one rendering, at most one per watched object. */
final class StatusPatches {
    static final String NAME = "statusPatch";

    private final WatchedObjects watched;
    private final Meter meter;
    private final Map<WatchedObjects.Identity, EntryPoint> patched = new HashMap<>();
    private final List<StatusPatch> patches = new ArrayList<>();
    private @Nullable EntryPoint entry;

    StatusPatches(WatchedObjects watched, Meter meter) {
        this.watched = watched;
        this.meter = meter;
    }

    /** Attributes subsequent patches to this entry. */
    void begin(EntryPoint begun) {
        entry = begun;
    }

    /** Templates call it as a function named {@code statusPatch}. */
    Value methods() {
        return new Methods(Map.of(NAME, this::add));
    }

    List<StatusPatch> all() {
        return List.copyOf(patches);
    }

    private Value add(List<Value> arguments) {
        EntryPoint by = entry;
        if (by == null || arguments.size() != 2) {
            throw new IllegalArgumentException("takes a watched object and a status map");
        }
        if (!(arguments.get(1) instanceof Value.Mapping status)) {
            throw new IllegalArgumentException(
                    "the status must be a map, but is " + arguments.get(1).kind());
        }
        WatchedObjects.Identity object = watched.identity(arguments.get(0));
        @Nullable EntryPoint earlier = patched.putIfAbsent(object, by);
        if (earlier != null) {
            throw new IllegalArgumentException(
                    "the status of " + object.label() + " is already patched by " + earlier.path());
        }
        meter.map(arguments.size());
        patches.add(new StatusPatch(by, json(object, status)));
        return Value.NOTHING;
    }

    private static Value refuse(Value.Receiver receiver) {
        throw new IllegalArgumentException("the status cannot contain " + receiver.kind());
    }

    private ObjectNode json(WatchedObjects.Identity object, Value.Mapping status) {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("apiVersion", object.apiVersion())
                .put("kind", object.kind());
        ObjectNode metadata =
                json.putObject("metadata").put("name", object.key().name());
        if (!object.key().namespace().isEmpty()) {
            metadata.put("namespace", object.key().namespace());
        }
        json.set("status", new ValueJson(meter, StatusPatches::refuse).of(status));
        return json;
    }
}
