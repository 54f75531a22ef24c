package io.fleetgate.operator.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.certs.CertificateAuthority;
import io.fleetgate.certs.pem.PemCertificates;
import io.fleetgate.operator.oci.TokenServers;
import io.fleetgate.operator.oci.http.Network;
import io.fleetgate.operator.runtime.gateway.WriteLimits;
import io.fleetgate.operator.runtime.leader.LeaseConfig;
import io.fleetgate.process.ParsedConfig;
import io.fleetgate.process.Setting;
import io.fleetgate.rollout.chart.helm.ChartNaming;
import io.fleetgate.rollout.conflict.Fallback;
import io.fleetgate.rollout.resolution.RolloutPolicy;
import io.fleetgate.rollout.resolution.RolloutPolicy.UnmatchedHosts;
import io.fleetgate.tenancy.TenantPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OperatorConfigTest {
    private static final String KNOWN = "profile,releasebinding,release,componentversion,component,target,registry,"
            + "registrybinding,rendertask,renderartifact,referencegrant,haproxytemplateconfig,tenants";

    @Test
    void byDefaultChartsArePushedAndTagsAreDeletedAfterAnHour() {
        assertThat(valid(Map.of()).registries())
                .isEqualTo(new RegistrySettings(
                        Optional.of(ChartNaming.CONSTANT),
                        Optional.of(Duration.ofHours(1)),
                        TokenServers.OWN,
                        Network.DIRECT));
        assertThat(valid(Map.of("delete-tags", "false")).registries().tagGracePeriod())
                .isEmpty();
        assertThat(valid(Map.of("tag-grace-period", "0")).registries().tagGracePeriod())
                .hasValue(Duration.ZERO);
        assertThat(valid(Map.of("renderer", "false")).registries().renderer()).isEmpty();
    }

    @Test
    void aProxyPasswordIsRefusedWithoutBeingShown() {
        assertThat(problems(Map.of("registry-proxy", "http://robot:hunter2@proxy:3128")))
                .containsExactly(
                        "--registry-proxy must be http://HOST:PORT or https://HOST:PORT; a proxy login is not supported");
    }

    @Test
    void aCaFileHasToHoldCertificates(@TempDir Path folder) throws Exception {
        X509Certificate ca = CertificateAuthority.issue(Instant.now()).certificate();
        Path good = Files.writeString(folder.resolve("good.crt"), PemCertificates.write(List.of(ca)));
        Path bad = Files.writeString(folder.resolve("bad.crt"), "not PEM");

        assertThat(valid(Map.of("registry-ca", good.toString()))
                        .registries()
                        .network()
                        .authorities())
                .containsExactly(ca);
        assertThat(problems(Map.of("registry-ca", bad.toString())))
                .singleElement()
                .asString()
                .startsWith("--registry-ca=" + bad);
        assertThat(problems(Map.of("registry-ca", folder + "/none")))
                .singleElement()
                .asString()
                .contains("cannot be read");
    }

    @Test
    void tokenServersAreHosts() {
        assertThat(valid(Map.of("token-servers", "auth.example.org,10.0.0.1"))
                        .registries()
                        .tokenServers())
                .isEqualTo(new TokenServers(Set.of("auth.example.org", "10.0.0.1")));
        assertThat(problems(Map.of("token-servers", "https://auth.example.org/token")))
                .singleElement()
                .asString()
                .contains("write it without scheme, port and path");
    }

    @Test
    void defaultsEnableLeaderElectionAndAllControllersButTenants() {
        OperatorConfig config = valid(Map.of());

        assertThat(config.lease())
                .hasValue(new LeaseConfig(
                        Optional.empty(),
                        "fleetgate-operator",
                        Duration.ofSeconds(15),
                        Duration.ofSeconds(10),
                        Duration.ofSeconds(2)));
        assertThat(config.scope().controllers()).isEqualTo(EnumSet.complementOf(EnumSet.of(ControllerName.TENANTS)));
        assertThat(config.scope().contains(ControllerName.PROFILE, "any")).isTrue();
        assertThat(config.writes()).isEqualTo(new WriteLimits(16, 1_000));
        assertThat(config.resync()).isEqualTo(Duration.ofMinutes(10));
        assertThat(config.staleAfter()).isEqualTo(Duration.ofMinutes(1));
        assertThat(config.rollout()).isEqualTo(RolloutPolicy.DEFAULT);
    }

    @Test
    void theControllersOfADisabledFeatureDoNotRun() {
        assertThat(valid(Map.of("rollouts", "false")).scope().controllers())
                .containsExactly(ControllerName.HAPROXYTEMPLATECONFIG);
        assertThat(valid(Map.of("rollouts", "false", "templates", "false"))
                        .scope()
                        .controllers())
                .isEmpty();
    }

    @Test
    void theProvisionerRunsAloneAndHasALeaseOfItsOwn() {
        assertThat(valid(Map.of("controllers", "tenants")).lease().orElseThrow().name())
                .isEqualTo("fleetgate-provisioner");
        assertThat(problems(Map.of("controllers", "tenants,target")))
                .singleElement()
                .asString()
                .endsWith("in its own process");
    }

    @Test
    void ownAndTrustedNamespacesAreAlwaysProtected() {
        TenantPolicy policy = valid(Map.of("protected-namespaces", "infra-*", "trusted-namespaces", "platform"))
                .tenants();

        assertThat(Stream.of("infra-dns", "platform", "fleetgate-system", "default")
                        .filter(policy::protects))
                .containsExactly("infra-dns", "platform", "fleetgate-system");
        assertThat(problems(Map.of("protected-namespaces", "*-system"))).hasSize(1);
    }

    @Test
    void theOnlyReplicaNeedsNoLease() {
        assertThat(valid(Map.of("leader-elect", "false")).lease()).isEmpty();
    }

    @Test
    void scopeIsLimitedToTheGivenControllersAndNamespaces() {
        Scope scope = valid(Map.of("controllers", "profile,target", "namespaces", "fleet,apps"))
                .scope();

        assertThat(scope.contains(ControllerName.TARGET, "apps")).isTrue();
        assertThat(scope.contains(ControllerName.RELEASE, "apps")).isFalse();
        assertThat(scope.contains(ControllerName.TARGET, "other")).isFalse();
    }

    @Test
    void anUnknownControllerIsNamedBesideTheKnownOnes() {
        assertThat(problems(Map.of("controllers", "profile,tenant,ships")))
                .containsExactly(
                        "--controllers=profile,tenant,ships contains tenant, which is not a controller; valid names are "
                                + KNOWN,
                        "--controllers=profile,tenant,ships contains ships, which is not a controller; valid names are "
                                + KNOWN);
    }

    @Test
    void aProcessWithoutControllersIsRefused() {
        assertThat(problems(Map.of("controllers", "")))
                .containsExactly("--controllers= must name a controller; valid names are " + KNOWN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Fleet", "a.b", "fleet,", "-a", "fleet, apps"})
    void aNamespaceIsADnsLabel(String namespaces) {
        assertThat(problems(Map.of("namespaces", namespaces)))
                .singleElement()
                .asString()
                .startsWith("--namespaces=" + namespaces + " contains '")
                .endsWith("', which is not a valid namespace name");
    }

    @ParameterizedTest
    @CsvSource({
        "lease-duration, 10s, --lease-renew-deadline=10s must be shorter than --lease-duration=10s",
        "lease-renew-deadline, 2s, '--lease-retry-period=2s multiplied by 1.2 must be shorter than --lease-renew-deadline=2s'",
        "lease-retry-period, 4s, --lease-retry-period=4s must be at most a quarter of --lease-duration=15s",
        "lease-duration, 6m, --lease-duration=6m must be at most 5m",
        "lease-duration, 15500ms, --lease-duration=15500ms must be whole seconds",
        "lease-duration, 15, --lease-duration=15 must be a duration",
        "lease-name, a/b, --lease-name=a/b must be a DNS label",
        "lease-namespace, A, --lease-namespace=A must be a DNS label",
        "leader-elect, yes, '--leader-elect=yes must be one of true, false'"
    })
    void invalidLeaseSettingsAreRejected(String name, String value, String problem) {
        assertThat(problems(Map.of(name, value))).singleElement().asString().startsWith(problem);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "-1", "1000001", "sixteen", "", "1.5"})
    void limitsAreWholeNumbers(String value) {
        assertThat(problems(Map.of("max-concurrent-writes", value, "writes-per-second", value)))
                .containsExactly(
                        "--max-concurrent-writes=" + value + " must be a whole number from 1 to 1000000",
                        "--writes-per-second=" + value + " must be a whole number from 1 to 1000000");
    }

    @Test
    void rolloutFlagsAreParsedAsInTheWebhook() {
        assertThat(valid(Map.of("resolver-fallback", "runner-up", "registry-binding-strict", "true"))
                        .rollout())
                .isEqualTo(new RolloutPolicy(Fallback.RUNNER_UP, UnmatchedHosts.REFUSE));
    }

    @Test
    void everyProblemIsNamedAtOnce() {
        assertThat(problems(Map.of(
                        "listen", "here",
                        "stale-after", "4s",
                        "leader-elect", "maybe",
                        "lease-retry-period", "20s",
                        "controllers", "ships",
                        "namespaces", "A",
                        "max-concurrent-writes", "none",
                        "resync", "never",
                        "resolver-fallback", "first",
                        "log-format", "xml")))
                .hasSize(11);
    }

    @Test
    void everySettingHasItsDescription() {
        assertThat(OperatorConfig.SETTINGS)
                .allSatisfy(setting -> assertThat(setting.description()).endsWith("."));
    }

    private static OperatorConfig valid(Map<String, String> given) {
        return switch (from(given)) {
            case ParsedConfig.Valid<OperatorConfig>(OperatorConfig config) -> config;
            case ParsedConfig.Invalid<OperatorConfig>(List<String> problems) -> throw new AssertionError(problems);
        };
    }

    private static List<String> problems(Map<String, String> given) {
        return switch (from(given)) {
            case ParsedConfig.Valid<OperatorConfig> valid -> throw new AssertionError(valid);
            case ParsedConfig.Invalid<OperatorConfig>(List<String> problems) -> problems;
        };
    }

    private static ParsedConfig<OperatorConfig> from(Map<String, String> given) {
        Map<String, String> values = new HashMap<>(
                OperatorConfig.SETTINGS.stream().collect(Collectors.toMap(Setting::name, Setting::defaultValue)));
        values.putAll(given);
        return OperatorConfig.from(values);
    }
}
