package io.fleetgate.dryrun.input;

import io.fleetgate.api.catalog.FleetgateKinds;
import io.fleetgate.core.document.Document;
import io.fleetgate.core.object.GroupKind;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import java.util.Optional;

/**
 * A document and its file.
 *
 * @param file the name as given; {@code -} for standard input
 * @param hasOwnNamespace whether the document sets a namespace itself
 */
public record InputDocument(String file, Document document, boolean hasOwnNamespace) {

    /** The annotation that turns a document into the deletion of its object. */
    public static final String OPERATION = "fleetgate.io/operation";

    InputDocument(String file, Document document) {
        this(
                file,
                document,
                !document.json().at("/metadata/namespace").asText("").isEmpty());
    }

    /** A problem at the line of a field, or of its nearest existing parent. */
    public Finding finding(String path, Problem problem) {
        return new Finding(file, document.index(), document.lineOf(path), problem);
    }

    /** False for a document that asks for a deletion, or whose API version is not served. */
    public boolean isStorable() {
        return !document.json().at("/metadata/annotations").has(OPERATION)
                && unservedVersion().isEmpty();
    }

    /** The error of a kind that Fleetgate plans, in an API version that is not served. */
    public Optional<Finding> unservedVersion() {
        return FleetgateKinds.CATALOG
                .find(groupKind())
                .filter(served -> !served.apiVersion().equals(apiVersion()))
                .map(served -> finding(
                        "apiVersion",
                        Problem.error(
                                "apiVersion",
                                Reason.UNKNOWN_VERSION,
                                apiVersion() + " is not served for kind " + served.name(),
                                "use " + served.apiVersion())));
    }

    /** {@code FILE:DOCUMENT:LINE} of a field, or of its nearest existing parent. */
    public String place(String path) {
        return file + ":" + document.index() + ":" + document.lineOf(path);
    }

    public String apiVersion() {
        return document.json().path("apiVersion").asText();
    }

    /** Group and kind; two versions of one object are the same object. */
    public GroupKind groupKind() {
        return GroupKind.of(document.json());
    }

    /** Namespace and name as written. */
    public ObjectKey key() {
        return new ObjectKey(
                document.json().path("metadata").path("namespace").asText(""),
                document.json().path("metadata").path("name").asText(""));
    }
}
