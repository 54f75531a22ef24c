package io.fleetgate.rollout.chart;

import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.api.solar.BootstrapRendering;
import io.fleetgate.api.solar.RegistrySpec;
import io.fleetgate.api.solar.ReleaseRendering;
import io.fleetgate.api.solar.RenderTaskSpec;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.rollout.chart.name.RegistryAddress;
import io.fleetgate.rollout.chart.pull.PullSecrets;
import io.fleetgate.rollout.conflict.Candidate;
import io.fleetgate.rollout.content.CanonicalJson;
import io.fleetgate.rollout.resolution.ResolvedFleet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A change to the charts of a target that comes from the Target or its registries, and not from a Release. */
public enum DeliveryChange {
    RESUMED("resumed", "rendering resumes"),
    REGISTRY("registry", "the render registry changes"),
    PULL_SECRET("pullSecret", "a pull secret changes"),
    USERDATA("userdata", "userdata changes");

    private final String wireName;
    private final String text;

    DeliveryChange(String wireName, String text) {
        this.wireName = wireName;
        this.text = text;
    }

    public String wireName() {
        return wireName;
    }

    /** For people, such as {@code userdata changes}. */
    public String text() {
        return text;
    }

    /** The changes of a target that is rendered in both fleets. Empty if it cannot be rendered in one of them. */
    public static List<DeliveryChange> between(ResolvedFleet before, ResolvedFleet after, ObjectKey target) {
        return Settings.of(before.snapshot(), target)
                .flatMap(old -> Settings.of(after.snapshot(), target)
                        .map(next -> old.changes(
                                next, after.target(target).resolution().accepted())))
                .orElse(List.of());
    }

    /** The changes that a paused target gets when it is unpaused. Empty if it cannot be rendered. */
    public static List<DeliveryChange> since(PausedCharts paused, ResolvedFleet after) {
        ObjectKey target = paused.running().target();
        return paused.bootstrap()
                .flatMap(bootstrap -> Settings.of(after.snapshot(), target)
                        .map(next -> next.since(
                                bootstrap,
                                paused.charts(),
                                after.target(target).resolution().accepted())))
                .orElse(List.of());
    }

    private record Settings(JsonNode userdata, RegistrySpec registry, PullSecrets.Resolved pullSecrets) {

        static Optional<Settings> of(Snapshot snapshot, ObjectKey key) {
            return snapshot.find(SolarKinds.TARGET, key)
                    .flatMap(target ->
                            RegistryResolution.of(snapshot, target) instanceof RegistryResolution.Resolved(var registry)
                                            && PullSecrets.of(snapshot, key) instanceof PullSecrets.Resolved secrets
                                    ? Optional.of(new Settings(target.spec().userdata(), registry.spec(), secrets))
                                    : Optional.empty());
        }

        List<DeliveryChange> changes(Settings next, List<Candidate> accepted) {
            List<DeliveryChange> changes = new ArrayList<>();
            if (!RegistryAddress.areSame(registry.hostname(), next.registry.hostname())
                    || registry.plainHTTP() != next.registry.plainHTTP()) {
                changes.add(REGISTRY);
            }
            if (!registry.targetPullSecretName().equals(next.registry.targetPullSecretName())
                    || (!pullSecrets.equals(next.pullSecrets)
                            && accepted.stream().anyMatch(each -> !secret(each).equals(next.secret(each))))) {
                changes.add(PULL_SECRET);
            }
            if (!CanonicalJson.areEqual(userdata, next.userdata)) {
                changes.add(USERDATA);
            }
            return List.copyOf(changes);
        }

        List<DeliveryChange> since(
                RenderTaskSpec bootstrap, Map<ObjectKey, ReleaseRendering> charts, List<Candidate> accepted) {
            List<DeliveryChange> changes = new ArrayList<>();
            if (!RegistryAddress.areSame(bootstrap.baseURL(), registry.hostname())
                    || bootstrap.plainHTTP() != registry.plainHTTP()) {
                changes.add(REGISTRY);
            }
            BootstrapRendering.Input input = bootstrap.bootstrap().input();
            if (input.releases().values().stream()
                            .anyMatch(chart -> !chart.pullSecretName().equals(registry.targetPullSecretName()))
                    || accepted.stream()
                            .anyMatch(each -> Optional.ofNullable(charts.get(each.release()))
                                    .flatMap(PausedCharts::entrypoint)
                                    .filter(chart -> !chart.pullSecretName().equals(secret(each)))
                                    .isPresent())) {
                changes.add(PULL_SECRET);
            }
            if (!CanonicalJson.areEqual(input.userdata(), userdata)) {
                changes.add(USERDATA);
            }
            return List.copyOf(changes);
        }

        private String secret(Candidate release) {
            return pullSecrets.of(release.content().chart().repository()).orElse("");
        }
    }
}
