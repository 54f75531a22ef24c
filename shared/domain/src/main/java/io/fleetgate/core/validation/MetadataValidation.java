package io.fleetgate.core.validation;

import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.core.object.FieldName;
import io.fleetgate.core.object.GroupKind;
import io.fleetgate.core.object.TypeMismatch;
import io.fleetgate.core.object.UnknownFields;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.selector.LabelSyntax;
import io.fleetgate.core.text.PrintableText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The API server's rules for {@code metadata}, apart from the name and the namespace. */
public final class MetadataValidation {

    /** The limit for the keys and values of all annotations together. */
    public static final int MOST_ANNOTATION_BYTES = 256 * 1024;

    private static final Set<String> FIELDS = Set.of(
            "name",
            "generateName",
            "namespace",
            "selfLink",
            "uid",
            "resourceVersion",
            "generation",
            "creationTimestamp",
            "deletionTimestamp",
            "deletionGracePeriodSeconds",
            "labels",
            "annotations",
            "ownerReferences",
            "finalizers",
            "managedFields");
    private static final Set<String> OWNER_FIELDS =
            Set.of("apiVersion", "kind", "name", "uid", "controller", "blockOwnerDeletion");
    private static final Set<String> STANDARD_FINALIZERS = Set.of("kubernetes", "orphan", "foregroundDeletion");
    private static final Set<String> GROUPS_WITH_PREFIXED_FINALIZERS = Set.of("", "apps");

    private final JsonNode metadata;
    private final List<Problem> problems = new ArrayList<>();

    private MetadataValidation(JsonNode metadata) {
        this.metadata = metadata;
    }

    static List<Problem> problems(GroupKind kind, JsonNode metadata) {
        MetadataValidation validation = new MetadataValidation(metadata);
        validation.checkFields(metadata, "metadata", FIELDS);
        validation.checkLabels();
        validation.checkAnnotations();
        validation.checkFinalizers(kind);
        validation.checkOwners();
        return validation.problems;
    }

    /** The size of an object's annotations as the API server counts it. */
    public static long annotationBytes(JsonNode metadata) {
        return metadata.path("annotations")
                .propertyStream()
                .mapToLong(entry -> entry.getKey().length() + DataValidation.bytes(entry.getValue()))
                .sum();
    }

    private void checkFields(JsonNode object, String path, Set<String> known) {
        UnknownFields.of(object, () -> path, known).forEach(unknown -> problems.add(unknown.asError()));
    }

    private void checkLabels() {
        strings("labels").forEach((key, value) -> {
            if (!LabelSyntax.isKey(key)) {
                invalid(FieldName.below("metadata.labels", key), key, "label key", LabelSyntax.KEY_RULE);
            } else if (!LabelSyntax.isValue(value)) {
                invalid(FieldName.below("metadata.labels", key), value, "label value", LabelSyntax.VALUE_RULE);
            }
        });
    }

    private void checkAnnotations() {
        for (String key : strings("annotations").keySet()) {
            if (!LabelSyntax.isKey(key.toLowerCase(Locale.ROOT))) {
                invalid(FieldName.below("metadata.annotations", key), key, "annotation key", LabelSyntax.KEY_RULE);
            }
        }
        if (annotationBytes(metadata) > MOST_ANNOTATION_BYTES) {
            problems.add(Problem.error(
                    "metadata.annotations",
                    Reason.TOO_LARGE,
                    "exceeds the limit of 256 KiB for all annotations together",
                    "move large values to a ConfigMap"));
        }
    }

    private void checkFinalizers(GroupKind kind) {
        List<JsonNode> finalizers = list("finalizers");
        for (int i = 0; i < finalizers.size(); i++) {
            String path = "metadata.finalizers[" + i + "]";
            String name = finalizers.get(i).asText();
            if (!finalizers.get(i).isTextual()) {
                problems.add(TypeMismatch.problem(path, "a string", finalizers.get(i)));
            } else if (!LabelSyntax.isKey(name)) {
                invalid(path, name, "finalizer", LabelSyntax.KEY_RULE);
            } else if (GROUPS_WITH_PREFIXED_FINALIZERS.contains(kind.group())
                    && !name.contains("/")
                    && !STANDARD_FINALIZERS.contains(name)) {
                invalid(path, name, "finalizer", "add a domain, as in example.com/" + name);
            }
        }
        if (finalizers.stream().map(JsonNode::asText).toList().containsAll(List.of("orphan", "foregroundDeletion"))) {
            problems.add(Problem.error(
                    "metadata.finalizers",
                    Reason.CONTRADICTION,
                    "has both orphan and foregroundDeletion",
                    "keep one of them"));
        }
    }

    private void checkOwners() {
        List<JsonNode> owners = list("ownerReferences");
        for (int i = 0; i < owners.size(); i++) {
            String path = "metadata.ownerReferences[" + i + "]";
            checkFields(owners.get(i), path, OWNER_FIELDS);
            for (String field : List.of("apiVersion", "kind", "name", "uid")) {
                if (owners.get(i).path(field).asText("").isEmpty()) {
                    problems.add(
                            Problem.error(path + "." + field, Reason.REQUIRED, "is missing", "copy it from the owner"));
                }
            }
        }
        if (owners.stream()
                        .filter(owner -> owner.path("controller").booleanValue())
                        .count()
                > 1) {
            problems.add(Problem.error(
                    "metadata.ownerReferences",
                    Reason.CONTRADICTION,
                    "has more than one controller",
                    "set controller to true in one entry only"));
        }
    }

    private Map<String, String> strings(String field) {
        JsonNode map = metadata.path(field);
        if (metadata.hasNonNull(field) && !map.isObject()) {
            problems.add(TypeMismatch.problem("metadata." + field, "an object", map));
        }
        Map<String, String> strings = new LinkedHashMap<>();
        map.forEachEntry((key, value) -> {
            if (value.isTextual()) {
                strings.put(key, value.textValue());
            } else if (!value.isNull()) {
                problems.add(TypeMismatch.problem(FieldName.below("metadata." + field, key), "a string", value));
            }
        });
        return strings;
    }

    private List<JsonNode> list(String field) {
        JsonNode list = metadata.path(field);
        if (metadata.hasNonNull(field) && !list.isArray()) {
            problems.add(TypeMismatch.problem("metadata." + field, "a list", list));
        }
        return list.isArray() ? list.valueStream().toList() : List.of();
    }

    private void invalid(String path, String value, String what, String fix) {
        problems.add(Problem.invalid(path, PrintableText.quoted(value) + " is not a valid " + what, fix));
    }
}
