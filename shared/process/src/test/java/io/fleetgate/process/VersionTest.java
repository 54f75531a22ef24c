package io.fleetgate.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VersionTest {
    private static final Path REPOSITORY = Path.of("../..");
    private static final Pattern VERSION = Pattern.compile(
            "(?:<artifactId>fleetgate</artifactId>\\s*<version>|fleetgate:)(\\d+\\.\\d+\\.\\d+(?:-[\\w.-]+)?)");
    private static final Pattern CHART_VERSION = Pattern.compile("(?m)^(?:version|appVersion): (.*)");

    @Test
    void theCommitHasItsOwnLine() {
        assertThat(Version.of("fleetgate").lines()).containsExactly("fleetgate development", "commit unknown");
    }

    @Test
    void everyFileHasTheSameVersion() throws IOException {
        Map<Path, List<String>> versions = versions(REPOSITORY);
        String expected = versions.get(Path.of("pom.xml")).getFirst();

        assertThat(versions)
                .containsKeys(
                        Path.of("cli/pom.xml"),
                        Path.of("deploy/chart/Chart.yaml"),
                        Path.of("deploy/kubernetes/fleetgate.yaml"))
                .allSatisfy((file, found) -> assertThat(found)
                        .as("%s; set the version with `make version`", file)
                        .containsOnly(expected));
    }

    @Test
    void oneCommandSetsEveryVersion(@TempDir Path copy) throws IOException, InterruptedException {
        Set<Path> files = new HashSet<>(versions(REPOSITORY).keySet());
        files.addAll(List.of(Path.of("deploy/version"), Path.of("README.md")));
        Files.createDirectories(copy.resolve("docs"));
        for (Path file : files) {
            Files.createDirectories(copy.resolve(file).getParent());
            Files.copy(REPOSITORY.resolve(file), copy.resolve(file));
        }

        assertThat(setVersion(copy, "v9")).isEqualTo(2);
        assertThat(versions(copy)).isEqualTo(versions(REPOSITORY));
        assertThat(setVersion(copy, "9.8.7-rc.1")).isZero();
        assertThat(versions(copy))
                .hasSameSizeAs(versions(REPOSITORY))
                .allSatisfy((file, found) -> assertThat(found).as("%s", file).containsOnly("9.8.7-rc.1"));
    }

    private static int setVersion(Path root, String version) throws IOException, InterruptedException {
        return new ProcessBuilder("bash", root.resolve("deploy/version").toString(), version)
                .start()
                .waitFor();
    }

    /** The versions in each file that has one. The changelog also names older versions. */
    private static Map<Path, List<String>> versions(Path root) throws IOException {
        Map<Path, List<String>> versions = new TreeMap<>();
        for (Path file : sources(root)) {
            Pattern pattern = file.endsWith("deploy/chart/Chart.yaml") ? CHART_VERSION : VERSION;
            List<String> found = pattern.matcher(Files.readString(file))
                    .results()
                    .map(match -> match.group(1))
                    .toList();
            if (!found.isEmpty() && !file.endsWith("CHANGELOG.md")) {
                versions.put(root.relativize(file), found);
            }
        }
        return versions;
    }

    private static List<Path> sources(Path folder) throws IOException {
        List<Path> sources = new ArrayList<>();
        try (Stream<Path> entries = Files.list(folder)) {
            for (Path entry : entries.toList()) {
                String name = entry.getFileName().toString();
                if (Files.isDirectory(entry) && !name.matches("\\..*|target|dist|src")) {
                    sources.addAll(sources(entry));
                } else if (entry.endsWith("e2e/src")) {
                    sources.addAll(sources(entry.resolve("test/resources/golden")));
                } else if (name.matches("pom\\.xml|.*\\.(md|yaml|diff)")) {
                    sources.add(entry);
                }
            }
        }
        return sources;
    }
}
