package io.fleetgate.cli;

import static io.fleetgate.cli.CommandRun.EDGE;
import static io.fleetgate.cli.CommandRun.OBJECTS;
import static io.fleetgate.cli.CommandRun.PLAIN;
import static io.fleetgate.cli.CommandRun.config;
import static io.fleetgate.cli.CommandRun.ingress;
import static io.fleetgate.cli.CommandRun.write;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Without {@code --with}, cluster objects are unknown and not absent. No given object is ignored silently. */
class UnknownObjectsTest {
    private static final String NEEDS_ONE = "watchedResources: {ingresses: {apiVersion: networking.k8s.io/v1, "
            + "resources: ingresses, indexBy: [metadata.name]}}, haproxyConfig: {template: "
            + "'{% if resources.ingresses.List() is empty %}{{ fail(\"no ingress\") }}{% endif %}'}";

    @TempDir
    Path folder;

    @Test
    void withoutObjectsNothingIsRenderedButTestsRun() {
        CommandRun run = CommandRun.of("validate", EDGE);

        assertThat(run.code()).isZero();
        assertThat(run.out())
                .contains(
                        "warning: spec.watchedResources: nothing was rendered: reading "
                                + "ingresses.networking.k8s.io/v1 failed: no cluster objects were given; pass them with --with=DIR")
                .contains("✓ bad-hosts-are-refused");
    }

    @Test
    void anEmptyFolderIsAClusterWithoutObjects() throws IOException {
        String config = write(folder, "config.yaml", config("namespace: shop, name: edge", NEEDS_ONE));
        Path empty = folder.resolve("empty");
        assertThat(empty.toFile().mkdir()).isTrue();

        assertThat(CommandRun.of("validate", config).code()).isZero();
        CommandRun run = CommandRun.of("validate", config, "--with", empty.toString());

        assertThat(run.code()).isEqualTo(1);
        assertThat(run.out()).contains("error: no ingress");
    }

    @Test
    void otherObjectsAmongTheConfigsAreIgnoredWithAWarning() throws IOException {
        write(folder, "config.yaml", config("namespace: shop, name: edge", NEEDS_ONE));
        String other = write(folder, "ingress.yaml", ingress("namespace: shop, name: web", "web.example"));

        CommandRun run = CommandRun.of("validate", folder.toString());

        assertThat(run.code()).isZero();
        assertThat(run.out())
                .contains(other + ":1:1: warning: Ingress shop/web is ignored: not an HAProxyTemplateConfig; "
                        + "pass cluster objects with --with")
                .contains("nothing was rendered");
    }

    @Test
    void unwatchedObjectsAreReportedOncePerResource() throws IOException {
        String first = write(folder, "a.yaml", "{apiVersion: v1, kind: Mouse, metadata: {namespace: shop, name: a}}");
        write(folder, "b.yaml", "{apiVersion: v1, kind: Mouse, metadata: {namespace: shop, name: b}}");
        write(folder, "n.yaml", "{apiVersion: v1, kind: Namespace, metadata: {name: shop}}");

        CommandRun run = CommandRun.of("render", EDGE, "--with", OBJECTS, "--with", folder.toString());

        assertThat(run.code()).isZero();
        assertThat(run.err())
                .isEqualTo(first + ":1:1: warning: Mouse shop/a and 1 more of mouses/v1: no config watches them; "
                        + "watch it, or give the CustomResourceDefinition if its plural is different\n");
    }

    @Test
    void aCrdSuppliesThePluralAndTheScope() throws IOException {
        write(folder, "crd.yaml", """
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: mice.farm.example}
                spec: {group: farm.example, scope: Cluster, names: {kind: Mouse, plural: mice}}
                """);
        write(folder, "mouse.yaml", "{apiVersion: farm.example/v1, kind: Mouse, metadata: {name: jerry}}");
        String config = write(folder, "config/config.yaml", config("namespace: fleetgate-system, name: farm", """
                watchedResources: {mice: {apiVersion: farm.example/v1, resources: mice, indexBy: [metadata.name]}},
                haproxyConfig: {template: '# {% for m in resources.mice.List() %}{{ m.metadata.namespace is defined }} {{ m.metadata.name }}{% endfor %}'}
                """));

        CommandRun run = CommandRun.of("render", config, "--with", folder.toString(), "--entry", "haproxy.cfg");

        assertThat(run.out()).as(run.err()).isEqualTo("# false jerry\n");
    }

    @Test
    void aConfigThatReadsNothingIsRenderedWithoutObjects() {
        assertThat(CommandRun.of("render", PLAIN).code()).isZero();
    }
}
