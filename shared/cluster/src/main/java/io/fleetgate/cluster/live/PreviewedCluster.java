package io.fleetgate.cluster.live;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.cluster.discovery.Discovery;
import io.fleetgate.cluster.read.ApiServer;
import io.fleetgate.cluster.read.ReadFailure;
import io.fleetgate.cluster.watch.Location;
import io.fleetgate.cluster.watch.ReadTimeouts;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.templates.apply.Owner;
import io.fleetgate.templates.apply.live.ClusterView;
import io.fleetgate.templates.preview.LiveCluster;
import io.fleetgate.templates.preview.Lookup;
import io.fleetgate.templates.preview.SetPlan;
import io.fleetgate.templates.watched.watch.GroupVersionResource;
import io.fleetgate.tenancy.Tenancy;
import java.io.IOException;
import java.util.function.Function;

/** The cluster for dry-runs. Each plan reads through the operator's informer code and then stops its informers. */
public record PreviewedCluster(ApiServer server, ReadTimeouts times, Tenancy tenancy) implements LiveCluster {
    @Override
    public SetPlan plan(Owner owner, Deadline time, Function<ClusterView, SetPlan> planner) {
        try (LiveInformers informers = new LiveInformers(server, times, tenancy, _ -> {})) {
            return planner.apply(informers.read(owner, time));
        }
    }

    @Override
    public Lookup read(GroupVersionResource resource, ObjectKey key) {
        String namespace = key.namespace().isEmpty() ? "" : "/namespaces/" + Location.encoded(key.namespace());
        try {
            JsonNode response = server.read(Discovery.path(resource.apiVersion()) + namespace + "/"
                    + resource.resource() + "/" + Location.encoded(key.name()));
            return response instanceof ObjectNode object
                    ? new Lookup.Found(object)
                    : new Lookup.Failed("expected an object");
        } catch (IOException e) {
            return ReadFailure.isNotFound(e) ? new Lookup.Missing() : new Lookup.Failed(String.valueOf(e.getMessage()));
        }
    }
}
