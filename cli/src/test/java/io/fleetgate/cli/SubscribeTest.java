package io.fleetgate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The complete output is checked by the example in docs/reference/cli.md. */
class SubscribeTest {
    private static final String API = "/apis/solar.opendefense.cloud/v1alpha1/namespaces/";
    private static final String TARGET = object("Target", "fleet", "edge", "'renderRegistryRef': {'name': 'charts'}");
    private static final String FOREIGN_TARGET = object(
            "Target", "fleet", "edge", "'renderRegistryRef': {'name': 'charts'}, 'renderRegistryNamespace': 'infra'");
    private static final String GRANT = object(
            "ReferenceGrant",
            "infra",
            "fleet",
            "'from': [{'group': 'solar.opendefense.cloud', 'kind': 'Target', 'namespace': 'fleet'}],"
                    + " 'to': [{'group': 'solar.opendefense.cloud', 'kind': 'Registry'}]");

    private final FakeApiServer server = new FakeApiServer();

    @TempDir
    private Path folder;

    @Test
    void plainHttpAndThePullSecretComeFromTheRegistry() {
        CommandRun run = withFiles(
                TARGET,
                registry(
                        "fleet",
                        "'hostname': 'oci://r.example:5000/', 'plainHTTP': true, 'targetPullSecretName': '0123'"));

        assertThat(run.code()).isZero();
        assertThat(run.err()).isEmpty();
        assertThat(run.out())
                .contains(
                        "url: \"oci://r.example:5000/fleet/bootstrap-edge\"",
                        "  insecure: true\n  secretRef:\n    name: \"0123\"\n");
    }

    @Test
    void theNamespaceFlagMovesBothObjects() {
        CommandRun run = CommandRun.reading(
                TARGET + "\n---\n" + registry("fleet", "'hostname': 'r.example'"),
                "subscribe",
                "target",
                "fleet/edge",
                "--with=-",
                "--namespace=no");

        assertThat(run.out().lines().filter("  namespace: \"no\""::equals)).hasSize(2);
        assertThat(run.out()).doesNotContain("flux-system", "insecure", "secretRef");
    }

    @Test
    void aMissingTargetIsAUsageError() throws IOException {
        assertFails(withFiles(GRANT), 2, "there is no Target fleet/edge; check the name and the files of --with");
        assertFails(
                withCluster(), 2, "there is no Target fleet/edge; check the name and the context of the kubeconfig");
    }

    @Test
    void aMissingRegistryIsNamed() {
        assertFails(withFiles(TARGET), 1, "Registry fleet/charts does not exist; create the Registry");
    }

    @Test
    void aMissingGrantIsNamed() {
        assertFails(
                withFiles(FOREIGN_TARGET, registry("infra", "'hostname': 'r.example'")),
                1,
                "no ReferenceGrant in namespace infra lets a Target of namespace fleet refer to a Registry; create that");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "https://r.example", "me:hunter2@r.example", "r example"})
    void aBadHostnameIsRefusedWithoutPrintingIt(String hostname) {
        CommandRun run = withFiles(TARGET, registry("fleet", "'hostname': '" + hostname + "'"));

        assertFails(run, 1, "Registry fleet/charts: spec.hostname is not a registry address");
        assertThat(run.err()).doesNotContain("hunter2");
    }

    @Test
    void aFieldOfTheWrongTypeIsNotTakenAsUnset() {
        assertFails(
                withFiles(TARGET, registry("fleet", "'hostname': 'r.example', 'plainHTTP': 'true'")),
                1,
                "Registry fleet/charts: spec.plainHTTP");
    }

    @Test
    void aClusterGivesTheSameOutputAsFiles() throws IOException {
        String registry = registry("infra", "'hostname': 'r.example'");
        server.put(API + "fleet/targets/edge", FOREIGN_TARGET);
        server.put(API + "infra/registries/charts", registry);
        server.put(API + "infra/referencegrants", "{'items': [" + GRANT + "]}");

        CommandRun run = withCluster();

        assertThat(run.out()).contains("oci://r.example/fleet/bootstrap-edge");
        assertThat(run).isEqualTo(withFiles(FOREIGN_TARGET, registry, GRANT));
    }

    @Test
    void grantsThatCannotBeListedAreNotTakenAsMissing() throws IOException {
        server.put(API + "fleet/targets/edge", FOREIGN_TARGET);
        server.fail(API + "infra/referencegrants", 403);

        assertFails(withCluster(), 3, "infra/referencegrants: the API server returned HTTP 403");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiterString = " => ", textBlock = """
            profile fleet/edge --with OBJECTS                 => cannot subscribe a profile; KIND must be target
            target edge --with OBJECTS                        => edge must be NAMESPACE/NAME
            target fleet/edge --with OBJECTS -n Flux          => --namespace=Flux is not a valid namespace name
            target fleet/edge --with OBJECTS --kubeconfig=any => --with and --kubeconfig are mutually exclusive
            """)
    void aBadArgumentIsNamed(String arguments, String message) {
        assertFails(CommandRun.line("subscribe " + arguments), 2, message);
    }

    private static void assertFails(CommandRun run, int code, String message) {
        assertThat(run.err()).contains(message);
        assertThat(run.code()).isEqualTo(code);
        assertThat(run.out()).isEmpty();
    }

    private CommandRun withCluster() throws IOException {
        return server.run(folder, "subscribe target fleet/edge");
    }

    private static CommandRun withFiles(String... objects) {
        return CommandRun.reading(String.join("\n---\n", objects), "subscribe", "target", "fleet/edge", "--with=-");
    }

    private static String registry(String namespace, String spec) {
        return object("Registry", namespace, "charts", "'solarSecretRef': {'name': 'push'}, " + spec);
    }

    private static String object(String kind, String namespace, String name, String spec) {
        return "{'apiVersion': 'solar.opendefense.cloud/v1alpha1', 'kind': '%s', 'metadata': {'namespace': '%s', 'name': '%s'}, 'spec': {%s}}"
                .formatted(kind, namespace, name, spec)
                .replace('\'', '"');
    }
}
