package io.fleetgate.e2e.tenants;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The cases of tenants are numbered: admission, boundary, allowlists (c), delegate, deletion (e), handoff. */
class TenantRowsTest {

    private static final Map<String, Integer> CASES = Map.of("a", 12, "b", 19, "c", 14, "d", 12, "e", 14, "h", 4);
    private static final Pattern NUMBERED = Pattern.compile("void ([a-h][1-9][0-9]?)[A-Z]");
    private static final Pattern OF_TENANTS = Pattern.compile(".*/src/test/java/.*(tenan|provision|Handoff).*\\.java");

    @Test
    void eachOfTheSeventyFiveCasesIsATestThatBearsItsNumber() throws IOException {
        List<String> told = new ArrayList<>();
        for (String module : List.of("shared", "operator", "e2e")) {
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src"))) {
                for (Path file : files.filter(
                                each -> OF_TENANTS.matcher(each.toString()).matches())
                        .toList()) {
                    NUMBERED.matcher(Files.readString(file)).results().forEach(test -> told.add(test.group(1)));
                }
            }
        }

        assertThat(told)
                .hasSize(75)
                .containsAll(CASES.keySet().stream()
                        .flatMap(group ->
                                IntStream.rangeClosed(1, CASES.get(group)).mapToObj(row -> group + row))
                        .toList());
    }
}
