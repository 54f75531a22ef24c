package io.fleetgate.cluster.resource;

import static io.fleetgate.cluster.informer.WatchedFleet.await;
import static io.fleetgate.cluster.resource.FollowedResources.CORE;
import static io.fleetgate.cluster.resource.FollowedResources.config;
import static io.fleetgate.cluster.resource.FollowedResources.ingress;
import static io.fleetgate.cluster.resource.FollowedResources.ingresses;
import static io.fleetgate.cluster.resource.FollowedResources.watches;
import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.cluster.watch.ScriptedKind;
import io.fleetgate.core.store.Completeness;
import io.fleetgate.templates.watched.watch.Watches;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A tenant that exhausts its limits does not affect other tenants or trusted configs. */
@Timeout(60)
class GreedyTenantIT {
    private static final int MEBI = 1 << 20;
    private static final Watches PLATFORM = ingresses("ingresses", "");
    private static final Watches NEIGHBOUR = ingresses("ingresses", "").within(Set.of("bank"));
    private static final String MAPS = """
            "maps": {"apiVersion": "v1", "resources": "configmaps", "indexBy": ["metadata.name"]}
            """;
    private static final Watches CONFIG_MAPS = watches(MAPS).within(Set.of("aaa"));

    private FollowedResources resources;

    @AfterEach
    void stop() {
        resources.close();
    }

    @Test
    void aTenantWith256WatchesGetsOnlyItsShareOfInformers() throws Exception {
        open(FollowedResources.ROOMY);
        List<ConfigWatches> configs = new ArrayList<>();
        for (int i = 0; i < 256; i++) {
            configs.add(config(
                    "aaa",
                    "c" + i,
                    ingresses("store", ", \"labelSelector\": \"app=x" + i + "\"")
                            .within(Set.of("aaa"))));
        }
        resources.informers.follow(configs);

        follow(configs);

        await(() -> resources.isKnown(PLATFORM) && resources.isKnown(NEIGHBOUR));
        assertThat(resources.informers.status()).hasSize(32 + 2);
        assertThat(resources.cause(configs.getLast().watches()))
                .startsWith("the configs in namespace aaa watch more than 32 resources");
        assertThat(resources.informers.notices()).anyMatch(it -> it.contains("the configs in namespace aaa"));
    }

    @Test
    void equalWatchesOfATenantShareOneStore() throws Exception {
        open(FollowedResources.ROOMY);
        List<ConfigWatches> configs = new ArrayList<>();
        for (int i = 0; i < 5_000; i++) {
            configs.add(config("aaa", "c" + i, ingresses("store" + i, "").within(Set.of("aaa"))));
        }

        follow(configs);

        await(() -> resources.isKnown(PLATFORM)
                && resources.isKnown(configs.getLast().watches()));
        assertThat(resources.informers.current().keys()).hasSize(3);
    }

    @Test
    void aTenantWith5000IndexesOfOneResourceHasItsShareOfStores() throws Exception {
        open(FollowedResources.ROOMY);
        List<ConfigWatches> configs = new ArrayList<>();
        for (int i = 0; i < 5_000; i++) {
            configs.add(config(
                    "aaa",
                    "c" + i,
                    ingresses("s", ", \"fieldSelector\": \"spec.f=" + i + "\"").within(Set.of("aaa"))));
        }

        follow(configs);

        await(() -> resources.isKnown(PLATFORM));
        assertThat(configs)
                .filteredOn(each -> resources.cause(each.watches()).isEmpty())
                .hasSize(64);
    }

    @Test
    void aStoreOverItsMemoryBudgetIsUnsyncedAndNotEmpty() throws Exception {
        open(new WatchLimits(256, 32, 64, 4 * MEBI, 4 * MEBI, 2 * MEBI));
        ScriptedKind maps = resources.server.install(CORE, "configmaps", "ConfigMap", "true");
        for (int i = 0; i < 12; i++) {
            maps.put(configMap("aaa", "m" + i));
        }

        follow(List.of(config("aaa", "edge", CONFIG_MAPS)));

        await(() -> resources.isKnown(PLATFORM) && resources.isKnown(NEIGHBOUR));
        await(
                () -> resources
                        .cause(CONFIG_MAPS)
                        .equals(
                                "the objects that the configs in namespace aaa watch need more than 2 MiB of memory; select fewer objects"));
    }

