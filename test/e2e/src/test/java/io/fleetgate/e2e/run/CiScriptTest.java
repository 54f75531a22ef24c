package io.fleetgate.e2e.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.e2e.process.Command;
import io.fleetgate.e2e.process.Completed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code .ci/run} with a fake {@code make}, whose behaviour each test gives as the branches of a shell {@code case}. */
class CiScriptTest {
    private static final String MAKE = """
            report() { # module, class, result element
              mkdir -p "$1/target/failsafe-reports"
              printf '  <testcase name="works" classname="io.fleetgate.%s" time="1">\\n    %s\\n  </testcase>\\n' "$2" "${3:-}" \\
                >"$1/target/failsafe-reports/TEST-$2.xml"
            }
            fail() { report "$1" "$2" '<failure message="no"/>'; }
            echo "make $*"
            case "$*" in test*) report cli GoodTest;; e2e*) report e2e GoodE2E;; esac
            """;

    @TempDir
    private Path root;

    @Test
    void oldReportsAreNotCounted() throws IOException, InterruptedException {
        run("test*) fail cli OldTest;;", "sample");
        Files.move(root.resolve("target/ci/test/cli/target"), root.resolve("cli/target/old"));
        Files.move(root.resolve("cli/target/old/failsafe-reports"), root.resolve("cli/target/surefire-reports"));

        assertThat(table(run("", "sample").output()))
                .containsExactly(
                        "tools passed",
                        "lint passed",
                        "test passed",
                        "crash-points passed",
                        "e2e passed",
                        "plan-accuracy passed",
                        "total passed");
    }

    @Test
    void aStageThatRanNoTestFails() throws IOException, InterruptedException {
        Completed run = run("test*) rm -r cli/target;; e2e*) rm -r e2e/target;;", "sample");

        assertThat(run.exitCode()).isOne();
        assertThat(table(run.stdout())).contains("no *Test class ran", "no *E2E class ran");
    }

    @Test
    void everyStageRunsAfterAFailure() throws IOException, InterruptedException {
        Completed run = run("lint) exit 2;; test*) fail cli ATest; report webhook 'BIT$Nested' '<error/>';;", "sample");

        assertThat(run.exitCode()).isOne();
        assertThat(table(run.stdout()))
                .containsExactly(
                        "tools passed",
                        "lint FAILED",
                        "test FAILED",
                        "failed: ATest works",
                        "failed: BIT works",
                        "crash-points passed",
                        "e2e passed",
                        "plan-accuracy passed",
                        "total FAILED");
    }

    @Test
    void aClassThatPassesAloneIsFlaky() throws IOException, InterruptedException {
        String output = run("*ONLY=AE2E*) report e2e AE2E;; e2e*) fail e2e AE2E;;", "sample")
                .output();

        assertThat(table(output)).containsSequence("e2e flaky", "flaky: AE2E works");
        assertThat(output).containsOnlyOnce("ONLY=");
    }

    @ParameterizedTest
    @ValueSource(strings = {"fail e2e AE2E", "report e2e AE2E; exit 2", "report e2e OtherTest"})
    void aRerunMustRunTheClassAndPass(String rerun) throws IOException, InterruptedException {
        Completed run = run("*ONLY=*) " + rerun + ";; e2e*) fail e2e AE2E;;", "sample");

        assertThat(run.exitCode()).isOne();
        assertThat(table(run.stdout())).containsSequence("e2e FAILED", "failed: AE2E works");
        assertThat(run.stdout()).containsOnlyOnce("ONLY=");
    }

    @Test
    void aMavenFailureFailsTheStageWhateverTheReportsSay() throws IOException, InterruptedException {
        Completed run = run("test*) exit 2;; *ONLY=*) report e2e AE2E;; e2e*) fail e2e AE2E; exit 2;;", "sample");

        assertThat(run.exitCode()).isOne();
        assertThat(table(run.stdout())).contains("test FAILED", "e2e FAILED", "flaky: AE2E works");
    }

    @Test
    void verifyRunsTheWholeSuites() throws IOException, InterruptedException {
        assertThat(run("", "all").output())
                .contains("test LONG=true", "SAMPLE=400 SEED=1", "make gotest", "e2e TESTS=all", "COUNT=66 SEED=1");
    }

    private Completed run(String branches, String argument) throws IOException, InterruptedException {
        script(".ci/run", Files.readString(Path.of("../../.ci/run")));
        script(".ci/tools", "#!/bin/sh\n");
        script("bin/make", "#!/bin/sh\n" + MAKE + "case \"$*\" in " + branches + " esac\n");
        return Command.of(List.of("bash", root.resolve(".ci/run").toString(), argument))
                .withEnvironment(Map.of("PATH", root.resolve("bin") + ":" + System.getenv("PATH")))
                .run(Duration.ofMinutes(1));
    }

    private void script(String name, String text) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        Files.setPosixFilePermissions(
                Files.writeString(root.resolve(name), text), PosixFilePermissions.fromString("rwx------"));
    }

    /** The rows without their times. */
    private static List<String> table(String output) {
        return output.substring(output.indexOf("STAGE"))
                .lines()
                .skip(1)
                .map(row -> row.replaceAll(" +\\d+:\\d\\d$", "").strip().replaceAll(" +", " "))
                .toList();
    }
}
