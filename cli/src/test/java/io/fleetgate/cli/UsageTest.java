package io.fleetgate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UsageTest {
    @Test
    void noArgumentsPrintsTheSubcommands() {
        CommandRun run = CommandRun.of();

        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).contains("validate", "render", "bench-render");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiterString = " => ", textBlock = """
            validate --unknown                             => unknown option --unknown; see fleetgate validate --help
            validate --unknown /nowhere                    => unknown option --unknown; see fleetgate validate --help
            validate /nowhere --unknown=3                  => unknown option --unknown=3; see fleetgate validate --help
            validate                                       => Missing required parameter: 'FILE'; see fleetgate validate --help
            validate /nowhere                              => /nowhere does not exist
            render EDGE --with /nowhere                    => /nowhere does not exist
            render EDGE --with /dev/zero                   => /dev/zero is longer than 128 MiB; split it
            validate OBJECTS                               => there is no HAProxyTemplateConfig in the input
            render EDGE --with OBJECTS --entry=other       => --entry=other is not one of haproxy.cfg, hosts
            validate EDGE --haproxy-binary=/nowhere        => --haproxy-binary=/nowhere is not an executable file
            validate EDGE --namespace=a_b                  => --namespace=a_b is not a valid namespace name
            validate EDGE --config-grants=shop             => --config-grants=shop has the invalid entry 'shop'; use CONFIG_NAMESPACE:GRANTED_NAMESPACE
            vallidate EDGE                                 => unknown subcommand vallidate; see fleetgate --help
            --verbose validate EDGE                        => unknown option --verbose; see fleetgate --help
            validate - --with -                            => standard input is named more than once; it can be read only once
            bench-render EDGE --iterations=0               => --iterations=0 must be at least 1
            validate EDGE --timeout=-3                     => --timeout=-3 must be 0 or more seconds
            """)
    void aUsageErrorIsReported(String line, String message) {
        assertThat(CommandRun.line(line).err()).isEqualTo("fleetgate: " + message + "\n");
    }

    @Test
    void allInvalidScopeSettingsAreReportedAtOnce() {
        assertThat(CommandRun.line("validate EDGE --trusted-namespaces=A --restrict-to-own-namespace=maybe")
                        .err())
                .isEqualTo("""
                        fleetgate: --trusted-namespaces=A contains 'A', which is not a valid namespace name
                        fleetgate: --restrict-to-own-namespace=maybe must be one of true, false
                        """);
    }

    @Test
    void anUnwritableJunitFileIsReportedAfterTheTextReport() {
        CommandRun run = CommandRun.of("validate", CommandRun.PLAIN, "--junit=/nowhere/junit.xml");

        assertThat(run.out()).contains("Configs: 1 accepted");
        assertThat(run.err()).isEqualTo("fleetgate: --junit=/nowhere/junit.xml cannot be written: no such directory\n");
    }
}
