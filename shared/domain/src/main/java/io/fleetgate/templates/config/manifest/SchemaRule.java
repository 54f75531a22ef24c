package io.fleetgate.templates.config.manifest;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.store.Deadline;
import java.util.List;
import java.util.Optional;

/** Validates a parsed object against its API schema, if that is known. */
public interface SchemaRule {
    /** Knows no schemas. */
    SchemaRule NONE = new SchemaRule() {
        @Override
        public List<Problem> problems(Manifest manifest, Deadline time) {
            return List.of();
        }

        @Override
        public Optional<String> unvalidated(Manifest manifest) {
            return Optional.of(
                    "no schema is available for " + manifest.groupKind().kind() + " in " + manifest.apiVersion());
        }
    };

    /**
     * The schema violations with their field paths. Empty if the schema is unknown.
     *
     * @throws io.fleetgate.core.store.UndecidableException if the deadline passes
     */
    List<Problem> problems(Manifest manifest, Deadline time);

    /**
     * The source of the schema for the object's kind. Results can be cached while it is the same instance. Empty
     * disables caching.
     */
    default Optional<Object> source(Manifest manifest) {
        return Optional.empty();
    }

    /** Adds the kinds defined by CRDs among the objects, because CRDs are applied first. */
    default SchemaRule with(Iterable<ObjectNode> objects) {
        return this;
    }

    /** A clause that says what this rule cannot validate in the object. Empty if validation is complete. */
    Optional<String> unvalidated(Manifest manifest);
}
