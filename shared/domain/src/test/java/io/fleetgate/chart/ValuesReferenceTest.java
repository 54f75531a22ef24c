package io.fleetgate.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ValuesReferenceTest {

    private static final String SCHEMA = """
            {"properties": {"ports": {"$ref": "#/definitions/ports"}},
             "definitions": {"ports": {"properties": {"https": {"type": "integer"}}}}}
            """;

    @Test
    void theReferenceMatchesTheChart() throws IOException {
        assertThat(Path.of("../../docs/reference/helm-values.md"))
                .as("run `make manifests`")
                .usingCharset(StandardCharsets.UTF_8)
                .hasContent(ValuesReference.of(Path.of("../../deploy/chart")).page());
    }

    @Test
    void aNestedValueHasItsPathDefaultAndComment() throws IOException {
        String values = """
                ports:
                  # The port.
                  # See docs/start/platforms.md#ports.
                  https: 8443
                """;

        assertThat(new ValuesReference(values, SCHEMA).page())
                .endsWith("| `ports.https` | `8443` | The port."
                        + " See [start/platforms.md](../start/platforms.md#ports). |\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"# The ports.\nports:\n  https: 8443", "# The ports.\nports: {https: 8443}"})
    void aValueWithoutItsOwnCommentFails(String values) throws IOException {
        ValuesReference reference = new ValuesReference(values, SCHEMA);

        assertThatIllegalStateException()
                .isThrownBy(reference::page)
                .withMessageStartingWith("ports.https: has no description");
    }

    @Test
    void aValueThatOnlyTheSchemaHasFails() throws IOException {
        ValuesReference reference = new ValuesReference("ports:\n  # The port.\n  http: 8080", SCHEMA);

        assertThatIllegalStateException()
                .isThrownBy(reference::page)
                .withMessageStartingWith("ports.https: has no default");
    }
}
