package io.fleetgate.templates.validationtests;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.core.jsonpath.ObjectPath;
import io.fleetgate.core.text.EnglishPlural;
import io.fleetgate.templates.watched.watch.GroupVersionResource;
import io.fleetgate.templates.watched.watch.Watch;
import java.util.Locale;

/** A test object. It may omit the apiVersion and kind, which follow from its store. */
final class Fixture {
    private Fixture() {}

    /**
     * A completed copy of the object.
     *
     * @param place the location of the fixture, for error messages
     */
    static ObjectNode object(JsonNode written, Watch watch, String place) {
        if (!(written instanceof ObjectNode given)) {
            throw new FixtureException("fixture " + place + " is not an object");
        }
        ObjectNode object = given.deepCopy();
        if (object.path("metadata").path("name").asText("").isEmpty()) {
            throw new FixtureException("fixture " + place + " has no metadata.name");
        }
        GroupVersionResource resource = watch.resource();
        fill(object, "apiVersion", resource.apiVersion());
        fill(object, "kind", kind(resource.resource()));
        for (ObjectPath path : watch.indexBy()) {
            if (path.find(object).isEmpty()) {
                throw new FixtureException(
                        "fixture " + place + " has no value for one of the indexBy paths, so lookups cannot find it");
            }
        }
        return object;
    }

    private static void fill(ObjectNode object, String field, String value) {
        if (object.path(field).asText("").isEmpty()) {
            object.put(field, value);
        }
    }

    /** Only a guess. Tests whose templates read the kind should set it. */
    private static String kind(String resource) {
        String singular = EnglishPlural.singular(resource);
        return singular.substring(0, 1).toUpperCase(Locale.ROOT) + singular.substring(1);
    }
}
