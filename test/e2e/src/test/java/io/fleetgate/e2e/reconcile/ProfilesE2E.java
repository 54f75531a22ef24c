package io.fleetgate.e2e.reconcile;

import static io.fleetgate.e2e.reconcile.Documents.profile;
import static io.fleetgate.e2e.reconcile.Documents.target;
import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.e2e.installation.InstallationExtension;
import io.fleetgate.rollout.binding.BindingName;
import java.io.IOException;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith({InstallationExtension.class, OperatorExtension.class})
class ProfilesE2E {
    private static final String PROD = "{matchLabels: {env: prod}}";
    private static final String HELD =
            "{metadata: {finalizers: [example.com/held, solar.opendefense.cloud/releasebinding-finalizer]}}";

    private final Fleets fleets;
    private Fleet fleet;

    ProfilesE2E(Fleets fleets) {
        this.fleets = fleets;
    }

    @BeforeEach
    void twoTargetsAndARelease() throws IOException, InterruptedException {
        fleet = fleets.withTwoTargets();
    }

    @Test
    @DisplayName("a profile binds what it selects, counts it, and unbinds what it no longer selects")
    void bindsWhatItSelects() throws IOException, InterruptedException {
        fleet.store(profile("base", "web", PROD));

        fleets.becomes("1", () -> fleet.value("profile/base", "/status/matchedTargets"));
        assertThat(fleet.boundTargets()).containsExactly("a");
        var binding = fleet.read("releasebinding/" + onlyBinding());
        assertThat(binding.at("/spec/releaseRef/name").asText()).isEqualTo("web");
        assertThat(binding.at("/metadata/ownerReferences")).singleElement().satisfies(owner -> {
            assertThat(owner.path("controller").asBoolean()).isTrue();
            assertThat(owner.path("uid").asText()).isEqualTo(fleet.value("profile/base", "/metadata/uid"));
        });

        fleet.patch("target/a", "{metadata: {labels: {env: staging}}}");
        fleets.becomes(Set.of(), fleet::boundTargets);
        fleets.becomes("", () -> fleet.value("profile/base", "/status/matchedTargets"));
    }

    @Test
    @DisplayName("an empty selector selects every target of the namespace")
    void emptySelectorSelectsAll() throws IOException, InterruptedException {
        fleet.store(profile("base", "web", "{}"));

        fleets.becomes(Set.of("a", "b"), fleet::boundTargets);
    }

    @Test
    @DisplayName("a release that a profile names is held until the profile is gone")
    void releaseIsHeldByItsProfile() throws IOException, InterruptedException {
        fleet.store(profile("base", "web", PROD));
        fleets.becomes(Set.of("profile-finalizer"), () -> fleet.finalizers("profile/base"));
        fleets.becomes(Set.of("release-finalizer", "release-ref"), () -> fleet.finalizers("release/web"));

        fleet.delete("release/web");
        fleets.becomes(Set.of("release-ref"), () -> fleet.finalizers("release/web"));
        fleet.delete("profile/base");

        fleets.becomes(false, () -> fleet.has("profile/base"));
        fleets.becomes(false, () -> fleet.has("release/web"));
        assertThat(fleet.boundTargets()).isEmpty();
    }

    @Test
    @DisplayName("while a binding of a profile is held, the profile and its release keep what protects them")
    void profileWaitsForItsLastBinding() throws IOException, InterruptedException {
        fleet.store(profile("base", "web", PROD));
        fleets.becomes(Set.of("a"), fleet::boundTargets);
        var binding = "releasebinding/" + onlyBinding();
        fleets.awaitReconciled();
        fleet.patch(binding, HELD);

        fleet.delete("profile/base");
        fleets.becomes(Set.of("example.com/held"), () -> fleet.finalizers(binding));
        assertThat(fleet.finalizers("profile/base")).contains("profile-finalizer");
        assertThat(fleet.finalizers("release/web")).contains("release-ref");

        fleet.patch(binding, "{metadata: {finalizers: []}}");
        fleets.becomes(false, () -> fleet.has("profile/base"));
        fleets.becomes(Set.of("release-finalizer"), () -> fleet.finalizers("release/web"));
    }

