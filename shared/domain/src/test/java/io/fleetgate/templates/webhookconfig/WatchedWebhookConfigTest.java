package io.fleetgate.templates.webhookconfig;

import static io.fleetgate.templates.webhookconfig.RegisteredConfigs.broken;
import static io.fleetgate.templates.webhookconfig.RegisteredConfigs.terminating;
import static io.fleetgate.templates.webhookconfig.RegisteredConfigs.validating;
import static io.fleetgate.templates.webhookconfig.RegisteredConfigs.watching;
import static io.fleetgate.templates.webhookconfig.RegisteredConfigs.webhookConfig;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.fleetgate.api.haptic.HAProxyTemplateConfigSpec;
import io.fleetgate.core.object.FleetObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A tenant's config must not validate other tenants' objects or resources that the cluster depends on. */
class WatchedWebhookConfigTest {
    private static final String INGRESSES = "networking.k8s.io/v1/ingresses";

    @Test
    void anEntryThatOnlyWatchesIsNotRegistered() {
        WatchedWebhookConfig webhookConfig = webhookConfig(List.of(watching("shop/edge", INGRESSES)));

        assertThat(webhookConfig.resources()).isEmpty();
        assertThat(webhookConfig.omissions()).isEmpty();
    }

    @Test
    void tenantValidatesOwnAndGrantedNamespacesExceptSystemOnes() {
        assertThat(coverageByResource(List.of(validating("shop/edge", INGRESSES))))
                .containsExactly(new ValidatedNamespaces.Within(List.of("shop", "shop-edge")));
    }

    /** Its fail() blocks Pods only in its own namespace. */
    @Test
    void tenantCanBlockPodsOnlyInItsOwnNamespace() {
        assertThat(coverageByResource(List.of(validating("bank/refuses-all", "v1/pods"))))
                .containsExactly(new ValidatedNamespaces.Within(List.of("bank")));
    }

    @Test
    void namespacesOfSeveralConfigsAreMerged() {
        assertThat(coverageByResource(List.of(validating("bank/a", INGRESSES), validating("farm/b", INGRESSES))))
                .containsExactly(new ValidatedNamespaces.Within(List.of("bank", "farm")));
    }

    @Test
    void trustedConfigValidatesAllNamespaces() {
        assertThat(coverageByResource(List.of(validating("bank/a", INGRESSES), validating("platform/b", INGRESSES))))
                .containsExactly(new ValidatedNamespaces.Everywhere());
    }

