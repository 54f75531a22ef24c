package io.fleetgate.core.validation;

import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.core.object.FieldName;
import io.fleetgate.core.object.GroupKind;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The keys and the size limit of ConfigMaps and Secrets. Messages contain no values. */
final class DataValidation {

    private static final int MAX_BYTES = 1024 * 1024;
    private static final Pattern KEY = Pattern.compile("(?!\\.$|\\.\\.)[-._a-zA-Z0-9]{1,253}");

    /** For each kind, the field with base64 values and the field with plain text. */
    private static final Map<GroupKind, Layout> LAYOUTS = Map.of(
            new GroupKind("", "ConfigMap"), new Layout("binaryData", "data"),
            new GroupKind("", "Secret"), new Layout("data", "stringData"));

    private record Layout(String encoded, String plain) {}

    private DataValidation() {}

    static List<Problem> problems(GroupKind kind, JsonNode object) {
        Layout layout = LAYOUTS.get(kind);
        if (layout == null) {
            return List.of();
        }
        List<Problem> problems = new ArrayList<>();
        Map<String, Long> sizes = new HashMap<>();
        for (String field : List.of(layout.encoded(), layout.plain())) {
            object.path(field).forEachEntry((key, value) -> {
                sizes.put(key, field.equals(layout.encoded()) ? decodedBytes(value) : bytes(value));
                if (!KEY.matcher(key).matches()) {
                    problems.add(Problem.invalid(
                            FieldName.below(field, key),
                            "is not a valid key of a " + kind.kind(),
                            "use 1 to 253 letters, digits, '-', '_' or '.'"));
                }
            });
        }
        if (sizes.values().stream().mapToLong(Long::longValue).sum() > MAX_BYTES) {
            problems.add(Problem.error(
                    object.has(layout.plain()) ? layout.plain() : layout.encoded(),
                    Reason.TOO_LARGE,
                    "exceeds the limit of 1 MiB for the values of a " + kind.kind(),
                    "split it into several objects"));
        }
        return problems;
    }

    static long bytes(JsonNode text) {
        return text.asText("").getBytes(StandardCharsets.UTF_8).length;
    }

    private static long decodedBytes(JsonNode base64) {
        return base64.asText("")
                        .chars()
                        .filter(c -> c != '=' && c != '\n' && c != '\r')
                        .count()
                * 3
                / 4;
    }
}
