package io.fleetgate.e2e.installation;

import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.api.catalog.FleetgateKinds;
import io.fleetgate.e2e.controlplane.Administrator;
import io.fleetgate.e2e.controlplane.ControlPlane;
import io.fleetgate.e2e.process.Poll;
import io.fleetgate.operator.applying.Person;
import java.io.IOException;
import java.util.Comparator;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Deletes the fleets and configs that a test class has stored. Otherwise the processes of later classes would read and reconcile them. */
public final class Leftovers {
    private static final int CONCURRENT_REQUESTS = 8;

    private record StoredObject(String path, JsonNode metadata) {}

    private Leftovers() {}

    /** Removes finalizers too, so no operator may be running. */
    public static void delete(ControlPlane controlPlane) throws IOException, InterruptedException {
        try (Person person = new Person(Administrator.config(controlPlane), "default")) {
            Poll.until("no fleet and no config is left", () -> {
                deleteAll(person);
                return listAll(person).findAny().isEmpty();
            });
        }
    }

    /** Dependents are deleted first, so that the garbage collector gets no backlog. */
    private static void deleteAll(Person person) {
        var _ = listAll(person)
                .sorted(Comparator.comparing(object -> !object.metadata().has("ownerReferences")))
                .gather(Gatherers.mapConcurrent(CONCURRENT_REQUESTS, object -> delete(person, object)))
                .toList();
    }

    private static Stream<StoredObject> listAll(Person person) {
        return FleetgateKinds.WITHOUT_TENANTS.stream().flatMap(kind -> list(person, kind.apiVersion(), kind.plural()));
    }

    private static Stream<StoredObject> list(Person person, String apiVersion, String plural) {
        return person.get("apis/" + apiVersion + "/" + plural)
                .path("items")
                .valueStream()
                .map(item -> item.path("metadata"))
                .map(metadata -> new StoredObject(
                        "apis/%s/namespaces/%s/%s/%s"
                                .formatted(
                                        apiVersion,
                                        metadata.path("namespace").asText(),
                                        plural,
                                        metadata.path("name").asText()),
                        metadata));
    }

    /** A request that fails is repeated in the next round. */
    private static StoredObject delete(Person person, StoredObject object) {
        if (object.metadata().has("finalizers")) {
            var _ = person.attempt(
                    "PATCH", object.path(), "application/merge-patch+json", "{metadata: {finalizers: null}}");
        }
        var _ = person.attempt("DELETE", object.path(), "application/json", "");
        return object;
    }
}
