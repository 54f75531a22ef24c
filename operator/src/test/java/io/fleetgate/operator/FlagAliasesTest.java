package io.fleetgate.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.operator.config.OperatorConfig;
import io.fleetgate.process.Arguments;
import io.fleetgate.process.ParsedConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The names of earlier releases keep working. */
class FlagAliasesTest {

    @ParameterizedTest
    @CsvSource({"max-concurrent-writes, rotation-timeout", "writes-at-once, rotation-patience"})
    void bothNamesWorkAsFlagsAndInASettingsFile(String writes, String rotation, @TempDir Path folder)
            throws IOException {
        Path file = Files.writeString(folder.resolve("settings"), writes + ": 3\n" + rotation + ": 7s\n");

        assertThat(List.of(config("--" + writes + "=3", "--" + rotation + "=7s"), config("--config=" + file)))
                .allSatisfy(config -> {
                    assertThat(config.writes().atOnce()).isEqualTo(3);
                    assertThat(config.certificates().orElseThrow().stalledAfter())
                            .isEqualTo(Duration.ofSeconds(7));
                });
    }

    private static OperatorConfig config(String... flags) {
        Arguments arguments = Main.COMMAND_LINE.parse(Stream.concat(Stream.of("--webhook-certs=self"), Stream.of(flags))
                .toList());
        if (arguments instanceof Arguments.Start(var values)
                && OperatorConfig.from(values) instanceof ParsedConfig.Valid<OperatorConfig>(var config)) {
            return config;
        }
        throw new AssertionError(arguments);
    }
}
