package io.fleetgate.e2e.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.MissingNode;
import io.fleetgate.e2e.installation.TestNamespace;
import io.fleetgate.e2e.planaccuracy.ChartPuller;
import io.fleetgate.e2e.process.Poll;
import io.fleetgate.e2e.registry.Authentication;
import io.fleetgate.e2e.registry.LocalRegistry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Kyverno 2 goes through canary and production and is rolled back, while one target is paused and one is too old. */
class StagedRolloutE2E {
    private static final List<String> TARGETS = List.of("canary", "edge", "frozen", "old");

    @AutoClose
    private static DeliveryPlane plane;

    @AutoClose
    private static LocalRegistry registry;

    @AutoClose
    private static ChartPuller puller;

    private static TestNamespace namespace;

    @BeforeAll
    static void install() throws IOException, InterruptedException {
        plane = new DeliveryPlane();
        registry = LocalRegistry.http(plane.controlPlane().logs(), new Authentication.Anonymous());
        puller = new ChartPuller(registry.host());
        namespace = new TestNamespace(plane.controlPlane(), plane.controlPlane().newNamespace("fleet"));
    }

    @Test
    void kyvernoIsPromotedPausedAndRolledBack() throws IOException, InterruptedException {
        namespace.store(Manifests.object(
                        "Registry",
                        "name: charts, annotations: {fleetgate.io/anonymous: 'true'}",
                        "hostname: '%s/charts', plainHTTP: true".formatted(registry.host()))
                + kyverno(1, "1.0.0")
                + kyverno(2, "2.0.0")
                + Manifests.profile("kyverno-1")
                + target("canary", "v1.34.1-eks-1a2b3c")
                + target("edge", "1.35")
                + target("frozen", "1.35")
                + target("old", "1.9"));
        awaitVersions("1.0.0", "1.0.0", "1.0.0", "1.0.0");

        namespace.apply(through("canary")).output();
        awaitVersions("2.0.0", "1.0.0", "1.0.0", "1.0.0");
        awaitOutput("get profile kyverno-2", "kyverno-2 kyverno-2 3 canary 1 2 True");

        kubectl("patch target frozen --type merge --patch '{\"spec\": {\"paused\": true}}'");
        kubectl(
                "wait target frozen --timeout=90s --for=jsonpath='{.status.conditions[?(@.type==\"Ready\")].reason}'=Paused");
        assertThat(kubectl("get target frozen")).contains(" true True");
        // The webhook warns from its cache.
        Poll.untilAsserted(() -> assertThat(namespace
                        .apply(through("production"), "--dry-run=server")
                        .stderr())
                .contains("only after unpausing on 1 target"));
        assertThat(namespace.apply(through("production")).stderr()).contains("only after unpausing on 1 target");
        awaitVersions("2.0.0", "2.0.0", "1.0.0", "1.0.0");

        // The paused target shares the tag of this release with the old one.
        plane.stopOperator();
        namespace.apply(kyverno(1, "1.0.1")).output();
        plane.startOperator();
        awaitVersions("2.0.0", "2.0.0", "1.0.0", "1.0.1");

        namespace.apply(through("")).output();
        awaitVersions("1.0.1", "1.0.1", "1.0.0", "1.0.1");
        awaitOutput("get profile kyverno-2", "kyverno-2 kyverno-2 3 0 3 True");

        String unpause = "patch target frozen --type merge --patch '{\"spec\": {\"paused\": false}}' 2>&1";
        String warning = "switches kyverno 1.0.0 → 1.0.1 on 1 target";
        awaitOutput(unpause + " --dry-run=server", warning);
        assertThat(kubectl(unpause)).contains(warning);
        awaitVersions("1.0.1", "1.0.1", "1.0.1", "1.0.1");

        kubectl("patch target old --type merge --patch '{\"spec\": {\"paused\": true}}'");
        kubectl("delete target old --timeout=60s");
    }

    /** Waits until the registry gives each target its version, and checks that it still does once the operator is idle. */
    private static void awaitVersions(String... expected) throws IOException, InterruptedException {
        plane.await(() -> versions().equals(List.of(expected)));
        plane.awaitQuiet();
        assertThat(versions()).containsExactly(expected);
    }

    private static List<String> versions() throws IOException, InterruptedException {
        List<String> versions = new ArrayList<>();
        for (String target : TARGETS) {
            versions.add(puller.content(List.of("charts"), namespace.name(), target)
                    .getOrDefault("kyverno", MissingNode.getInstance())
                    .at("/source/ref/tag")
                    .asText());
        }
        return versions;
    }

    private static void awaitOutput(String arguments, String expected) throws IOException, InterruptedException {
        plane.await(() -> kubectl(arguments).contains(expected));
    }

    private static String kubectl(String arguments) throws IOException, InterruptedException {
        return plane.shell("kubectl --namespace " + namespace.name() + " " + arguments)
                .replaceAll(" +", " ");
    }

    private static String kyverno(int major, String version) {
        return Manifests.object("ComponentVersion", "name: kyverno-" + major, """
                        componentRef: {name: kyverno}, tag: %1$s, entrypoint: {resourceName: chart, type: helm},
                          resources: {chart: {repository: '%2$s/kyverno', tag: %1$s}}""".formatted(version, registry.host()))
                + Manifests.release("kyverno-" + major, "uniqueName: kyverno, priority: " + major);
    }

    private static String target(String name, String kubernetes) {
        return Manifests.object(
                "Target",
                "name: %1$s, labels: {env: test, site: %1$s, k8s: '%2$s'}".formatted(name, kubernetes),
                "renderRegistryRef: {name: charts}");
    }

    private static String through(String stage) {
        return Manifests.object("Profile", "name: kyverno-2", """
                releaseRef: {name: kyverno-2}, targetVersions: [{key: k8s, atLeast: '1.34'}],
                  rollout: {through: '%s', stages: [{name: canary, selector: {matchLabels: {site: canary}}}, {name: production}]}""".formatted(stage));
    }
}