    @Test
    void aStoreThatGrowsBeyondItsShareIsUnknownFromThenOn() throws Exception {
        open(new WatchLimits(256, 32, 64, 4 * MEBI, 4 * MEBI, 2 * MEBI));
        ScriptedKind maps = resources.server.install(CORE, "configmaps", "ConfigMap", "true");
        maps.put(configMap("aaa", "m"));
        follow(List.of(config("aaa", "edge", CONFIG_MAPS)));
        await(() -> resources.isKnown(CONFIG_MAPS));

        for (int i = 0; i < 12; i++) {
            maps.put(configMap("aaa", "m" + i));
        }

        await(() -> resources.store(CONFIG_MAPS).completeness() instanceof Completeness.ReadFailed);
        assertThat(resources.isKnown(PLATFORM)).isTrue();
        assertThat(resources.informers.status())
                .filteredOn(each -> each.collection().startsWith("configmaps"))
                .singleElement()
                .satisfies(each -> assertThat(each.bytes()).isLessThan(2 * MEBI));
    }

    @Test
    void theLargestTenantIsEvictedForALaterOne() throws Exception {
        open(new WatchLimits(256, 32, 64, 4 * MEBI, 4 * MEBI, 3 * MEBI));
        resources.ingresses().put(ingress("bank", "a", "x".repeat(MEBI / 2)));
        ScriptedKind maps = resources.server.install(CORE, "configmaps", "ConfigMap", "true");
        ScriptedKind services = resources.server.install(CORE, "services", "Service", "true");
        for (int i = 0; i < 11; i++) {
            maps.put(configMap("aaa", "m" + i));
        }
        for (int i = 0; i < 4; i++) {
            services.put(configMap("aab", "s" + i));
        }
        Watches others = watches(MAPS.replace("configmaps", "services")).within(Set.of("aab"));
        List<ConfigWatches> greedy = List.of(config("aaa", "edge", CONFIG_MAPS), config("aab", "edge", others));
        resources.informers.follow(greedy);
        await(() -> resources.isKnown(CONFIG_MAPS) && resources.isKnown(others));

        follow(greedy);

        await(() -> resources.isKnown(NEIGHBOUR)
                && resources.isKnown(others)
                && resources.cause(CONFIG_MAPS).contains("namespace aaa exceeds its fair share"));
    }

    /** An update replaces the size of the previous version. */
    @Test
    void anUpdateOfTheSameSizeKeepsTheStoreSynced() throws Exception {
        open(new WatchLimits(256, 32, 64, 4 * MEBI, 4 * MEBI, MEBI));
        ScriptedKind maps = resources.server.install(CORE, "configmaps", "ConfigMap", "true");
        for (int i = 0; i < 3; i++) {
            maps.put(configMap("aaa", "m" + i));
        }
        follow(List.of(config("aaa", "edge", CONFIG_MAPS)));
        await(() -> resources.isKnown(CONFIG_MAPS));
        long lists = resources.lists("configmaps");

        maps.put(configMap("aaa", "m0").replace("text", "news"));

        await(() -> resources.store(CONFIG_MAPS).list().stream()
                .anyMatch(map -> map.path("data").has("news")));
        assertThat(resources.lists("configmaps")).isEqualTo(lists);
    }

    private void open(WatchLimits limits) throws IOException {
        resources = new FollowedResources(Duration.ofMinutes(1), limits);
        resources.ingresses().put(ingress("bank", "a", "web"));
    }

    /** Adds the configs of a neighbouring tenant and of the platform, last. */
    private void follow(List<ConfigWatches> tenant) {
        List<ConfigWatches> all = new ArrayList<>(tenant);
        all.add(config("bank", "edge", NEIGHBOUR));
        all.add(config("platform", "edge", PLATFORM));
        resources.informers.follow(all);
    }

    private static String configMap(String namespace, String name) {
        return """
                {"metadata": {"namespace": "%s", "name": "%s"}, "data": {"text": "%s"}}
                """.formatted(namespace, name, "x".repeat(MEBI / 4));
    }
}
