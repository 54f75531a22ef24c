package io.fleetgate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the {@code fleetgate} examples of the README and of the introductory pages. A YAML block that starts with a file name
 * is that file. In the expected output, a line with only "…" stands for omitted lines.
 */
class ManualExamplesTest {
    private static final Path REPOSITORY = Path.of("..");
    private static final Pattern FILE = Pattern.compile("```yaml\n(# (\\S+\\.yaml)\n.*?)```", Pattern.DOTALL);
    private static final Pattern EXAMPLE =
            Pattern.compile("```console\n\\$ (?:dist/bin/)?fleetgate ([^\n]*)\n(.*?)```", Pattern.DOTALL);

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "README.md",
                "docs/concepts/rollouts.md",
                "docs/concepts/templates.md",
                "docs/guides/staged-rollouts.md"
            })
    void everyExamplePrintsWhatThePageShows(String name) throws IOException {
        String page = Files.readString(REPOSITORY.resolve(name));
        for (MatchResult file : FILE.matcher(page).results().toList()) {
            CommandRun.write(folder, file.group(2), file.group(1));
        }

        List<MatchResult> examples = EXAMPLE.matcher(page).results().toList();

        assertThat(examples).isNotEmpty().allSatisfy(example -> {
            CommandRun run = CommandRun.of(
                    Stream.of(example.group(1).split(" ")).map(this::argument).toArray(String[]::new));
            assertThat(run.code()).as(run.out() + run.err()).isZero();
            assertThat(run.out()).matches(withOmissions(example.group(2)));
        });
    }

    private String argument(String word) {
        if (word.startsWith("docs/")) {
            return REPOSITORY.resolve(word).toString();
        }
        return word.endsWith(".yaml") ? folder.resolve(word).toString() : word;
    }

    private static String withOmissions(String output) {
        return output.lines()
                .map(line -> line.equals("…") ? "(?s:.*)\n" : Pattern.quote(line) + "\n")
                .collect(Collectors.joining());
    }
}
