package io.fleetgate.operator.runtime.gateway;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.cluster.informer.FleetStore;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.Kind;

/** Stores write responses in the cache at once, so that the next decision sees them. */
public record WriteThrough(FleetStore store) implements WriteObserver {
    @Override
    public void stored(Kind<?> kind, ObjectNode document) {
        if (store.follows(kind)) {
            store.observe(kind, document);
        }
    }

    @Override
    public void gone(FleetObject<?> last) {
        if (store.follows(last.kind())) {
            store.observeGone(last);
        }
    }
}
