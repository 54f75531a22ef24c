package io.fleetgate.rollout.explain;

import static io.fleetgate.fixture.Yaml.binding;
import static io.fleetgate.fixture.Yaml.profile;
import static io.fleetgate.fixture.Yaml.release;
import static io.fleetgate.fixture.Yaml.target;
import static io.fleetgate.fixture.Yaml.version;
import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.fixture.Fleet;
import io.fleetgate.rollout.binding.BindingName;
import io.fleetgate.rollout.resolution.ResolvedFleet;
import io.fleetgate.rollout.resolution.RolloutPolicy;
import org.junit.jupiter.api.Test;

/** Tests the placement of Profiles and Releases. */
class PlacementSummaryTest {
    private static final String FLEET = version("ns/cv", "k")
            + release("ns/low", "uniqueName: k")
            + release("ns/high", "uniqueName: k, priority: 1")
            + target("ns/a", "env: x")
            + target("ns/b", "env: x")
            + target("ns/c", "env: y")
            + profile("ns/p", "low", "{matchLabels: {env: x}}");

    @Test
    void profileListsAcceptedAndRejectedTargets() {
        PlacementSummary summary = ofProfile(FLEET + binding("ns/by-hand", "{name: b}", "high"));

        assertThat(summary.accepted()).extracting(Placement::target).containsExactly(Fleet.key("ns/a"));
        assertThat(summary.rejected()).extracting(Placement::target).containsExactly(Fleet.key("ns/b"));
        assertThat(summary.rejected()
                        .getFirst()
                        .outcome()
                        .rejection()
                        .orElseThrow()
                        .by())
                .contains(Fleet.key("ns/by-hand"));
    }

    @Test
    void targetWhoseBindingNameIsTakenIsListedAsWaiting() {
        String name = "ns/" + BindingName.of(Fleet.key("ns/p"), Fleet.key("ns/a"), "low");

        PlacementSummary summary = ofProfile(FLEET + binding(name, "{name: elsewhere}", "high"));

        assertThat(summary.waiting()).containsExactly(Fleet.key("ns/a"));
        assertThat(summary.accepted()).extracting(Placement::target).containsExactly(Fleet.key("ns/b"));
    }

    @Test
    void aProfileThatBindsNothingSaysWhy() {
        assertThat(ofProfile(profile("ns/p", "''", "{}") + target("ns/a", "")).note())
                .isEqualTo("its spec.releaseRef.name is empty, so it creates no bindings");
        assertThat(ofProfile(profile("ns/p", "r", "{matchExpressions: [{key: a, operator: Bogus}]}"))
                        .note())
                .startsWith("its selector is invalid")
                .contains("\"Bogus\" is not a valid selector operator");
    }

    @Test
    void releaseListsGeneratedAndManualBindings() {
        ResolvedFleet fleet = fleet(FLEET + binding("ns/by-hand", "{name: c}", "low"));

        PlacementSummary summary = PlacementSummary.ofRelease(
                fleet,
                fleet.snapshot().find(SolarKinds.RELEASE, Fleet.key("ns/low")).orElseThrow());

        assertThat(summary.accepted())
                .extracting(placement -> placement.target().name() + " "
                        + placement.outcome().binding().owner().isPresent())
                .containsExactly("a true", "b true", "c false");
    }

    private static PlacementSummary ofProfile(String yaml) {
        ResolvedFleet fleet = fleet(yaml);
        return PlacementSummary.ofProfile(
                fleet,
                fleet.snapshot().find(SolarKinds.PROFILE, Fleet.key("ns/p")).orElseThrow());
    }

    private static ResolvedFleet fleet(String yaml) {
        return new ResolvedFleet(Fleet.of(yaml), RolloutPolicy.DEFAULT);
    }
}
