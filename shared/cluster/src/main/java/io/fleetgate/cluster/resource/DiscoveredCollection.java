package io.fleetgate.cluster.resource;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.cluster.discovery.Discovery;
import io.fleetgate.cluster.discovery.ServedResource;
import io.fleetgate.cluster.read.ReadFailure;
import io.fleetgate.cluster.watch.Location;
import io.fleetgate.cluster.watch.ServedCollection;
import io.fleetgate.cluster.watch.StoredTree;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.templates.watched.watch.GroupVersionResource;
import io.fleetgate.templates.watched.watch.Watch;
import java.io.IOException;
import java.util.List;

/** A collection that is rediscovered before each list, because its CRD can change at any time. */
final class DiscoveredCollection implements ServedCollection<WatchedObject> {
    private final ResourceCollection collection;
    private final Discovery discovery;
    private ServedResource served = new ServedResource("", "", false, List.of());

    DiscoveredCollection(ResourceCollection collection, Discovery discovery) {
        this.collection = collection;
        this.discovery = discovery;
    }

    @Override
    public Location locate() throws IOException {
        served = discovery.find(collection.resource());
        if (collection.isOfOneNamespace() && !served.isNamespaced()) {
            throw ReadFailure.notServed(
                    served.kind() + " is cluster-scoped, but this config may watch only namespaced resources");
        }
        String below = collection.isOfOneNamespace() ? "/namespaces/" + collection.namespace() : "";
        return new Location(
                Discovery.path(collection.resource().apiVersion()) + below + "/"
                        + collection.resource().resource(),
                collection.labelSelector());
    }

    @Override
    public WatchedObject read(StoredTree.Read tree) throws ReadFailure {
        if (!(tree.tree() instanceof ObjectNode document)) {
            throw ReadFailure.malformed("expected an object");
        }
        ObjectKey key = Watch.key(document);
        if (key.name().isEmpty()) {
            throw ReadFailure.malformed("an object has no metadata.name");
        }
        return new WatchedObject(key, withTypeMeta(document), tree.isCut());
    }

    /** Watch events have apiVersion and kind, but list items may not. Templates must see no difference. */
    private ObjectNode withTypeMeta(ObjectNode document) {
        if (document.has("kind") && document.has("apiVersion")) {
            return document;
        }
        GroupVersionResource resource = collection.resource();
        ObjectNode withTypeMeta = JsonNodeFactory.instance
                .objectNode()
                .put("apiVersion", resource.apiVersion())
                .put("kind", served.kind());
        withTypeMeta.setAll(document);
        return withTypeMeta;
    }
}
