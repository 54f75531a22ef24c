package io.fleetgate.e2e.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.e2e.chart.Helm;
import io.fleetgate.e2e.installation.FleetKinds;
import io.fleetgate.e2e.registry.Authentication;
import io.fleetgate.e2e.registry.LocalRegistry;
import io.fleetgate.e2e.registry.RegistryRequest;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The operator restarts, or the cluster loses its objects, while the registry keeps the charts of two add-ons. */
class RestoreE2E {
    @AutoClose
    private static DeliveryPlane plane;

    private LocalRegistry registry;
    private TestFleet fleet;

    @BeforeAll
    static void install() throws IOException, InterruptedException {
        plane = new DeliveryPlane();
    }

    /** The add-ons arrive one after the other, so that the bootstrap version is above zero. */
    @BeforeEach
    void deliver() throws IOException, InterruptedException {
        registry = LocalRegistry.http(plane.controlPlane().logs(), new Authentication.Anonymous());
        fleet = TestFleet.create(
                plane, registry, Manifests.anonymousRegistry(registry) + Manifests.addOn("early", registry, ""));
        fleet.awaitDelivered();
        fleet.namespace().store(Manifests.addOn("late", registry, ""));
        awaitBootstrapOf("early", "late");
    }

    /** A Target whose registry has stopped would keep the operator busy in the next test. */
    @AfterEach
    void deleteTheFleet() throws IOException, InterruptedException {
        try (LocalRegistry _ = registry) {
            fleet.namespace().kubectl("delete", "target", "edge").output();
        }
    }

    @Test
    void aRestartBuildsAndPushesNothing() throws IOException, InterruptedException {
        plane.stopOperator();
        List<RegistryRequest> writes = writes();

        plane.startOperator();

        assertThat(writes()).isEqualTo(writes);
        assertThat(plane.metrics().values()).noneSatisfy((name, count) -> {
            assertThat(name).startsWith("fleetgate_operator_chart_builds_total");
            assertThat(count).isPositive();
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "targets registries components componentversions releases",
                "targets registries renderartifacts renderbindings rendertasks components componentversions releases releasebindings"
            })
    void aRestoreWithALateProfileLosesNoChartAndNoRelease(String order) throws IOException, InterruptedException {
        Map<String, String> before = fleet.bootstraps();
        Map<String, List<JsonNode>> backup = new HashMap<>();
        FleetKinds.PLURALS.forEach(plural -> backup.put(plural, fleet.list(plural)));
        loseAllObjects();

        for (String plural : order.split(" ")) {
            restore(backup.get(plural));
        }
        restore(backup.get("profiles").subList(0, 1));
        assertThat(fleet.awaitRetrying("RestoreIncomplete")).contains("late");
        restore(backup.get("profiles").subList(1, 2));
        awaitBootstrapOf("early", "late");
        fleet.namespace().store(Manifests.addOn("new", registry, ""));
        awaitBootstrapOf("early", "late", "new");

        assertThat(registry.requests()).noneMatch(request -> request.method().equals("DELETE"));
        assertThat(fleet.bootstraps()).containsAllEntriesOf(before);
        long highest = highest(before);
        for (String tag : fleet.bootstraps().keySet()) {
            if (!before.containsKey(tag)) {
                assertThat(TestFleet.bootstrapVersion(tag)).isGreaterThan(highest);
                assertThat(releasesIn(tag)).as(tag).contains("early", "late");
            }
        }
        assertThat(releaseArtifacts()).hasSize(3).noneMatch(artifact -> TestFleet.isTrue(artifact, "Superseded"));
    }

    private void loseAllObjects() throws IOException, InterruptedException {
        plane.stopOperator();
        try {
            plane.shell("""
                kubectl="kubectl --namespace %s"
                objects=$($kubectl get %s --output name)
                $kubectl patch $objects --type merge --patch '{"metadata": {"finalizers": null}}'
                $kubectl delete $objects --ignore-not-found
                """.formatted(fleet.namespace().name(), String.join(",", FleetKinds.PLURALS)));
        } finally {
            plane.startOperator();
        }
    }

    /** The operator may have created an object of the backup by then. */
    private void restore(List<JsonNode> objects) throws IOException, InterruptedException {
        String errors = fleet.namespace()
                .kubectlWithInput(
                        objects.stream().map(JsonNode::toString).collect(Collectors.joining("\n")), "create", "-f-")
                .stderr();
        assertThat(errors.lines()).allMatch(line -> line.startsWith("Warning") || line.contains("AlreadyExists"));
    }

    private void awaitBootstrapOf(String... releases) throws IOException, InterruptedException {
        plane.await(() -> TestFleet.isTrue(fleet.list("targets").getFirst(), "Ready")
                && releasesIn("v0.0." + highest(fleet.bootstraps())).equals(List.of(releases)));
        plane.awaitQuiet();
    }

    private List<String> releasesIn(String bootstrapTag) throws IOException, InterruptedException {
        String manifests = Helm.SERVER_SIDE_APPLY
                .run("template bootstrap oci://%s/%s --version=%s --plain-http"
                        .formatted(registry.host(), fleet.bootstrapRepository(), bootstrapTag))
                .output();
        return Stream.of("early", "late", "new")
                .filter(release -> manifests.contains(fleet.releaseRepository(release)))
                .toList();
    }

    private List<JsonNode> releaseArtifacts() {
        return fleet.list("renderartifacts").stream()
                .filter(artifact -> !artifact.at("/spec/repository").asText().equals(fleet.bootstrapRepository()))
                .toList();
    }

    private List<RegistryRequest> writes() throws IOException {
        return registry.requests().stream().filter(RegistryRequest::isWrite).toList();
    }

    private static long highest(Map<String, String> bootstraps) {
        return bootstraps.keySet().stream()
                .mapToLong(TestFleet::bootstrapVersion)
                .max()
                .orElseThrow();
    }
}
