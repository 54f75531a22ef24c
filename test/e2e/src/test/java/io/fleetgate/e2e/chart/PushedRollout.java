package io.fleetgate.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.e2e.process.Poll;
import io.fleetgate.e2e.registry.LocalRegistry;
import io.fleetgate.e2e.registry.RegistryRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The charts that the old release pushes in {@link UpgradeE2E}: two add-ons on the Targets {@code edge} and {@code frozen}. */
record PushedRollout(Release release, LocalRegistry registry) {
    private static final List<String> REPOSITORIES =
            List.of("shop/shop/release-app", "shop/shop/release-db", "shop/bootstrap-edge", "shop/bootstrap-frozen");

    /** The paused Target keeps the usual tag of {@code db}, so the other Target gets a tag that ends in a hash of the content. */
    void editAVersionWhileATargetIsPaused() throws IOException, InterruptedException {
        release.controlPlane()
                .apply(Files.readString(UpgradeE2E.FILES.resolve("rollout.yaml"))
                        .replace("$REGISTRY", registry.host()));
        awaitBootstrap("edge", 1);
        awaitBootstrap("frozen", 1);

        release.person().patch(UpgradeE2E.FLEET + "targets/frozen", "{spec: {paused: true}}");
        release.await(() -> release.person()
                .get(UpgradeE2E.FLEET + "targets/frozen")
                .at("/status/conditions")
                .findValuesAsText("reason")
                .contains("Paused"));
        release.person().patch(UpgradeE2E.FLEET + "componentversions/db", "{spec: {resources: {chart: {tag: 1.0.1}}}}");
        awaitBootstrap("edge", 2);
    }

    /** The digest of each tag. */
    Map<String, String> digests() throws IOException, InterruptedException {
        Map<String, String> digests = new TreeMap<>();
        for (String repository : REPOSITORIES) {
            List<String> tags = registry.tags(repository);
            assertThat(tags).as(repository).isNotEmpty();
            for (String tag : tags) {
                digests.put(repository + ":" + tag, registry.digest(repository, tag));
            }
        }
        return digests;
    }

    /** Every upload and deletion so far. */
    List<RegistryRequest> registryWrites() throws IOException {
        List<RegistryRequest> writes =
                registry.requests().stream().filter(RegistryRequest::isWrite).toList();
        assertThat(writes).anyMatch(RegistryRequest::isPush);
        return writes;
    }

    /** Waits until {@code db} has this many tags, and the Target has a pushed bootstrap with both add-ons and the newest of those tags. */
    private void awaitBootstrap(String target, int tagsOfDb) throws IOException, InterruptedException {
        Poll.untilAsserted(() -> {
            List<String> tags = registry.tags("shop/shop/release-db");
            assertThat(tags).hasSize(tagsOfDb);
            assertThat(release.person().get(UpgradeE2E.FLEET + "rendertasks").path("items"))
                    .filteredOn(task -> task.at("/spec/repository").asText().equals("shop/bootstrap-" + target))
                    .anySatisfy(task -> {
                        JsonNode releases = task.at("/spec/bootstrap/input/releases");
                        assertThat(releases).hasSize(2);
                        assertThat(releases.findValuesAsText("tag"))
                                .contains(tags.stream().sorted().toList().getLast());
                        assertThat(task.at("/status/chartURL").asText()).isNotEmpty();
                    });
        });
    }
}
