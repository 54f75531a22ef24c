package io.fleetgate.templates.validation;

import static io.fleetgate.templates.config.Configs.config;
import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.templates.config.context.RenderInput;
import io.fleetgate.templates.config.manifest.Manifest;
import io.fleetgate.templates.config.manifest.Manifests;
import io.fleetgate.templates.config.manifest.SchemaRule;
import io.fleetgate.templates.config.rendering.ConfigRenderer;
import io.fleetgate.templates.engine.budget.RenderLimits;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ConfigCheckTest {

    @Test
    void haproxyErrorIsReportedWithItsLine() {
        assertThat(fault("""
                haproxyConfig:
                  template: |
                    global
                    backend a
                    backend a
                """))
                .satisfies(fault -> assertThat(fault.phase()).isEqualTo(Phase.SYNTAX))
                .extracting(RenderFailure::message)
                .asString()
                .startsWith("spec.haproxyConfig renders a configuration that fails the built-in syntax check:"
                        + " haproxy.cfg:3: ");
    }

    @Test
    void aRenderedLineIsNotShownAsItMayHoldASecret() {
        assertThat(fault("haproxyConfig: {template: \"userlist u\\n  user admin insecure-password hunter2'\\n\"}")
                        .message())
                .doesNotContain("hunter2");
    }

    @Test
    @DisplayName("a value does not become structure of the document that it is written into")
    void aValueDoesNotBecomeStructure() {
        assertThat(fault("""
                templatingSettings: {extraContext: {owner: "x\\n  labels: {admin: yes}"}}
                k8sResources:
                  map:
                    template: |
                      apiVersion: v1
                      kind: ConfigMap
                      metadata:
                        namespace: shop
                        name: {{ owner }}
                """).phase()).isEqualTo(Phase.RENDER);
    }

    @Test
    void linesAreReplacedAfterTheyAreRendered() {
        CheckResult check = check("""
                maps:
                  hosts.map:
                    template: "  a\\n    b"
                    postProcessing: [{type: regex_replace, params: {pattern: "^[ ]+", replace: ""}}]
                """);

        assertThat(check)
                .isInstanceOfSatisfying(
                        CheckResult.Valid.class,
                        valid -> assertThat(valid.rendered().texts().getFirst().text())
                                .isEqualTo("a\nb\n"));
    }

    /** Compiling a schema takes memory, which a forbidden object must not be able to consume. */
    @Test
    void forbiddenObjectSkipsSchemaValidation() {
        SchemaRule schema = new SchemaRule() {
            @Override
            public List<Problem> problems(Manifest manifest, Deadline time) {
                throw new AssertionError("asked about " + manifest.label());
            }

            @Override
            public Optional<String> unvalidated(Manifest manifest) {
                return Optional.empty();
            }
        };
        Problem refusal = Problem.error("kind", Reason.INVALID, "must not be rendered", "remove it");
        ConfigCheck check = new ConfigCheck(
                new ConfigRenderer(RenderLimits.DEFAULT, () -> false), schema, _ -> Optional.of(refusal));

        assertThat(check.check(
                        config("k8sResources: {a: {template: '{apiVersion: v1, kind: Node, metadata: {name: a}}'}}"),
                        RenderInput.of(Map.of()),
                        Manifests.NONE))
                .isInstanceOfSatisfying(
                        CheckResult.Invalid.class,
                        wrong -> assertThat(wrong.fault().message()).contains("must not be rendered"));
    }

    private static RenderFailure fault(String spec) {
        return ((CheckResult.Invalid) check(spec)).fault();
    }

    private static CheckResult check(String spec) {
        ConfigCheck check = new ConfigCheck(new ConfigRenderer(RenderLimits.DEFAULT, () -> false), ManifestRule.NONE);
        return check.check(config(spec), RenderInput.of(Map.of()), Manifests.NONE);
    }
}