    @Test
    @DisplayName("a release stays protected while one of its two profiles remains")
    void otherProfileKeepsRelease() throws IOException, InterruptedException {
        fleet.store(profile("base", "web", PROD), profile("more", "web", "{matchLabels: {env: test}}"));
        fleets.becomes(Set.of("a", "b"), fleet::boundTargets);

        fleet.delete("profile/more");
        fleets.becomes(false, () -> fleet.has("profile/more"));

        assertThat(fleet.finalizers("release/web")).contains("release-ref");
    }

    @Test
    @DisplayName("a profile whose release is missing still binds")
    void bindsToAMissingRelease() throws IOException, InterruptedException {
        fleet.store(profile("base", "unknown", PROD));

        fleets.becomes(Set.of("a"), fleet::boundTargets);
        fleets.becomes("False/ReleaseNotFound", () -> fleet.condition("profile/base", "Accepted"));
    }

    @Test
    @DisplayName("a malformed selector removes no binding")
    void malformedSelectorRemovesNoBinding() throws IOException, InterruptedException {
        fleet.store(profile("base", "web", PROD));
        fleets.becomes(Set.of("a"), fleet::boundTargets);
        var binding = onlyBinding();

        fleet.patch("profile/base", "{spec: {targetSelector: {matchExpressions: [{key: env, operator: Bogus}]}}}");
        fleets.becomes("False/InvalidSelector", () -> fleet.condition("profile/base", "Accepted"));

        assertThat(onlyBinding()).isEqualTo(binding);
        assertThat(fleet.value("releasebinding/" + binding, "/metadata/deletionTimestamp"))
                .isEmpty();
    }

    @Test
    @DisplayName("expressions select as labels do")
    void expressionsSelect() throws IOException, InterruptedException {
        fleet.store(profile("base", "web", "{matchExpressions: [{key: env, operator: In, values: [prod, test]}]}"));

        fleets.becomes(Set.of("a", "b"), fleet::boundTargets);
    }

    @Test
    @DisplayName("an unchanged profile causes no writes")
    void nothingIsWrittenTwice() throws IOException, InterruptedException {
        fleet.store(profile("base", "web", PROD));
        fleets.becomes("1", () -> fleet.value("profile/base", "/status/matchedTargets"));
        var reconciled = Instant.now();

        fleet.patch("profile/base", "{metadata: {annotations: {seen: again}}}");
        fleet.patch("target/a", "{metadata: {annotations: {seen: again}}}");
        fleets.awaitReconciled();

        assertThat(fleets.writesIn(fleet, reconciled)).isEmpty();
    }

    @Test
    @DisplayName("a binding name that is too long is truncated and ends in a hash of the full name")
    void longNamesAreCut() throws IOException, InterruptedException {
        fleet.store(target("edge-cluster-berlin-brandenburg-01", "prod"));
        fleet.store(profile("production-fleet-wide-security-baseline", "web", PROD));

        fleets.becomes(Set.of("a", "edge-cluster-berlin-brandenburg-01"), fleet::boundTargets);

        assertThat(fleet.names("releasebinding"))
                .anyMatch(name -> name.matches("production-fleet-wide-security-baseline-edge-clu-550474be-\\w{5}"));
    }

    @Test
    @DisplayName("a profile adopts its restored binding, and its deletion leaves only the hand-made one")
    void adoptsRestoredBinding() throws IOException, InterruptedException {
        var name =
                BindingName.of(new ObjectKey(fleet.namespace(), "base"), new ObjectKey(fleet.namespace(), "a"), "web");
        fleet.store(Documents.binding(name, "web", "a"), Documents.binding("by-hand", "web", "a"));
        var uid = fleet.value("releasebinding/" + name, "/metadata/uid");

        fleet.store(profile("base", "web", PROD));

        fleets.becomes(
                fleet.value("profile/base", "/metadata/uid"),
                () -> fleet.value("releasebinding/" + name, "/metadata/ownerReferences/0/uid"));
        assertThat(fleet.value("releasebinding/" + name, "/metadata/uid")).isEqualTo(uid);

        fleet.delete("profile/base");

        fleets.becomes(false, () -> fleet.has("profile/base"));
        assertThat(fleet.names("releasebinding")).containsExactly("by-hand");
    }

    private String onlyBinding() {
        return fleet.names("releasebinding").iterator().next();
    }
}
