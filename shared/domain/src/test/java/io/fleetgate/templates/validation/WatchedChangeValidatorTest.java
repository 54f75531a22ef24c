package io.fleetgate.templates.validation;

import static io.fleetgate.templates.config.Configs.INGRESSES;
import static io.fleetgate.templates.config.Configs.WATCH;
import static io.fleetgate.templates.config.Configs.config;
import static io.fleetgate.templates.config.Configs.ingress;
import static io.fleetgate.templates.config.Configs.stores;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.templates.config.TemplateConfig;
import io.fleetgate.templates.config.manifest.Manifests;
import io.fleetgate.templates.config.rendering.ConfigRenderer;
import io.fleetgate.templates.engine.budget.RenderLimits;
import io.fleetgate.templates.redaction.SecretReads;
import io.fleetgate.templates.watched.ResourceChange;
import io.fleetgate.templates.watched.ResourceChanges;
import io.fleetgate.templates.watched.ResourceStores;
import io.fleetgate.templates.watched.watch.Namespaces;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WatchedChangeValidatorTest {
    private static final String REFUSES_BAD_HOSTS = WATCH + """
            k8sResources:
              hosts:
                template: |
                  {% for ingress in resources.ingresses.List() %}
                  {% if ingress.spec.rules[0].host == "bad.example" %}
                  {{ fail(ingress.metadata.name + ": " + ingress.spec.rules[0].host + " is no host of ours") }}
                  {% endif %}
                  ---
                  apiVersion: v1
                  kind: ConfigMap
                  metadata: {namespace: shop, name: {{ ingress.metadata.name }}}
                  {% endfor %}
            """;

    private static final ObjectNode GOOD = ingress("good", "good.example");
    private static final ObjectNode BAD = ingress("bad", "bad.example");

    private final TemplateConfig config = config(REFUSES_BAD_HOSTS);

    @Test
    void validChangeIsAccepted() {
        RenderVerdict verdict = validate(stores(config), put(GOOD));

        assertThat(verdict)
                .isInstanceOfSatisfying(
                        RenderVerdict.Valid.class,
                        valid -> assertThat(valid.check().manifests().objects())
                                .extracting(manifest -> manifest.label())
                                .containsExactly("ConfigMap shop/good"));
    }

    @Test
    void failMessageIsReportedVerbatim() {
        assertThat(validate(stores(config, GOOD), put(BAD)))
                .isEqualTo(new RenderVerdict.Broken(new RenderFailure(
                        Phase.RENDER, List.of(RenderError.ofFailCall("bad: bad.example is no host of ours")))));
    }

    @Test
    void unselectedObjectSkipsRendering() {
        ObjectNode foreign = ingress("bad", "bad.example");
        foreign.withObject("/spec").put("ingressClassName", "nginx");

        assertThat(validate(stores(config), put(foreign))).isEqualTo(new RenderVerdict.NotConcerned());
    }

    @Test
    void anUpdateThatLeavesTheClassIsRenderedWithoutTheObject() {
        ObjectNode leaves = GOOD.deepCopy();
        leaves.withObject("/spec").put("ingressClassName", "nginx");

        assertThat(validate(stores(config, GOOD), put(leaves)))
                .isInstanceOfSatisfying(
                        RenderVerdict.Valid.class,
                        valid -> assertThat(valid.check().manifests().objects()).isEmpty());
    }

    @Test
    void invisibleUpdateSkipsRendering() {
        assertThat(validate(stores(config, GOOD), put(GOOD))).isEqualTo(new RenderVerdict.NotConcerned());
    }

    @Test
    void existingErrorDoesNotBlockOtherChanges() {
        ResourceStores broken = stores(config, BAD, GOOD);
        RenderFailure fault =
                new RenderFailure(Phase.RENDER, List.of(RenderError.ofFailCall("bad: bad.example is no host of ours")));

        assertThat(validate(broken, put(ingress("new", "new.example"))))
                .isEqualTo(new RenderVerdict.BrokenBefore(fault));
        assertThat(validate(broken, remove("good"))).isEqualTo(new RenderVerdict.BrokenBefore(fault));
        assertThat(validate(broken, remove("bad"))).isInstanceOf(RenderVerdict.Valid.class);
        assertThat(validate(broken, put(ingress("bad", "fixed.example")))).isInstanceOf(RenderVerdict.Valid.class);
    }

    @Test
    void aDeletionThatRevealsTheNextBrokenObjectIsNotToBlame() {
        ResourceStores broken = stores(config, BAD, ingress("worse", "bad.example"));

        assertThat(validate(broken, remove("bad")))
                .isEqualTo(new RenderVerdict.BrokenBefore(new RenderFailure(
                        Phase.RENDER, List.of(RenderError.ofFailCall("worse: bad.example is no host of ours")))));
    }

    @Test
    void existingErrorDoesNotExcuseANewOne() {
        ResourceStores broken = stores(config, ingress("worse", "bad.example"));

        assertThat(validate(broken, put(BAD)))
                .isEqualTo(new RenderVerdict.Broken(new RenderFailure(
                        Phase.RENDER, List.of(RenderError.ofFailCall("bad: bad.example is no host of ours")))));
    }

    @Test
    void unsyncedStoreIsUndecidable() {
        ResourceStores unsynced = new ResourceStores(config.watches(), List.of());

        assertThatThrownBy(() -> validate(unsynced, put(GOOD))).isInstanceOf(UndecidableException.class);
    }

    @Test
    void expiredDeadlineIsUndecidable() {
        WatchedChangeValidator late = new WatchedChangeValidator(
                new ConfigCheck(new ConfigRenderer(RenderLimits.DEFAULT, () -> true), ManifestRule.NONE),
                new SecretReads());

        assertThatThrownBy(() -> late.validate(
                        config, stores(config), ResourceChanges.of(put(GOOD)), Namespaces.UNKNOWN, Manifests.NONE))
                .isInstanceOf(UndecidableException.class)
                .hasMessageContaining("timed out");
    }

    @Test
    void ruleViolationIsReportedWithItsLocation() {
        ManifestRule nothingHere = manifest ->
                Optional.of(Problem.error("metadata.namespace", Reason.INVALID, "is not allowed here", "leave it"));
        WatchedChangeValidator strict = new WatchedChangeValidator(
                new ConfigCheck(new ConfigRenderer(RenderLimits.DEFAULT, () -> false), nothingHere), new SecretReads());

        assertThat(strict.validate(
                        config, stores(config), ResourceChanges.of(put(GOOD)), Namespaces.UNKNOWN, Manifests.NONE))
                .isInstanceOfSatisfying(RenderVerdict.Broken.class, broken -> {
                    assertThat(broken.fault().phase()).isEqualTo(Phase.SEMANTIC);
                    assertThat(broken.fault().message())
                            .isEqualTo(
                                    "spec.k8sResources.hosts, document 1, line 4: metadata.namespace: is not allowed here");
                });
    }

    private RenderVerdict validate(ResourceStores stores, ResourceChange change) {
        WatchedChangeValidator validator = new WatchedChangeValidator(
                new ConfigCheck(new ConfigRenderer(RenderLimits.DEFAULT, () -> false), ManifestRule.NONE),
                new SecretReads());
        return validator.validate(config, stores, ResourceChanges.of(change), Namespaces.UNKNOWN, Manifests.NONE);
    }

    private static ResourceChange put(ObjectNode object) {
        return new ResourceChange.Put(INGRESSES, object);
    }

    private static ResourceChange remove(String name) {
        return new ResourceChange.Remove(INGRESSES, new ObjectKey("shop", name));
    }
}
