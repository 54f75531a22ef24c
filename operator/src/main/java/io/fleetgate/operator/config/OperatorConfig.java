package io.fleetgate.operator.config;

import io.fleetgate.cluster.config.FeatureSettings;
import io.fleetgate.cluster.config.FleetSettings;
import io.fleetgate.cluster.config.ScopeSettings;
import io.fleetgate.cluster.config.TenancySettings;
import io.fleetgate.operator.runtime.gateway.WriteLimits;
import io.fleetgate.operator.runtime.leader.LeaseConfig;
import io.fleetgate.process.ListenAddress;
import io.fleetgate.process.ParsedConfig;
import io.fleetgate.process.Setting;
import io.fleetgate.process.SettingValues;
import io.fleetgate.rollout.resolution.RolloutPolicy;
import io.fleetgate.templates.scope.ScopePolicy;
import io.fleetgate.tenancy.TenantPolicy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The settings of the operator process.
 *
 * @param listen the HTTPS address for health checks and metrics
 * @param kubeconfig empty for the default chain: KUBECONFIG, the pod's ServiceAccount, the home directory
 * @param staleAfter the maximum cache staleness, beyond which reconciliation pauses
 * @param lease empty if leader election is disabled
 * @param configScope what HAProxyTemplateConfigs may access
 * @param applyInterval the minimum interval between reconciles of a config that changes constantly
 * @param resync the interval at which every object is reconciled even without changes
 */
public record OperatorConfig(
        ListenAddress listen,
        Optional<Path> certDir,
        Optional<Path> kubeconfig,
        Duration staleAfter,
        Optional<LeaseConfig> lease,
        Scope scope,
        ScopePolicy configScope,
        TenantPolicy tenants,
        Duration applyInterval,
        WriteLimits writes,
        Duration resync,
        RolloutPolicy rollout,
        RegistrySettings registries,
        Optional<CertificateSettings> certificates,
        boolean failsClosed,
        boolean writesSecretPath,
        boolean logsAsJson) {

    private static final Setting LISTEN = new Setting(
            "listen",
            "HOST:PORT",
            "127.0.0.1:9444",
            "HTTPS address for health checks and metrics. Port 0 picks a free port.");

    private static final Setting CERT_DIR = new Setting(
            "cert-dir",
            "DIR|off",
            "fleetgate-operator-certs",
            "Directory with tls.crt, tls.key and ca.crt. If it is missing or empty, a CA and a certificate are issued there. With off, they are issued in memory at each start.");

    private static final Setting RESYNC = new Setting(
            "resync", "DURATION", "10m", "Interval at which every object is reconciled even without changes.");

    private static final Setting APPLY_INTERVAL = new Setting(
            "apply-interval",
            "DURATION",
            "1s",
            "Minimum interval between applies of a config whose inputs change constantly. A prune waits five intervals for further deletions.");

    private static final Setting CONCURRENT_WRITES = new Setting(
            "max-concurrent-writes",
            "COUNT",
            "16",
            "Maximum concurrent writes to the API server.",
            List.of("writes-at-once"));
    private static final Setting WRITE_RATE =
            new Setting("writes-per-second", "COUNT", "1000", "Maximum writes per second to the API server.");
    private static final Setting FAIL_CLOSED = new Setting(
            "fail-closed",
            "true|false",
            "false",
            "Set failurePolicy Fail on the chart's webhook configurations once a canary request reaches the webhook through the API server.");
    private static final Setting SECRET_PATH = new Setting(
            "secret-path",
            "true|false",
            "false",
            "Write and rotate the secret path by which the webhook recognizes the API server.");
    private static final Setting LOG_FORMAT =
            new Setting("log-format", "text|json", "text", "Log format. Logs go to standard error.");

    /** Every setting, in the order of the help text. */
    public static final List<Setting> SETTINGS = Stream.of(
                    List.of(LISTEN, CERT_DIR, FleetSettings.KUBECONFIG, FleetSettings.STALE_AFTER),
                    LeaseSettings.SETTINGS,
                    Scope.SETTINGS,
                    FeatureSettings.ALL,
                    ScopeSettings.ALL,
                    TenancySettings.ALL,
                    List.of(APPLY_INTERVAL, CONCURRENT_WRITES, WRITE_RATE),
                    List.of(RESYNC, FleetSettings.RESOLVER_FALLBACK, FleetSettings.REGISTRY_BINDING_STRICT),
                    RegistrySettings.SETTINGS,
                    CertificateSettings.SETTINGS,
                    List.of(FAIL_CLOSED, SECRET_PATH, LOG_FORMAT))
            .flatMap(List::stream)
            .toList();

    /** Returns the configuration or all of its errors. {@code given} has a value for every setting. */
    public static ParsedConfig<OperatorConfig> from(Map<String, String> given) {
        SettingValues values = new SettingValues(given);
        ListenAddress listen = values.address("listen");
        Duration staleAfter = FleetSettings.staleAfter(values);
        Optional<LeaseConfig> lease = LeaseSettings.of(values);
        Scope scope = Scope.of(values);
        ScopePolicy configScope = ScopeSettings.policy(values);
        OperatorConfig config = new OperatorConfig(
                listen,
                Optional.of(values.text("cert-dir"))
                        .filter(folder -> !folder.equals("off"))
                        .map(Path::of),
                FleetSettings.kubeconfig(values),
                staleAfter,
                lease,
                scope,
                configScope,
                TenancySettings.policy(values, configScope),
                values.duration(APPLY_INTERVAL.name()),
                new WriteLimits(values.count(CONCURRENT_WRITES.name()), values.count(WRITE_RATE.name())),
                values.duration(RESYNC.name()),
                FleetSettings.rollout(values),
                RegistrySettings.of(values),
                CertificateSettings.of(values, scope),
                values.isTrue(FAIL_CLOSED.name()),
                values.isTrue(SECRET_PATH.name()),
                values.oneOf(LOG_FORMAT.name(), List.of("text", "json")).equals("json"));
        return values.check(() -> config);
    }
}
