package io.fleetgate.e2e.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.e2e.chart.Helm;
import io.fleetgate.e2e.chart.Pod;
import io.fleetgate.e2e.chart.Release;
import io.fleetgate.e2e.installation.Deploy;
import io.fleetgate.e2e.installation.FleetgateProcess;
import io.fleetgate.e2e.installation.TestNamespace;
import io.fleetgate.e2e.process.Poll;
import io.fleetgate.e2e.registry.Authentication;
import io.fleetgate.e2e.registry.LocalRegistry;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Nothing hangs in silence, whatever the order of creations, restores and deletions. The variable {@code SEED} selects the order. */
class RandomDeletionsE2E {
    private static final long SEED = Long.parseLong(System.getenv().getOrDefault("SEED", "1"));
    private static final int SITES = 8;

    @AutoClose
    private static Release release;

    @AutoClose
    private static LocalRegistry registry;

    @BeforeAll
    static void install() throws IOException, InterruptedException {
        release = new Release(Helm.SERVER_SIDE_APPLY, FleetgateProcess.NAMESPACE);
        release.install("--set=tenants.enabled=true").output();
        release.shell("kubectl apply -f docs/examples/applier/roles.yaml").output();
        Pod webhook = release.start("webhook");
        release.start("operator");
        release.start("provisioner");
        registry = LocalRegistry.http(release.controlPlane().logs(), new Authentication.Basic());
        webhook.awaitReady();
        release.awaitClosed();
        Deploy.awaitOwnerKinds(release.controlPlane());
    }

    @Test
    void everythingIsDeletedAndNothingForeign() throws IOException, InterruptedException {
        Random seeds = new Random(SEED);
        RandomSite bystander = new RandomSite(release, registry, "bystander", seeds.nextLong());
        bystander.create();
        Map<String, String> uids = bystander.uids();

        List<String> failures = IntStream.range(0, SITES)
                .mapToObj(number -> new RandomSite(release, registry, "site-" + number, seeds.nextLong()))
                .gather(Gatherers.mapConcurrent(SITES, RandomDeletionsE2E::failures))
                .flatMap(each -> each)
                .toList();

        assertThat(failures)
                .withFailMessage("SEED=%d%n%s", SEED, String.join("\n\n", failures))
                .isEmpty();
        assertThat(bystander.uids()).as("SEED=%d", SEED).isEqualTo(uids);
        assertThat(registry.requests())
                .as("SEED=%d", SEED)
                .noneMatch(request ->
                        request.method().equals("DELETE") && request.uri().contains("bystander"));
    }

    @Test
    void kubectlAndTheDoctorSayThatTargetsAndConfigsWaitForATenant() throws IOException, InterruptedException {
        TestNamespace namespace =
                new TestNamespace(release.controlPlane(), release.controlPlane().newNamespace("waiting"));
        String cause = "namespace " + namespace.name() + " is ";

        assertThat(namespace.apply(Manifests.target("edge")).stderr()).contains(cause + "handed over", "OpenBaoTenant");
        assertThat(namespace
                        .apply(RandomSite.CONFIG.formatted(namespace.name(), "proxy"))
                        .stderr())
                .contains(cause + "handed over");
        Poll.untilAsserted(() -> assertThat(release.shell("fleetgate doctor").stdout())
                .contains("problem  handoff", cause + "not handed over"));
    }

    private static Stream<String> failures(RandomSite site) {
        try {
            site.create();
            site.changeAndDelete();
            site.restore();
            site.changeAndDelete();
            return Stream.empty();
        } catch (IOException | RuntimeException | AssertionError e) {
            return Stream.of(e + "\n" + site.report());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Stream.of("interrupted");
        }
    }
}
