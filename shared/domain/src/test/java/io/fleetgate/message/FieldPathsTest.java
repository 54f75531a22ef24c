package io.fleetgate.message;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fleetgate.admission.RulesFile;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.rule.KindRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The field paths that the rules report exist in the CRDs. */
class FieldPathsTest {
    private static final Path CRDS = Path.of("../../deploy/crds");

    /** An example does not record its kind, so a field of any CRD counts. */
    @Test
    void everyProblemNamesAFieldOfACrd() throws IOException {
        List<JsonNode> schemas = new ArrayList<>();
        try (Stream<Path> files = Files.list(CRDS)) {
            for (Path file : files.toList()) {
                schemas.add(schema(file));
            }
        }

        assertThat(MessagesTest.problems()
                        .filter(problem -> problem.reason() != Reason.UNKNOWN_FIELD)
                        .map(Problem::path)
                        .filter(path -> path.startsWith("spec")))
                .isNotEmpty()
                .allMatch(path -> schemas.stream().anyMatch(schema -> hasField(schema, path)));
    }

    @Test
    void everyPolicyMessageNamesAFieldOfItsKind() throws IOException {
        assertThat(RulesFile.kinds()).isNotEmpty();
        for (KindRules<?> rules : RulesFile.kinds()) {
            JsonNode schema = schema(CRDS.resolve(
                    rules.kind().plural() + "." + rules.kind().groupKind().group() + ".yaml"));

            assertThat(rules.celRules())
                    .map(rule -> rule.check().message())
                    .allMatch(message -> hasField(schema, message.substring(0, message.indexOf(':'))));
        }
    }

    @Test
    void anUnknownFieldIsDetected() throws IOException {
        JsonNode schema = schema(CRDS.resolve("rendertasks.solar.opendefense.cloud.yaml"));

        assertThat(hasField(schema, "spec.release.chart.name")).isTrue();
        assertThat(hasField(schema, "spec.release.chart.title")).isFalse();
    }

    private static JsonNode schema(Path crd) throws IOException {
        return new YAMLMapper().readTree(crd.toFile()).at("/spec/versions/0/schema/openAPIV3Schema");
    }

    private static boolean hasField(JsonNode schema, String path) {
        JsonNode current = schema;
        for (String step : path.replaceAll("\\['.*?']", ".key").split("\\.|(?=\\[)", -1)) {
            if (current.has("properties")) {
                current = current.path("properties").path(step);
            } else if (!current.path("x-kubernetes-preserve-unknown-fields").asBoolean()) {
                current = current.path(step.startsWith("[") ? "items" : "additionalProperties");
            }
        }
        return !current.isMissingNode();
    }
}
