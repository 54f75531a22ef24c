package io.fleetgate.e2e.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.e2e.installation.Installation;
import io.fleetgate.e2e.installation.InstallationExtension;
import io.fleetgate.e2e.installation.TestNamespace;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The Ready condition as kubectl reads it. */
@ExtendWith({InstallationExtension.class, OperatorExtension.class})
class ReadyE2E {

    private static final String KINDS = "components,componentversions,profiles,referencegrants,registries,"
            + "registrybindings,releasebindings,releases,targets";

    private final Fleets fleets;

    ReadyE2E(Fleets fleets) {
        this.fleets = fleets;
    }

    @Test
    void kubectlWaitSucceedsForEveryKindOnceTheBootstrapIsPushed(Installation installation)
            throws IOException, InterruptedException {
        var fleet = fleets.withTwoTargets();
        var namespace = new TestNamespace(installation.controlPlane(), fleet.namespace());
        fleet.store(
                "{kind: Component, metadata: {name: web}, spec: {scheme: oci, registry: example.com, repository: web}}",
                Documents.grant("apps", "Profile", "apps", "Target"),
                Documents.registryBinding("pull", "a", "charts"),
                Documents.profile("base", "web", "{matchLabels: {env: prod}}"),
                Documents.binding("tied", "web", "a"));
        fleets.becomes(1, () -> fleet.tasksOf("release-web").size());
        fleet.renderAll("release-web");
        fleets.becomes(1, () -> fleet.tasksOf("bootstrap-a").size());
        assertThat(fleet.condition("target/a", "Ready")).isEqualTo("False/Pending");

        fleet.renderAll("bootstrap-a");

        assertThat(namespace
                        .kubectl("wait", "--for=condition=Ready", "--timeout=80s", "--all", KINDS)
                        .output()
                        .lines())
                .hasSize(11)
                .allMatch(line -> line.endsWith("condition met"));
        assertThat(namespace.kubectl("get", "releasebinding/tied").output())
                .containsPattern("False +TieBrokenByName +True");
        assertThat(namespace.kubectl("get", "release/web").output()).containsPattern("Resolved +web +True");
    }

    @Test
    void observedGenerationFollowsAnEdit() throws IOException, InterruptedException {
        var fleet = fleets.withTwoTargets();
        fleets.becomes("1", () -> fleet.value("release/web", "/status/observedGeneration"));

        fleet.patch("release/web", "{spec: {componentVersionRef: {name: missing}}}");

        fleets.becomes("2", () -> fleet.value("release/web", "/status/observedGeneration"));
        assertThat(fleet.condition("release/web", "Ready")).isEqualTo("False/NotFound");
    }
}
