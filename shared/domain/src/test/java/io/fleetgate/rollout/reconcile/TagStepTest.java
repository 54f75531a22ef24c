package io.fleetgate.rollout.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.fixture.Fleet;
import io.fleetgate.fixture.Yaml;
import io.fleetgate.rollout.chart.artifact.TagCredentials;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TagStepTest {

    @ParameterizedTest
    @CsvSource({"bootstrap, true", "release, false"})
    void theChartTypeDecidesWhetherTheChartIsABootstrap(String type, boolean isBootstrap) {
        assertThat(step("fleet/bootstrap-berlin", type).isOfBootstrap()).isEqualTo(isBootstrap);
        assertThat(step("charts/web", type).isOfBootstrap()).isEqualTo(isBootstrap);
    }

    @ParameterizedTest
    @CsvSource({
        "fleet/bootstrap-berlin, true",
        "other/bootstrap-berlin, false",
        "fleet/fleet/release-web, false",
        "fleet/bootstrap-apps/release-web, false"
    })
    void withoutAChartTypeTheRepositoryDecides(String repository, boolean isBootstrap) {
        assertThat(step(repository, "null").isOfBootstrap()).isEqualTo(isBootstrap);
    }

    private static TagStep step(String repository, String type) {
        var artifact = Fleet.object(
                Yaml.object("RenderArtifact", "fleet/a", "", "repository: " + repository + ", chartType: " + type));
        var registry = Fleet.object(Yaml.object("Registry", "fleet/main", "", ""));
        return new TagStep.DeleteTag(
                SolarKinds.RENDER_ARTIFACT.cast(artifact),
                new TagCredentials.Anonymous(SolarKinds.REGISTRY.cast(registry)),
                List.of(),
                List.of());
    }
}
