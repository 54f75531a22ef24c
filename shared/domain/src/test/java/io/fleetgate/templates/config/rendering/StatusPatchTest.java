package io.fleetgate.templates.config.rendering;

import static io.fleetgate.templates.config.Configs.WATCH;
import static io.fleetgate.templates.config.Configs.config;
import static io.fleetgate.templates.config.Configs.ingress;
import static io.fleetgate.templates.config.Configs.stores;
import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.templates.config.TemplateConfig;
import io.fleetgate.templates.config.context.RenderInput;
import io.fleetgate.templates.config.manifest.Manifests;
import io.fleetgate.templates.engine.budget.RenderLimits;
import io.fleetgate.templates.scope.ConfigScope;
import io.fleetgate.templates.scope.ScopePolicy;
import io.fleetgate.templates.validation.CheckResult;
import io.fleetgate.templates.validation.ConfigCheck;
import io.fleetgate.templates.validation.ManifestRule;
import io.fleetgate.templates.validation.Phase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatusPatchTest {
    private static final String EACH = "{% for i in resources.ingresses.List() %}"
            + "{{ statusPatch(i, {\"hosts\": [i.spec.rules[0].host], \"count\": 1, \"of\": null}) }}{% endfor %}";

    private static final ManifestRule SCOPE = manifest -> ConfigScope.of("shop", ScopePolicy.STRICTEST)
            .refusal(manifest.groupKind(), manifest.key().namespace());

    @Test
    void patchHoldsTheObjectIdentityAndStatus() {
        CheckResult check = check(EACH);

        assertThat(check)
                .isInstanceOfSatisfying(
                        CheckResult.Valid.class,
                        valid -> assertThat(valid.rendered().statusPatches())
                                .singleElement()
                                .satisfies(patch -> {
                                    assertThat(patch.entry().path()).isEqualTo("spec.k8sResources.services");
                                    assertThat(patch.object())
                                            .hasToString(
                                                    "{\"apiVersion\":\"networking.k8s.io/v1\",\"kind\":\"Ingress\",\"metadata\":{\"name\":\"a\","
                                                            + "\"namespace\":\"shop\"},\"status\":{\"hosts\":[\"a.example\"],\"count\":1,\"of\":null}}");
                                }));
        assertThat(((CheckResult.Valid) check).manifests().objects()).isEmpty();
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiterString = " => ", quoteCharacter = '`', textBlock = """
            statusPatch(i)                    => takes a watched object and a status map
            statusPatch(i, "ready")           => the status must be a map, but is a string
            statusPatch(i, {"s": resources})  => the status cannot contain an object with methods
            statusPatch("a", {})              => takes a watched object, but got a value without apiVersion
            statusPatch({"apiVersion": "v1", "kind": "", "metadata": {"name": "x"}}, {}) => takes a watched object, but got a value without kind
            statusPatch({"apiVersion": "v1", "kind": "Pod", "metadata": {}}, {})  => takes a watched object, but got a value without metadata.name
            statusPatch({"apiVersion": "v1", "kind": "Secret", "metadata": {"namespace": "kube-system", "name": "x"}}, {}) => Secret kube-system/x is not watched by the config
            statusPatch(i | merge({"kind": "Other"}), {}) => Other shop/a is not watched by the config
            statusPatch(i, {}) ~ statusPatch(i, {"again": true}) => the status of Ingress shop/a is already patched by spec.k8sResources.services
            """)
    void invalidPatchFailsTheRendering(String call, String message) {
        assertThat(check("{% for i in resources.ingresses.List() %}{{ " + call + " }}{% endfor %}"))
                .isInstanceOfSatisfying(
                        CheckResult.Invalid.class,
                        wrong -> assertThat(wrong.fault().message())
                                .startsWith(
                                        "spec.k8sResources.services of HAProxyTemplateConfig shop/edge cannot be rendered:")
                                .endsWith("statusPatch: " + message));
    }

    @Test
    void twoEntriesDoNotPatchOneObject() {
        String spec = WATCH + "k8sResources: {one: {template: '" + EACH + "'}, two: {template: '" + EACH + "'}}";

        assertThat(check(config(spec), ManifestRule.NONE))
                .isInstanceOfSatisfying(
                        CheckResult.Invalid.class,
                        wrong -> assertThat(wrong.fault().message())
                                .endsWith("the status of Ingress shop/a is already patched by spec.k8sResources.one"));
    }

    @Test
    void scopeAppliesToStatusPatches() {
        TemplateConfig config = config(WATCH + "k8sResources: {services: {template: '" + EACH + "'}}");
        ManifestRule elsewhere = manifest -> ConfigScope.of("bank", ScopePolicy.STRICTEST)
                .refusal(manifest.groupKind(), manifest.key().namespace());

        assertThat(check(config, SCOPE)).isInstanceOf(CheckResult.Valid.class);
        assertThat(check(config, elsewhere)).isInstanceOfSatisfying(CheckResult.Invalid.class, wrong -> {
            assertThat(wrong.fault().phase()).isEqualTo(Phase.SEMANTIC);
            assertThat(wrong.fault().message())
                    .startsWith(
                            "spec.k8sResources.services, statusPatch: metadata.namespace: a config in namespace bank cannot write into namespace shop");
        });
    }

    private static CheckResult check(String template) {
        return check(config(WATCH + "k8sResources: {services: {template: '" + template + "'}}"), ManifestRule.NONE);
    }

    private static CheckResult check(TemplateConfig config, ManifestRule rule) {
        RenderInput input =
                RenderInput.of(stores(config, ingress("a", "a.example")).views());
        return new ConfigCheck(new ConfigRenderer(RenderLimits.DEFAULT, () -> false), rule)
                .check(config, input, Manifests.NONE);
    }
}
