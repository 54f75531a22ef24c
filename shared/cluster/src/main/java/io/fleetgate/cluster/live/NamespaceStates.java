package io.fleetgate.cluster.live;

import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.cluster.read.ApiServer;
import io.fleetgate.cluster.read.ReadFailure;
import io.fleetgate.cluster.watch.Location;
import io.fleetgate.tenancy.Tenancy;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Reads namespace state lazily and caches it for one reconcile. Thread-safe. */
public final class NamespaceStates {
    private final ApiServer server;
    private final Tenancy tenancy;
    private final Map<String, Optional<String>> handoffs = new HashMap<>();
    private final Map<String, Boolean> terminating = new HashMap<>();

    public NamespaceStates(ApiServer server, Tenancy tenancy) {
        this.server = server;
        this.tenancy = tenancy;
    }

    synchronized Optional<String> awaitedHandoff(String namespace) {
        return tenancy instanceof Tenancy.Multi multi && multi.needsMarker(namespace)
                ? handoffs.computeIfAbsent(
                        namespace,
                        _ -> markerProblem(multi, namespace)
                                .map(markerProblem -> "namespace " + namespace + " is not handed over: RoleBinding "
                                        + Tenancy.Multi.MARKER + " " + markerProblem))
                : Optional.empty();
    }

    /** Whether a namespace is terminating or deleted. False if the read fails. */
    public synchronized boolean isTerminating(String namespace) {
        return !namespace.isEmpty() && terminating.computeIfAbsent(namespace, this::readIsTerminating);
    }

    private Optional<String> markerProblem(Tenancy.Multi multi, String namespace) {
        try {
            JsonNode binding = server.read("apis/rbac.authorization.k8s.io/v1/namespaces/" + Location.encoded(namespace)
                    + "/rolebindings/" + Tenancy.Multi.MARKER);
            return multi.isMarker(binding)
                    ? Optional.empty()
                    : Optional.of("does not have the role, subject and label of a handoff marker");
        } catch (IOException e) {
            return Optional.of(ReadFailure.isNotFound(e) ? "does not exist" : "cannot be read: " + e.getMessage());
        }
    }

    private boolean readIsTerminating(String namespace) {
        try {
            return server.read("api/v1/namespaces/" + Location.encoded(namespace))
                    .path("metadata")
                    .has("deletionTimestamp");
        } catch (IOException e) {
            return ReadFailure.isNotFound(e);
        }
    }
}
