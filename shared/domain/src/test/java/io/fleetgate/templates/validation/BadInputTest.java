package io.fleetgate.templates.validation;

import static io.fleetgate.templates.config.Configs.INGRESSES;
import static io.fleetgate.templates.config.Configs.WATCH;
import static io.fleetgate.templates.config.Configs.config;
import static io.fleetgate.templates.config.Configs.ingress;
import static io.fleetgate.templates.config.Configs.stores;
import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.templates.config.Configs;
import io.fleetgate.templates.config.TemplateConfig;
import io.fleetgate.templates.config.context.RenderInput;
import io.fleetgate.templates.config.manifest.Manifest;
import io.fleetgate.templates.config.manifest.Manifests;
import io.fleetgate.templates.config.manifest.SchemaRule;
import io.fleetgate.templates.config.rendering.ConfigRenderer;
import io.fleetgate.templates.engine.budget.RenderLimits;
import io.fleetgate.templates.redaction.SecretReads;
import io.fleetgate.templates.scope.ConfigScope;
import io.fleetgate.templates.scope.ScopePolicy;
import io.fleetgate.templates.watched.ResourceStores;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the phase, location and message reported for invalid configs. */
class BadInputTest {
    private static final ConfigScope SHOP = ConfigScope.of("shop", ScopePolicy.STRICTEST);
    private static final String SERVICE = "apiVersion: v1\nkind: Service\nmetadata: {namespace: shop, name: NAME}\n";

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            an endless loop            | {% set s = seq(9000) %}{% for i in s %}{% for j in s %}{% endfor %}{% endfor %} | takes more than 10000000 steps
            doubling by +              | {% set x = 'aa' %}{% for i in 1..99 %}{% set x = x + x %}{% endfor %} | builds a string of more than 2097152 characters
            doubling by ~              | {% set x = 'aa' %}{% for i in 1..99 %}{% set x = x ~ x %}{% endfor %} | builds a string of more than 2097152 characters
            deep recursion             | {% macro m() %}{{ m() }}{% endmacro %}{{ m() }} | nests snippet and macro calls deeper than 40 levels
            a hundred megabytes        | {% for i in seq(100000) %}XXX{% endfor %} | writes more than 4194304 characters
            an exploding pattern       | {{ regex_search('a', '((a{100}){100}){100}') }} | regular expression
            a cyclic snippet           | {% include 'a' %} | e line 1, column 4, then a line 1, column 4, then b line 1, column 4, then a line 1
            an undefined variable      | {% include 'c' %} | e line 1, column 4, then c line 2, column 4: undefined variable "nobody"
            fail                       | {{ fail('no tls') }} | ^no tls
            fail without a word        | {{ fail('') }} | ^a template called fail without a message
            """)
    void invalidTemplateFailsTheRendering(String what, String template, String message) {
        String snippets =
                "templateSnippets: {a: {template: \"{% include 'b' %}\"}, b: {template: \"{% include 'a' %}\"},"
                        + " c: {template: \"\\n{{ nobody }}\"}}\n";
        String text = template.replace("XXX", "x".repeat(1000)).replace("\"", "\\\"");

        RenderFailure fault = fault(snippets + "files: {e: {template: \"" + text + "\"}}");

        assertThat(fault.phase()).isEqualTo(Phase.RENDER);
        if (message.startsWith("^")) {
            assertThat(fault.message()).isEqualTo(message.substring(1));
        } else {
            assertThat(fault.message())
                    .startsWith("spec.files.e of HAProxyTemplateConfig shop/edge cannot be rendered: e line 1")
                    .contains(message);
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            broken YAML          | kind: [                                  | SYNTAX   | spec.k8sResources.e, document 2, line
            a missing name       | {apiVersion: v1, kind: Pod, metadata: {}} | SYNTAX  | spec.k8sResources.e, document 2, line 5: metadata.name
            only a generateName  | {apiVersion: v1, kind: Pod, metadata: {generateName: x}} | SYNTAX | spec.k8sResources.e, document 2, line 5: metadata.name
            a missing kind       | {apiVersion: v1, metadata: {name: x}}    | SYNTAX   | spec.k8sResources.e, document 2, line 5: kind
            no object            | [1]                                      | SYNTAX   | spec.k8sResources.e, document 2, line 5
            a duplicate          | SERVICE                                  | SYNTAX   | spec.k8sResources.e, document 2, line 5: renders Service shop/NAME, which is already rendered at spec.k8sResources.e, document 1, line 1
            a name that is a path | {apiVersion: v1, kind: Pod, metadata: {namespace: shop, name: ../x}} | SYNTAX | spec.k8sResources.e, document 2, line 5: metadata.name: is not a valid object name
            an unknown field     | {apiVersion: v1, kind: Odd, metadata: {name: x, namespace: shop}} | SCHEMA | spec.k8sResources.e, document 2, line 5: spec.odd: there is no such field
            a foreign namespace  | {apiVersion: v1, kind: Pod, metadata: {namespace: bank, name: x}} | SEMANTIC | spec.k8sResources.e, document 2, line 5: metadata.namespace
            a Secret of a tenant | {apiVersion: v1, kind: Secret, metadata: {namespace: shop, name: x}} | SEMANTIC | spec.k8sResources.e, document 2, line 5: kind
            """)
    void invalidDocumentIsReportedWithItsLocation(String what, String document, Phase phase, String message) {
        String text = SERVICE + "---\n" + document.replace("SERVICE", SERVICE);

        RenderFailure fault = fault("k8sResources: {e: {template: \"" + text.replace("\n", "\\n") + "\"}}");

        assertThat(fault.phase()).isEqualTo(phase);
        assertThat(fault.message()).startsWith(message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "files: {../x: {template: a}}",
                "files: {/etc/passwd: {template: a}}",
                "maps: {a/../../x: {template: a}}",
                "files: {e: {template: \"{{ fileRegistry.Register('file', '../../x', 'a') }}\"}}"
            })
    void fileOutsideItsDirectoryIsRejectedWithoutHaproxy(String spec) {
        assertThat(fault(spec).message()).contains("is not a path inside the configuration directory");
    }

    @Test
    void compileErrorFailsInTheSetupPhase() {
        CheckResult check = check().check(
                        Configs.compile("files: {e: {template: \"a\\n{% if %}\"}}"),
                        RenderInput.of(Map.of()),
                        Manifests.NONE);

        assertThat(check).isInstanceOfSatisfying(CheckResult.Invalid.class, wrong -> {
            assertThat(wrong.fault().phase()).isEqualTo(Phase.SETUP);
            assertThat(wrong.fault().message()).startsWith("spec.files.e.template: line 2, column 7: ");
        });
    }

    @Test
    void unknownKindSkipsSchemaValidation() {
        String unknown = "{apiVersion: example.test/v9, kind: Unknown, metadata: {namespace: shop, name: x}, any: 1}";

        assertThat(render("k8sResources: {e: {template: \"" + unknown + "\"}}")).isInstanceOf(CheckResult.Valid.class);
    }

    @Test
    void anIndexThatMatchesNothingOrManyHidesNoObject() {
        TemplateConfig config =
                config(WATCH.replace("[metadata.namespace, metadata.name]", "[\"spec.rules[*].host\", spec.nothing]")
                        + "files: {e: {template: \"{{ resources.ingresses.List() | length }}"
                        + " {{ resources.ingresses.Fetch('a.example') | length }}"
                        + " {{ resources.ingresses.Fetch('a.example', 'x') | length }}\"}}");
        RenderInput input = RenderInput.of(stores(config, ingress("a", "a.example"), ingress("b", "b.example"))
                .views());

        assertThat(check().check(config, input, Manifests.NONE))
                .isInstanceOfSatisfying(
                        CheckResult.Valid.class,
                        valid -> assertThat(valid.rendered().texts().getFirst().text())
                                .isEqualTo("2 1 0\n"));
    }

    @Test
    void aResourceThatIsNotServedIsUnknownAndNeverEmpty() {
        TemplateConfig config = config(WATCH + "files: {e: {template: '{{ resources.ingresses.List() | length }}'}}");
        ConfigValidator validator = new ConfigValidator(
                check(), SHOP, watches -> new ResourceStores(watches, List.of()), new SecretReads());

        assertThat(config.watches().entries().getFirst().resource()).isEqualTo(INGRESSES);
        assertThat(validator.validate(config, Optional.empty())).singleElement().satisfies(problem -> {
            assertThat(problem.isError()).isFalse();
            assertThat(problem.reason()).isEqualTo(Reason.NOT_COMPUTED);
        });
    }

    private static RenderFailure fault(String spec) {
        return ((CheckResult.Invalid) render(spec)).fault();
    }

    private static CheckResult render(String spec) {
        return check().check(config(spec), RenderInput.of(Map.of()), Manifests.NONE);
    }

    private static ConfigCheck check() {
        SchemaRule schema = new SchemaRule() {
            @Override
            public List<Problem> problems(Manifest manifest, Deadline time) {
                return manifest.groupKind().kind().equals("Odd")
                        ? List.of(Problem.error("spec.odd", Reason.INVALID, "there is no such field", "remove it"))
                        : List.of();
            }

            @Override
            public Optional<String> unvalidated(Manifest manifest) {
                return Optional.empty();
            }
        };
        return new ConfigCheck(
                new ConfigRenderer(RenderLimits.DEFAULT, () -> false),
                schema,
                manifest -> SHOP.refusal(manifest.groupKind(), manifest.key().namespace()));
    }
}
