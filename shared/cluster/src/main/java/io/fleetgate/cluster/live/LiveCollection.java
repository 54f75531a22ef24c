package io.fleetgate.cluster.live;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.cluster.read.ReadFailure;
import io.fleetgate.cluster.watch.Keyed;
import io.fleetgate.cluster.watch.Location;
import io.fleetgate.cluster.watch.ServedCollection;
import io.fleetgate.cluster.watch.StoredTree;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.templates.apply.live.LiveObject;
import io.fleetgate.templates.watched.watch.Watch;
import java.io.IOException;

/**
 * The objects of a kind that match a server-side selection.
 *
 * @param namespace empty for all
 * @param labelSelector empty for all
 */
record LiveCollection(ServedKind kind, String namespace, String labelSelector)
        implements ServedCollection<LiveCollection.Item> {
    record Item(ObjectKey key, LiveObject object) implements Keyed {}

    @Override
    public Location locate() {
        return new Location(kind.path(namespace), labelSelector);
    }

    @Override
    public StoredTree.Read tree(JsonParser json) throws IOException {
        return StoredTree.readWhole(json);
    }

    @Override
    public Item read(StoredTree.Read tree) throws ReadFailure {
        if (!(tree.tree() instanceof ObjectNode stored)
                || Watch.key(stored).name().isEmpty()) {
            throw ReadFailure.malformed("expected an object with a name");
        }
        return new Item(Watch.key(stored), kind.read(stored));
    }

    @Override
    public String toString() {
        return kind.resource() + (namespace.isEmpty() ? "" : " in namespace " + namespace);
    }
}
