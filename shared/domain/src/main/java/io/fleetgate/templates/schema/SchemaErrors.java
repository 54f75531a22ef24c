package io.fleetgate.templates.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.Error;
import com.networknt.schema.path.NodePath;
import io.fleetgate.core.object.FieldName;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.text.PrintableText;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Converts schema violations to problems for the template author. */
final class SchemaErrors {
    /** Maximum number of problems reported per object. */
    private static final int MAX_PROBLEMS = 10;

    /** Keywords that a partial object may violate, because the live object supplies the rest. */
    private static final Set<String> OF_WHOLE_OBJECTS =
            Set.of("required", "anyOf", "oneOf", "not", "minProperties", "minItems");

    private static final Map<String, String> TYPES = Map.of(
            "object", "a map",
            "array", "a list",
            "string", "a string",
            "boolean", "true or false",
            "integer", "a whole number",
            "number", "a number");

    private final KindName kind;
    private final boolean isPart;

    SchemaErrors(KindName kind, boolean isPart) {
        this.kind = kind;
        this.isPart = isPart;
    }

    /** Whether the error applies to this object. */
    boolean isReported(Error error) {
        return !isPart || !OF_WHOLE_OBJECTS.contains(error.getKeyword());
    }

    List<Problem> of(List<Error> errors) {
        return errors.stream().map(this::problem).distinct().limit(MAX_PROBLEMS).toList();
    }

    private Problem problem(Error error) {
        String path = path(error.getInstanceLocation());
        Object[] arguments = error.getArguments();
        return switch (error.getKeyword()) {
            case "additionalProperties" ->
                Problem.error(
                        below(path, error.getProperty()),
                        Reason.UNKNOWN_FIELD,
                        "is not a field of " + kind.label(),
                        "remove it or correct its name");
            case "required" ->
                Problem.error(below(path, error.getProperty()), Reason.REQUIRED, "is missing", "add the field");
            case "type" -> wrongType(path, TYPES.getOrDefault(String.valueOf(arguments[1]), "of another type"), error);
            case ScalarType.NAME ->
                wrongType(
                        path,
                        ScalarType.valueOf(error.getSchemaNode().textValue()).phrase(),
                        error);
            case ListKeys.NAME ->
                Problem.error(
                        path,
                        Reason.DUPLICATE,
                        "is a duplicate list item, or has no key fields" + got(error),
                        "write each item once");
            case "enum" -> invalid(path, "must be one of " + values(error), error);
            case "pattern" -> invalid(path, "must match " + PrintableText.inAscii(String.valueOf(arguments[0])), error);
            case "minimum" -> invalid(path, "must not be less than " + arguments[0], error);
            case "maximum" -> invalid(path, "must not be more than " + arguments[0], error);
            case "exclusiveMinimum" -> invalid(path, "must be more than " + arguments[0], error);
            case "exclusiveMaximum" -> invalid(path, "must be less than " + arguments[0], error);
            case "multipleOf" -> invalid(path, "must be a multiple of " + arguments[0], error);
            case "minLength" -> invalid(path, "must have at least " + arguments[0] + " characters", error);
            case "maxLength" -> invalid(path, "must have at most " + arguments[0] + " characters", error);
            case "minItems", "minProperties" -> invalid(path, "must have at least " + arguments[0] + " entries", error);
            case "maxItems", "maxProperties" -> invalid(path, "must have at most " + arguments[0] + " entries", error);
            default -> invalid(path, "does not match the schema of " + kind.label(), error);
        };
    }

    private Problem wrongType(String path, String type, Error error) {
        boolean isUnquoted =
                type.equals(TYPES.get("string")) && error.getInstanceNode().isValueNode();
        return Problem.error(
                path,
                Reason.INVALID_TYPE,
                "must be " + type + got(error),
                isUnquoted ? "quote the value" : "correct the value");
    }

    private Problem invalid(String path, String message, Error error) {
        return Problem.invalid(path, message + got(error), "correct the value");
    }

    private static String values(Error error) {
        return error.getSchemaNode()
                .valueStream()
                .map(JsonNode::asText)
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(", "));
    }

    /** The actual value, omitted for Secrets. */
    private String got(Error error) {
        JsonNode value = error.getInstanceNode();
        if (kind.equals(new KindName("v1", "Secret"))) {
            return "";
        }
        String shown =
                value.isTextual() ? PrintableText.quoted(value.textValue()) : value.isValueNode() ? value.asText() : "";
        return shown.isEmpty() ? "" : " (got " + shown + ")";
    }

    private static String path(NodePath location) {
        StringBuilder path = new StringBuilder();
        for (int i = 0; i < location.getNameCount(); i++) {
            Object step = location.getElement(i);
            path.append(step instanceof Integer ? "[" + step + "]" : FieldName.below("", String.valueOf(step)));
        }
        return path.indexOf(".") == 0 ? path.substring(1) : path.toString();
    }

    private static String below(String path, String name) {
        String field = FieldName.below(path, name);
        return field.startsWith(".") ? field.substring(1) : field;
    }
}
