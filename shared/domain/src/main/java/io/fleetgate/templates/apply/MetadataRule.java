package io.fleetgate.templates.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.core.object.FieldName;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.text.DnsLabel;
import io.fleetgate.core.text.DnsSubdomain;
import io.fleetgate.core.text.PrintableText;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/** Checks the metadata that the applier requires of every rendered object, whether or not its schema is known. */
public final class MetadataRule {
    private static final List<String> SWITCH = List.of("true", "false");
    private static final int MAX_NAME_LENGTH = 253;

    private MetadataRule() {}

    /** The first problem found. */
    public static Optional<Problem> problem(ObjectNode rendered) {
        JsonNode metadata = rendered.path("metadata");
        return format(rendered.path("apiVersion"), "apiVersion", MetadataRule::isApiVersion, "GROUP/VERSION, or v1")
                .or(() -> format(
                        rendered.path("kind"),
                        "kind",
                        kind -> DnsLabel.isValid(kind.toLowerCase(Locale.ROOT)),
                        "letters and digits"))
                .or(() -> format(
                        metadata.path("name"),
                        "metadata.name",
                        MetadataRule::isName,
                        "one line of at most 253 characters"))
                .or(() -> format(
                        metadata.path("namespace"),
                        "metadata.namespace",
                        name -> name.isEmpty() || DnsLabel.isValid(name),
                        "a DNS label"))
                .or(() -> type(metadata, "labels", JsonNode::isObject, "a map"))
                .or(() -> type(metadata, "annotations", JsonNode::isObject, "a map"))
                .or(() -> type(metadata, "ownerReferences", JsonNode::isArray, "a list"))
                .or(() -> type(metadata, "finalizers", JsonNode::isArray, "a list"))
                .or(() -> oneOf(rendered, ApplyMetadata.PRUNE, List.of("delete", "orphan", "confirm")))
                .or(() -> oneOf(rendered, ApplyMetadata.FORCE, SWITCH))
                .or(() -> oneOf(rendered, ApplyMetadata.RECREATE, SWITCH))
                .or(() -> owners(rendered));
    }

    private static Optional<Problem> owners(ObjectNode rendered) {
        return rendered.path("metadata").path("ownerReferences").isEmpty()
                        || List.of("", "delete").contains(ApplyMetadata.annotation(rendered, ApplyMetadata.PRUNE))
                ? Optional.empty()
                : Optional.of(Problem.error(
                        "metadata.ownerReferences",
                        Reason.CONTRADICTION,
                        "would let the garbage collector delete the object, regardless of " + ApplyMetadata.PRUNE,
                        "remove the owner references or the annotation"));
    }

    private static boolean isApiVersion(String text) {
        int slash = text.indexOf('/');
        return DnsLabel.isValid(text.substring(slash + 1))
                && (slash < 0 || DnsSubdomain.isValid(text.substring(0, slash)));
    }

    private static boolean isName(String name) {
        return name.length() <= MAX_NAME_LENGTH && PrintableText.onOneLine(name).equals(name);
    }

    private static Optional<Problem> format(JsonNode value, String path, Predicate<String> isValid, String wanted) {
        return isValid.test(value.asText(""))
                ? Optional.empty()
                : Optional.of(Problem.invalid(path, "is not a valid value", "write " + wanted));
    }

    private static Optional<Problem> type(JsonNode metadata, String field, Predicate<JsonNode> isValid, String wanted) {
        return !metadata.hasNonNull(field) || isValid.test(metadata.path(field))
                ? Optional.empty()
                : Optional.of(Problem.error(
                        "metadata." + field, Reason.INVALID_TYPE, "must be " + wanted, "write " + wanted));
    }

    private static Optional<Problem> oneOf(ObjectNode rendered, String annotation, List<String> words) {
        String value = ApplyMetadata.annotation(rendered, annotation);
        return value.isEmpty() || words.contains(value)
                ? Optional.empty()
                : Optional.of(Problem.invalid(
                        FieldName.below("metadata.annotations", annotation),
                        "must be one of " + String.join(", ", words),
                        "correct or remove the annotation"));
    }
}
