package io.fleetgate.templates.config.context;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.templates.engine.budget.Meter;
import io.fleetgate.templates.engine.value.JsonValues;
import io.fleetgate.templates.engine.value.Value;
import io.fleetgate.templates.watched.ResourceView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The methods that templates call on a store. Reading an unsynced store aborts the rendering as undecidable, so a
 * template never mistakes it for an empty one.
 */
final class StoreMethods {
    private static final int NAMED = 3;

    private final ResourceView store;
    private final Meter meter;
    private @Nullable Value all;

    private StoreMethods(ResourceView store, Meter meter) {
        this.store = store;
        this.meter = meter;
    }

    static Value of(ResourceView store, Meter meter) {
        StoreMethods methods = new StoreMethods(store, meter);
        return new Methods(Map.of("List", methods::list, "Fetch", methods::fetch, "GetSingle", methods::getSingle));
    }

    /** Returns the same list on every call and charges for it once. */
    private Value list(List<Value> arguments) {
        if (!arguments.isEmpty()) {
            throw new IllegalArgumentException("takes no arguments; use Fetch to look up objects by key");
        }
        Value listed = all == null ? values(store.list()) : all;
        all = listed;
        return listed;
    }

    private Value fetch(List<Value> keys) {
        return values(store.fetch(keys.stream().map(StoreMethods::key).toList()));
    }

    /** The only match, or null if there is none. Several matches are an error that null would hide. */
    private Value getSingle(List<Value> keys) {
        List<ObjectNode> found =
                new ArrayList<>(store.fetch(keys.stream().map(StoreMethods::key).toList()));
        if (found.size() > 1) {
            throw new IllegalArgumentException(
                    "found " + found.size() + " objects, including " + names(found) + "; use Fetch to get all of them");
        }
        return found.isEmpty() ? Value.NOTHING : JsonValues.of(found.getFirst());
    }

    private static String key(Value key) {
        return switch (key) {
            case Value.Text(String text) -> text;
            case Value.Whole(long number) -> Long.toString(number);
            case Value.Decimal(double number) -> Double.toString(number);
            case Value.Truth(boolean truth) -> Boolean.toString(truth);
            case Value.Nothing _, Value.Sequence _, Value.Mapping _, Value.Receiver _ ->
                throw new IllegalArgumentException("a key must be a string, but is " + key.kind());
        };
    }

    private Value values(Collection<ObjectNode> objects) {
        meter.elements(objects.size());
        return JsonValues.list(new ArrayList<>(objects));
    }

    private static String names(List<ObjectNode> objects) {
        return objects.stream()
                .limit(NAMED)
                .map(object -> object.at("/metadata/namespace").asText() + "/"
                        + object.at("/metadata/name").asText())
                .collect(Collectors.joining(", "));
    }
}