    @ParameterizedTest
    @ValueSource(strings = {"v1/secrets", "rbac.authorization.k8s.io/v1/roles"})
    void tenantCannotValidateSecretsOrRbac(String resource) {
        WatchedWebhookConfig webhookConfig = webhookConfig(List.of(validating("shop/thief", resource)));

        assertThat(webhookConfig.resources()).isEmpty();
        assertThat(webhookConfig.omissions())
                .extracting(OmittedEntry::why)
                .singleElement()
                .asString()
                .endsWith("cannot be watched from namespace shop");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "v1/nodes",
                "v1/events",
                "events.k8s.io/v1/events",
                "coordination.k8s.io/v1/leases",
                "authorization.k8s.io/v1/subjectaccessreviews",
                "authentication.k8s.io/v1/tokenreviews"
            })
    void exemptResourcesAreOmittedEvenForTrustedConfigs(String resource) {
        WatchedWebhookConfig webhookConfig = webhookConfig(List.of(validating("platform/edge", resource)));

        assertThat(webhookConfig.resources()).isEmpty();
        assertThat(webhookConfig.omissions())
                .extracting(OmittedEntry::why)
                .singleElement()
                .asString()
                .contains("depends");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kube-system", "kube-node-lease", "fleetgate-system"})
    void configInAnExemptNamespaceValidatesNothing(String namespace) {
        WatchedWebhookConfig webhookConfig = webhookConfig(List.of(validating(namespace + "/edge", INGRESSES)));

        assertThat(webhookConfig.resources()).isEmpty();
        assertThat(webhookConfig.omissions()).hasSize(1);
    }

    @Test
    void groupNamedCoreDoesNotCollideWithTheCoreGroup() {
        WatchedWebhookConfig webhookConfig =
                webhookConfig(List.of(validating("aaa/edge", "core/v1/pods"), validating("farm/edge", "v1/pods")));

        assertThat(webhookConfig.resources())
                .extracting(registered -> registered.resource().group(), ValidatedResource::coverage)
                .containsExactlyInAnyOrder(
                        tuple("core", new ValidatedNamespaces.Within(List.of("aaa"))),
                        tuple("", new ValidatedNamespaces.Within(List.of("farm"))));
    }

    @Test
    void resourcesAreLimitedPerNamespace() {
        String[] many = many("example.org", 64);
        WatchedWebhookConfig webhookConfig = webhookConfig(
                List.of(validating("bank/a", many), validating("bank/b", many), validating("farm/c", INGRESSES)));

        assertThat(webhookConfig.resources()).hasSize(WatchedWebhookConfig.MAX_RESOURCES + 1);
        assertThat(webhookConfig.omissions()).hasSize(2 * (64 - WatchedWebhookConfig.MAX_RESOURCES));
    }

    @Test
    void totalLimitIsSharedFairlyAndTrustedConfigsComeFirst() {
        List<FleetObject<HAProxyTemplateConfigSpec>> configs = new ArrayList<>();
        for (int tenant = 0; tenant < 25; tenant++) {
            configs.add(validating("aaa" + tenant + "/greedy", many("g" + tenant, 50)));
        }
        configs.add(validating("zoo/modest", many("zoo", 5)));
        configs.add(validating("platform/edge", many("platform", 40)));

        WatchedWebhookConfig webhookConfig = webhookConfig(configs);

        assertThat(webhookConfig.resources()).hasSize(WebhookConfigLimits.MAX_RESOURCES);
        assertThat(webhookConfig.omissions())
                .extracting(omission -> omission.config().namespace())
                .doesNotContain("zoo", "platform");
    }

    @Test
    void unservedResourcesAreOmittedAndUseNoQuota() {
        WatchedWebhookConfig webhookConfig = webhookConfig(
                List.of(validating("bank/a", many("made-up", 32)), validating("bank/b", INGRESSES)),
                wanted -> wanted.stream()
                        .filter(resource -> resource.group().startsWith("made-up"))
                        .collect(Collectors.toSet()));

        assertThat(webhookConfig.resources()).hasSize(1);
        assertThat(webhookConfig.omissions())
                .hasSize(32)
                .allMatch(omission -> omission.why().startsWith("the API server does not serve "));
    }

    @Test
    void overlongNameDoesNotAffectOtherResources() {
        String label = "g".repeat(60);
        String group = String.join(".", label, label, label, "example");
        WatchedWebhookConfig webhookConfig =
                webhookConfig(List.of(validating("bank/a", group + "/v1/" + "r".repeat(60), INGRESSES)));

        assertThat(webhookConfig.resources()).hasSize(1);
        assertThat(webhookConfig.omissions())
                .extracting(OmittedEntry::why)
                .singleElement()
                .asString()
                .contains("too long");
    }

    @Test
    void terminatingConfigValidatesNothing() {
        assertThat(coverageByResource(List.of(terminating(validating("bank/a", INGRESSES)))))
                .isEmpty();
    }

    @Test
    void configWithAnInvalidWatchValidatesNothing() {
        assertThat(coverageByResource(List.of(validating("bank/a", INGRESSES, "v1/Pods"))))
                .isEmpty();
    }

    private static String[] many(String group, int count) {
        return IntStream.range(0, count).mapToObj(i -> group + "/v1/r" + i).toArray(String[]::new);
    }

    @Test
    void configThatDoesNotCompileIsOmitted() {
        WatchedWebhookConfig webhookConfig = webhookConfig(List.of(broken(validating("bank/a", INGRESSES))));

        assertThat(webhookConfig.resources()).isEmpty();
        assertThat(webhookConfig.omissions())
                .extracting(OmittedEntry::why)
                .singleElement()
                .asString()
                .startsWith("the config is invalid: spec.haproxyConfig.template");
    }

    private static List<ValidatedNamespaces> coverageByResource(List<FleetObject<HAProxyTemplateConfigSpec>> configs) {
        return webhookConfig(configs).resources().stream()
                .map(ValidatedResource::coverage)
                .toList();
    }
}
