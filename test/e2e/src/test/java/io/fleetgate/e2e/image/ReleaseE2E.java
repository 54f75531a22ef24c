package io.fleetgate.e2e.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.e2e.chart.Helm;
import io.fleetgate.e2e.process.Command;
import io.fleetgate.e2e.process.ManagedProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses the results of {@code make release} and {@code make install} outside the repository. */
class ReleaseE2E {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir
    private static Path folder;

    @BeforeAll
    static void releaseAndUnpack() throws IOException, InterruptedException {
        shell("""
                "$REPOSITORY/deploy/release" .
                sha256sum --check SHA256SUMS
                mkdir 'un packed' && tar -xzf fleetgate-*.tar.gz -C 'un packed' --strip-components=1
                cp -R "$REPOSITORY/docs/examples" .
                """);
    }

    @Test
    void theArchivePlansAChange() throws IOException, InterruptedException {
        assertThat(
                        shell(
                                "'un packed/bin/fleetgate' plan -f examples/changes/kyverno-next-everywhere.yaml --with examples/fleet"))
                .contains("kyverno");
    }

    @Test
    void theArchiveRunsTheWebhook() throws IOException, InterruptedException {
        Command command = Command.of(List.of(
                folder.resolve("un packed/bin/fleetgate-webhook").toString(),
                "--listen=127.0.0.1:0",
                "--store=dir:" + folder.resolve("examples/fleet"),
                "--cert-dir=" + folder.resolve("certificates")));
        try (ManagedProcess webhook = ManagedProcess.start("released", command, folder)) {
            String url = webhook.awaitLine("^ready (.*)", LIMIT).group(1);

            assertThat(shell(
                            "curl --fail-with-body --silent --cacert certificates/ca.crt --data-binary @examples/changes/kyverno-next-everywhere.yaml "
                                    + url + "/v1/dry-run"))
                    .contains("kyverno");
            assertThat(webhook.stop()).isZero();
        }
    }

    @Test
    void helmRendersThePackagedChartWithItsCrds() throws IOException, InterruptedException {
        assertThat(shell(Helm.SERVER_SIDE_APPLY.program()
                        + " template fleetgate fleetgate-chart-*.tgz --kube-version=1.35.0"))
                .contains("kind: CustomResourceDefinition", "kind: Deployment");
    }

    @Test
    void installedProgramsPrintTheirVersionAndCommit() throws IOException, InterruptedException {
        String versions = shell("""
                make --silent -C "$REPOSITORY" --old-file=dist/.built install PREFIX="$PWD/prefix"
                for program in prefix/bin/*; do "$program" --version; done
                """);

        assertThat(versions.lines().filter(line -> line.startsWith("fleetgate")))
                .hasSize(3)
                .allMatch(line -> line.matches("fleetgate(-operator|-webhook)? \\d+\\.\\d+\\.\\d+.*"));
        assertThat(versions.lines().filter(line -> line.startsWith("commit")))
                .hasSize(3)
                .containsOnly(
                        "commit " + shell("cat \"$REPOSITORY/dist/.built\"").strip());
    }

    @Test
    void theFilesAreNamedAfterTheVersion() throws IOException, InterruptedException {
        String version = shell("\"$REPOSITORY/deploy/version\"").strip();

        assertThat(folder.resolve("fleetgate-" + version + ".tar.gz")).exists();
        assertThat(folder.resolve("fleetgate-chart-" + version + ".tgz")).exists();
    }

    private static String shell(String script) throws IOException, InterruptedException {
        return Command.of(List.of("bash", "-euc", "cd \"$FOLDER\"\n" + script))
                .withEnvironment(Map.of(
                        "FOLDER",
                        folder.toString(),
                        "REPOSITORY",
                        Path.of("../..").toAbsolutePath().toString()))
                .run(LIMIT)
                .output();
    }
}
