package io.fleetgate.cluster.config;

import io.fleetgate.process.Setting;
import io.fleetgate.process.SettingValues;
import io.fleetgate.rollout.conflict.Fallback;
import io.fleetgate.rollout.resolution.RolloutPolicy;
import io.fleetgate.rollout.resolution.RolloutPolicy.UnmatchedHosts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Cache and rollout settings. Dry-runs are accurate only if the webhook and the operator use the same values. */
public final class FleetSettings {
    public static final Setting KUBECONFIG = new Setting(
            "kubeconfig",
            "FILE",
            "",
            "Path to a kubeconfig. If unset, uses KUBECONFIG, the pod's ServiceAccount or ~/.kube/config.");

    public static final Setting STALE_AFTER = new Setting(
            "stale-after",
            "DURATION",
            "60s",
            "Maximum cache staleness, at least 5s. Beyond it, dependent requests return 503 and reconciliation pauses.");

    public static final Setting RESOLVER_FALLBACK = new Setting(
            "resolver-fallback",
            "none|runner-up",
            "none",
            "What to deploy when anti-affinity excludes the winning Release of a unique name: nothing, or the next candidate.");

    public static final Setting REGISTRY_BINDING_STRICT = new Setting(
            "registry-binding-strict",
            "true|false",
            "false",
            "Make a Target wait for a RegistryBinding for each artifact host instead of pulling anonymously.");

    private static final Duration MIN_STALE_AFTER = Duration.ofSeconds(5);

    private FleetSettings() {}

    /** Empty for the default lookup order. */
    public static Optional<Path> kubeconfig(SettingValues values) {
        return Optional.of(values.text(KUBECONFIG.name()))
                .filter(text -> !text.isEmpty())
                .map(Path::of);
    }

    public static Duration staleAfter(SettingValues values) {
        Duration staleAfter = values.duration(STALE_AFTER.name());
        if (staleAfter.isPositive() && staleAfter.compareTo(MIN_STALE_AFTER) < 0) {
            values.refuse(STALE_AFTER.name(), "must be 5s or more: a healthy watch can be idle for half of this time");
        }
        return staleAfter;
    }

    public static RolloutPolicy rollout(SettingValues values) {
        boolean isRunnerUp = values.oneOf(RESOLVER_FALLBACK.name(), List.of("none", "runner-up"))
                .equals("runner-up");
        return new RolloutPolicy(
                isRunnerUp ? Fallback.RUNNER_UP : Fallback.NONE,
                values.isTrue(REGISTRY_BINDING_STRICT.name())
                        ? UnmatchedHosts.REFUSE
                        : UnmatchedHosts.PULL_ANONYMOUSLY);
    }
}
