package io.fleetgate.cli;

import static io.fleetgate.cli.CommandRun.EDGE;
import static io.fleetgate.cli.CommandRun.OBJECTS;
import static io.fleetgate.cli.CommandRun.WRONG;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ValidateTest {
    @TempDir
    Path folder;

    @Test
    void everyTestAndSkippedAssertionIsListed() {
        assertThat(CommandRun.of("validate", EDGE, "--with", OBJECTS).out()).isEqualTo("""
                HAProxyTemplateConfig shop/edge
                  %s:1:10: warning: spec.k8sResources: some rendered objects were not fully validated: no schema is available for ConfigMap in v1
                  ✓ bad-hosts-are-refused
                  - haproxy-likes-it
                    - haproxy_valid haproxy.cfg
                        only sections, quotes and names were checked, because no HAProxy binary is configured
                  warning: 1 assertion was not checked: haproxy_valid needs an HAProxy binary, and none is configured
                Configs: 1 accepted, 0 denied, 0 not decided
                Tests: 1 passed, 0 failed, 1 skipped, 0 not executed
                """.formatted(EDGE));
    }

    @Test
    void aRenderedFieldThatTheApiServerOwnsIsDenied() throws IOException {
        String config = CommandRun.write(folder, "uid.yaml", """
                apiVersion: haproxy-haptic.org/v1alpha1
                kind: HAProxyTemplateConfig
                metadata: {name: copy, namespace: shop}
                spec:
                  k8sResources:
                    copy:
                      template: "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: shop, uid: u-1}}"
                """);

        assertThat(CommandRun.of("validate", config).out()).contains("metadata.uid", "0 accepted, 1 denied");
    }

    @Test
    void everyErrorHasFileDocumentAndLine() {
        assertThat(CommandRun.of("validate", WRONG).out())
                .contains("✗ listens", "it listens", "no match for listen <all>")
                .contains(WRONG + ":2:")
                .contains("error: spec.haproxyConfig.template: line 1");
    }

    @Test
    void requireHaproxyFailsAssertionsThatNeedABinary() {
        CommandRun run = CommandRun.of("validate", EDGE, "--with", OBJECTS, "--require-haproxy");

        assertThat(run.out())
                .contains("✗ haproxy-likes-it", "an HAProxy binary is required, but none is configured")
                .contains("Configs: 0 accepted, 1 denied, 0 not decided")
                .contains("Tests: 1 passed, 1 failed, 0 skipped, 0 not executed");
    }

    @Test
    void theHaproxyBinaryValidatesRenderedOutput() throws IOException {
        Path rejects = Path.of(CommandRun.write(
                folder,
                "haproxy",
                "#!/bin/sh\necho '[ALERT] (1) : config : parsing [haproxy.cfg:1] : no such thing' >&2\nexit 1\n"));
        assertThat(rejects.toFile().setExecutable(true)).isTrue();

        CommandRun run = CommandRun.of("validate", CommandRun.PLAIN, "--haproxy-binary=" + rejects);

        assertThat(run.code()).as(run.toString()).isEqualTo(1);
        assertThat(run.out()).contains("error: ").contains("no such thing");
    }

    @Test
    void aClusterScopedObjectIsDeniedEvenWithANamespace() throws IOException {
        String config = CommandRun.write(folder, "config.yaml", CommandRun.config("namespace: shop, name: c", """
                k8sResources: {n: {template: '{apiVersion: v1, kind: Namespace, metadata: {name: bank, namespace: shop}}'}}
                """));

        CommandRun run = CommandRun.of("validate", config);

        assertThat(run.code()).as(run.out()).isEqualTo(1);
    }

    @Test
    void standardInputIsAFile() throws IOException {
        String config = Files.readString(Path.of(EDGE));

        CommandRun run = CommandRun.reading(config, "validate", "-", "--with", OBJECTS);

        assertThat(run.code()).isZero();
        assertThat(run.out()).contains("HAProxyTemplateConfig shop/edge");
    }

    @Test
    void secretValuesAppearOnlyInRenderedOutput() throws IOException {
        String secret = CommandRun.write(folder, "secret.yaml", """
                apiVersion: v1
                kind: Secret
                metadata: {namespace: fleetgate-system, name: s}
                data: {password: aHVudGVyMi1zM2NyZXQ=}
                """);
        String fails = CommandRun.write(folder, "fails.yaml", readingSecrets("{{ fail(\"bad password \" ~ p) }}"));
        String says = CommandRun.write(folder, "says.yaml", readingSecrets("# {{ p }}"));
        Path junit = folder.resolve("junit.xml");

        CommandRun validated = CommandRun.of("validate", fails, "--with", secret, "--junit", junit.toString());

        assertThat(validated.out()).contains("bad password (secret 1)").doesNotContain("hunter2");
        assertThat(Files.readString(junit)).contains("bad password (secret 1)").doesNotContain("hunter2");
        assertThat(CommandRun.of("render", fails, "--with", secret).err()).contains("bad password (secret 1)");
        assertThat(CommandRun.of("render", says, "--with", secret).out()).contains("# hunter2-s3cret");
    }

    private static String readingSecrets(String template) {
        return CommandRun.config("namespace: fleetgate-system, name: c", """
                watchedResources: {secrets: {apiVersion: v1, resources: secrets, indexBy: [metadata.name]}},
                haproxyConfig: {template: '{%% for s in resources.secrets.List() %%}{%% set p = b64decode(s.data.password) %%}%s{%% endfor %%}'}
                """.formatted(template));
    }

    @Test
    void junitGetsEveryTestAndNoCharacterThatXmlCannotHold() throws IOException {
        Path junit = folder.resolve("junit.xml");

        CommandRun.of("validate", WRONG, EDGE, "--junit", junit.toString());

        assertThat(Files.readString(junit))
                .contains("<testsuite name=\"shop/wrong\" tests=\"2\" failures=\"1\" errors=\"0\" skipped=\"0\">")
                .contains("it listens: no match for listen &lt;all&gt;")
                .contains("<testcase classname=\"shop/edge\" name=\"haproxy-likes-it\"><skipped")
                .contains("<testsuite name=\"shop/broken\" tests=\"1\" failures=\"1\" errors=\"0\" skipped=\"0\">");
    }

    @Test
    void aFileThatIsNamedTwiceIsReadOnce() {
        CommandRun run = CommandRun.of("validate", EDGE, EDGE, "--with", OBJECTS, "--with", OBJECTS + "/ingress.yaml");

        assertThat(run.code()).as(run.out()).isZero();
    }

    @Test
    void aConfigOfAnUnservedVersionIsRejected() throws IOException {
        String config = CommandRun.write(
                folder,
                "config.yaml",
                CommandRun.config("namespace: shop, name: v", "haproxyConfig: {template: '# x'}")
                        .replace("v1alpha1", "v1beta1"));

        CommandRun run = CommandRun.of("validate", config);

        assertThat(run.code()).isEqualTo(1);
        assertThat(run.out())
                .contains(config + ":1:1: error: apiVersion: haproxy-haptic.org/v1beta1 is not served for kind "
                        + "HAProxyTemplateConfig; use haproxy-haptic.org/v1alpha1");
    }

    @Test
    void anObjectInTwoFilesIsReportedOnce() throws IOException {
        CommandRun.write(folder, "a.yaml", CommandRun.ingress("namespace: shop, name: web", "web.example"));
        CommandRun.write(folder, "b.yaml", CommandRun.ingress("namespace: shop, name: web", "web.example"));
        Files.createSymbolicLink(folder.resolve("c.yaml"), folder.resolve("a.yaml"));

        CommandRun run = CommandRun.of("validate", EDGE, "--with", folder.toString());

        assertThat(run.code()).isEqualTo(1);
        assertThat(run.out().lines().filter(line -> line.contains("is also at")))
                .hasSize(1);
    }
}
