package io.fleetgate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The exit codes of all subcommands: 0 ok, 1 denied, 2 usage, 3 undecided. */
class ExitCodeTest {
    @ParameterizedTest(name = "{0} exits with {1}")
    @CsvSource(delimiterString = " => ", textBlock = """
            validate EDGE                                        => 0
            validate EDGE --with OBJECTS                         => 0
            validate PLAIN --timeout=0                           => 3
            validate WRONG                                       => 1
            validate EDGE WRONG                                  => 1
            validate PLAIN WRONG --timeout=0                     => 1
            validate EDGE --require-haproxy                      => 1
            validate EDGE --timeout=0                            => 1
            validate EDGE --haproxy-binary=/nowhere/haproxy      => 2
            validate EDGE --junit=/nowhere/junit.xml             => 2
            validate /nowhere                                    => 2
            validate OBJECTS                                     => 2
            validate                                             => 2
            validate EDGE --unknown                              => 2
            validate EDGE --namespace=Shop                       => 2
            validate EDGE --config-grants=shop                   => 2
            validate EDGE --timeout=soon                         => 2
            validate EDGE --timeout=-1                           => 2
            validate --help                                      => 0
            render EDGE --with OBJECTS                           => 0
            render PLAIN                                         => 0
            render EDGE                                          => 3
            render WRONG                                         => 1
            render EDGE WRONG                                    => 1
            render EDGE --with OBJECTS --timeout=0               => 3
            render EDGE --with OBJECTS --entry=other             => 2
            render EDGE --with /nowhere                          => 2
            render /nowhere                                      => 2
            bench-render EDGE --with OBJECTS --iterations=2      => 0
            bench-render EDGE --iterations=2                     => 3
            bench-render EDGE --with OBJECTS --timeout=0         => 3
            bench-render EDGE --iterations=0                     => 2
            bench-render WRONG --iterations=2                    => 1
            other                                                => 2
            --help                                               => 0
            """)
    void subcommandsShareExitCodes(String line, int expected) {
        CommandRun run = CommandRun.line(line);

        assertThat(run.code()).as(run.toString()).isEqualTo(expected);
        if (expected != 0) {
            assertThat(run.out() + run.err()).isNotBlank().doesNotContain("Exception", "\tat ");
        }
    }

    @Test
    void aTimeoutInOneConfigDoesNotHideErrorsInOthers(@TempDir Path folder) throws IOException {
        String junit = folder.resolve("junit.xml").toString();

        CommandRun run = CommandRun.of("validate", CommandRun.PLAIN, CommandRun.WRONG, "--timeout=0", "--junit", junit);

        assertThat(run.code()).isEqualTo(1);
        assertThat(run.out())
                .contains("""
                HAProxyTemplateConfig shop/plain
                  not decided: timed out; raise --timeout
                """)
                .contains("HAProxyTemplateConfig shop/broken", "Configs: 0 accepted, 2 denied, 1 not decided");
        assertThat(Path.of(junit))
                .content()
                .contains("<testsuite name=\"shop/plain\" tests=\"2\" failures=\"0\" errors=\"1\" skipped=\"0\">")
                .contains("<error type=\"notDecided\" message=\"timed out; raise --timeout\"/>");
    }
}
