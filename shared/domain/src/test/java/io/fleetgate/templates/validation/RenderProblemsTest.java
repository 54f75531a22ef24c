package io.fleetgate.templates.validation;

import static io.fleetgate.templates.config.Configs.config;
import static io.fleetgate.templates.config.Configs.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.store.Completeness;
import io.fleetgate.templates.redaction.Redaction;
import io.fleetgate.templates.redaction.SecretReads;
import io.fleetgate.templates.watched.ResourceStore;
import io.fleetgate.templates.watched.ResourceView;
import io.fleetgate.templates.watched.watch.Namespaces;
import io.fleetgate.templates.watched.watch.Watch;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RenderProblemsTest {
    private static final ObjectKey CONFIG = new ObjectKey("shop", "edge");
    private static final RenderVerdict BROKEN_BEFORE = new RenderVerdict.BrokenBefore(
            new RenderFailure(Phase.RENDER, List.of(RenderError.ofFailCall("host bank.example is taken"))));

    @Test
    void warningInTheConfigsNamespaceIncludesTheError() {
        assertThat(sentence(BROKEN_BEFORE, "shop"))
                .isEqualTo("HAProxyTemplateConfig shop/edge cannot be rendered with or without this change: "
                        + "host bank.example is taken");
    }

    @Test
    void warningInOtherNamespacesOnlyNamesTheConfig() {
        assertThat(sentence(BROKEN_BEFORE, "bank"))
                .isEqualTo("HAProxyTemplateConfig shop/edge cannot be rendered with or without this change; "
                        + "this change was not validated against it");
    }

    @Test
    void rejectionIncludesTheErrorInAnyNamespace() {
        RenderVerdict broken = new RenderVerdict.Broken(
                new RenderFailure(Phase.RENDER, List.of(RenderError.ofFailCall("host bank.example is taken"))));

        assertThat(sentence(broken, "bank")).isEqualTo("host bank.example is taken");
    }

    @Test
    void eachErrorBecomesAProblemWithAFix() {
        RenderFailure fault =
                new RenderFailure(Phase.SYNTAX, List.of(RenderError.inText("one"), RenderError.inText("two")));

        assertThat(RenderProblems.of(CONFIG, new RenderVerdict.Broken(fault), "bank", new SecretReads()))
                .extracting(Problem::sentence)
                .containsExactly(
                        "one; fix the object, or contact the owner of HAProxyTemplateConfig shop/edge",
                        "two; fix the object, or contact the owner of HAProxyTemplateConfig shop/edge");
        assertThat(RenderProblems.refused(fault, Redaction.NONE))
                .extracting(Problem::sentence)
                .containsExactly("one; correct the template", "two; correct the template");
    }

    @Test
    void firstTenErrorsAreListedAndTheRestCounted() {
        RenderFailure fault = new RenderFailure(
                Phase.SYNTAX,
                IntStream.range(0, 15)
                        .mapToObj(number -> RenderError.inText("mistake " + number))
                        .toList());

        assertThat(RenderProblems.refused(fault, Redaction.NONE))
                .hasSize(11)
                .last()
                .extracting(Problem::message)
                .isEqualTo("and 5 more");
        assertThat(sentence(new RenderVerdict.BrokenBefore(fault), "shop")).endsWith(": mistake 0, and 14 more");
    }

    /** The rejection is already decided. Only its message is missing. */
    @Test
    void changeIsRejectedEvenIfRedactionTimesOut() {
        RenderFailure fault = new RenderFailure(
                Phase.SYNTAX, List.of(RenderError.inText("one is wrong"), RenderError.inText("two is wrong")));
        SecretReads secrets = new SecretReads(() -> true);
        assertThat(secrets.recorded(Map.of("secrets", oneSecret())).get("secrets"))
                .satisfies(recorded -> assertThat(recorded.list()).hasSize(1));

        assertThat(RenderProblems.of(CONFIG, new RenderVerdict.Broken(fault), "bank", secrets))
                .singleElement()
                .satisfies(problem -> assertThat(problem.isError()).isTrue())
                .extracting(Problem::sentence)
                .isEqualTo("the output rendered with this change is invalid; the reason could not be redacted"
                        + " in time; use the dry-run service, which has a longer timeout");
        assertThat(RenderProblems.of(CONFIG, BROKEN_BEFORE, "shop", secrets))
                .extracting(Problem::sentence)
                .containsExactly("HAProxyTemplateConfig shop/edge cannot be rendered with or without this change; "
                        + "use the dry-run service, which has a longer timeout");
    }

    private static ResourceView oneSecret() {
        Watch watch = config("watchedResources: {s: {apiVersion: v1, resources: secrets, indexBy: [metadata.name]}}\n"
                        + "haproxyConfig: {template: x}")
                .watches()
                .entries()
                .getFirst();
        return ResourceStore.unsynced(watch)
                .with(Completeness.COMPLETE)
                .with(
                        yaml("{apiVersion: v1, kind: Secret, metadata: {name: x}, stringData: {a: hunter2}}"),
                        Namespaces.UNKNOWN);
    }

    private static String sentence(RenderVerdict verdict, String namespace) {
        return RenderProblems.of(CONFIG, verdict, namespace, new SecretReads())
                .getFirst()
                .sentence();
    }
}
