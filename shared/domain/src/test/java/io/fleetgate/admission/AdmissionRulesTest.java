package io.fleetgate.admission;

import static io.fleetgate.admission.Verdicts.created;
import static io.fleetgate.admission.Verdicts.errors;
import static io.fleetgate.admission.Verdicts.updated;
import static io.fleetgate.admission.Verdicts.validate;
import static io.fleetgate.admission.Verdicts.warnings;
import static io.fleetgate.fixture.Yaml.object;
import static io.fleetgate.fixture.Yaml.release;
import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.rule.policy.Mode;
import io.fleetgate.core.rule.policy.Rule;
import io.fleetgate.core.rule.policy.RulePolicy;
import io.fleetgate.core.store.Change;
import io.fleetgate.fixture.Fleet;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AdmissionRulesTest {
    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', nullValues = "-", textBlock = """
            Release        | uniqueName: ky                                   | Required spec.componentVersionRef.name
            Release        | componentVersionRef: {name: cv}                  | -
            Registry       | webhookPath: /hook                               | Required spec.flavor
            Registry       | scanInterval: 0s                                 | Invalid spec.scanInterval
            Registry       | scanInterval: -5m                                | Invalid spec.scanInterval
            Registry       | scanInterval: soon                               | Invalid spec.scanInterval
            Registry       | scanInterval: 1h30m                              | -
            RenderArtifact | ''                                               | Required spec.baseURL, Required spec.repository, Required spec.tag, Required spec.renderTaskRef
            RenderBinding  | ''                                               | Required spec.renderArtifactRef.name, Required spec.ownerKind, Required spec.ownerName, Required spec.ownerNamespace
            Component      | ''                                               | -
            ComponentVersion | ''                                             | -
            Target         | ''                                               | -
            Profile        | ''                                               | -
            ReleaseBinding | ''                                               | -
            RegistryBinding | ''                                              | -
            Profile        | targetSelector: {matchExpressions: [{key: e, operator: Bogus}]} | Invalid spec.targetSelector.matchExpressions[0].operator
            Profile        | targetSelector: {matchExpressions: [{key: e, operator: In}]}    | Invalid spec.targetSelector.matchExpressions[0].values
            Profile        | targetSelector: {matchLabels: {e: 'a b'}}        | Invalid spec.targetSelector.matchLabels['e']
            Profile        | targetSelector: {matchLabels: {e: 5}}            | InvalidType spec.targetSelector.matchLabels.e, InvalidType spec.targetSelector
            Release        | componentVersionRef: {name: cv}, antiAffinity: {matchExpressions: [{key: e, operator: Exists, values: [x]}]} | Invalid spec.antiAffinity.matchExpressions[0].values
            Release        | componentVersionRef: {name: cv, namespace: a}, componentVersionNamespace: b | Contradiction spec.componentVersionRef.namespace
            ReleaseBinding | targetRef: {name: t, namespace: a}, targetNamespace: b   | Contradiction spec.targetRef.namespace
            ReleaseBinding | targetRef: {name: t, namespace: a}, targetNamespace: a   | -
            Target         | renderRegistryRef: {name: r, namespace: a}, renderRegistryNamespace: b | Contradiction spec.renderRegistryRef.namespace
            Release        | componentVersionRef: {name: cv}, priority: '10'  | InvalidType spec.priority
            Release        | componentVersionRef: {name: cv}, priority: 2147483648 | InvalidType spec.priority
            Release        | componentVersionRef: {name: cv}, uniqueName: 5   | InvalidType spec.uniqueName
            """)
    void validatesCreates(String kind, String spec, String expected) {
        Verdict verdict = validate(created(object(kind, "ns/x", "", spec)));

        assertThat(errors(verdict)).isEqualTo(expected == null ? "" : expected);
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(
            strings = {
                "\"team-alpha\\n\"",
                "\"team-alpha\\u2028\"",
                "\"\\uff54eam-alpha\"",
                "\"e\\u0301t\"",
                "\"\\u00e9t\"",
                "\"team-alpha\\nkind: ClusterRoleBinding\"",
                "\"team-\\u0430lpha\"",
                "\"team\\u200b-alpha\"",
                "TEAM-ALPHA",
                "-a",
                "a.b"
            })
    void aUniqueNameThatCannotNameAnObjectOnATargetIsDeniedOnCreate(String uniqueName) {
        Verdict verdict = validate(created(release("ns/r", "uniqueName: " + uniqueName)));

        assertThat(errors(verdict)).isEqualTo("Invalid spec.uniqueName");
        assertThat(((Verdict.Denied) verdict).problems().getFirst().message()).matches("\\p{ASCII}+");
    }

    @Test
    void aLookAlikeLetterIsShownByItsCodePoint() {
        Verdict verdict = validate(created(release("ns/r", "uniqueName: \"team-\\u0430lpha\"")));

        assertThat(((Verdict.Denied) verdict).problems().getFirst().message()).contains("team-<U+0430>lpha");
    }

    @Test
    void nameValidationIgnoresTheTurkishLocale() {
        Locale before = Locale.getDefault();
        Locale.setDefault(Locale.of("tr"));
        try {
            assertThat(errors(validate(created(release("ns/r", "uniqueName: title")))))
                    .isEmpty();
            assertThat(errors(validate(created(release("ns/r", "uniqueName: TITLE")))))
                    .isEqualTo("Invalid spec.uniqueName");
        } finally {
            Locale.setDefault(before);
        }
    }

    @ParameterizedTest(name = "from {0} to {1}")
    @CsvSource(delimiter = '|', nullValues = "-", textBlock = """
            uniqueName: kyverno    | uniqueName: kyverno-renamed | Immutable spec.uniqueName
            uniqueName: kyverno    | priority: 0                 | Immutable spec.uniqueName
            priority: 0            | uniqueName: kyverno         | -
            priority: 1            | priority: 9                 | -
            """)
    void validatesUpdates(String before, String after, String expected) {
        Verdict verdict = validate(updated(release("ns/r", before), release("ns/r", after)));

        assertThat(errors(verdict)).isEqualTo(expected == null ? "" : expected);
    }

    @Test
    void anUpdateWithTwoErrorsReportsBoth() {
        Verdict verdict = validate(
                updated(release("ns/r", "uniqueName: kyverno"), object("Release", "ns/r", "", "uniqueName: other")));

        assertThat(errors(verdict)).isEqualTo("Required spec.componentVersionRef.name, Immutable spec.uniqueName");
    }

    @Test
    void addingADifferentUniqueNameWarnsOrDeniesByMode() {
        String before = release("ns/r", "priority: 0") + "status: {effectiveUniqueName: kyverno}\n";
        Change change = updated(before, release("ns/r", "uniqueName: policy"));
        AdmissionRules strict = new AdmissionRules(RulePolicy.DEFAULT.with(Rule.FIRST_UNIQUE_NAME, Mode.ENFORCE));

        assertThat(warnings(validate(change))).contains("IdentityMoves spec.uniqueName");
        assertThat(errors(strict.validate(Fleet.empty(), change))).isEqualTo("IdentityMoves spec.uniqueName");
    }

    @Test
    void aFirstUniqueNameThatIsTheEffectiveOneMovesNothing() {
        String before = release("ns/r", "priority: 0") + "status: {effectiveUniqueName: kyverno}\n";

        assertThat(warnings(validate(updated(before, release("ns/r", "uniqueName: kyverno")))))
                .doesNotContain("IdentityMoves");
    }

    @Test
    void theRendererConfigIsImmutable() {
        Verdict verdict = validate(updated(
                object("RenderTask", "ns/t", "", "type: release"),
                object("RenderTask", "ns/t", "", "type: bootstrap")));

        assertThat(errors(verdict)).isEqualTo("Immutable spec.type");
    }

    @Test
    void aRendererConfigThatDiffersOnlyInEmptyFieldsIsTheSame() {
        Verdict verdict = validate(updated(
                object("RenderTask", "ns/t", "", "type: release, release: {input: {resources: {}}}"),
                object("RenderTask", "ns/t", "", "type: release, release: null, tag: v2")));

        assertThat(errors(verdict)).isEmpty();
    }

    @Test
    void anUnchangedErrorOnlyWarns() {
        String invalid = "targetSelector: {matchExpressions: [{key: e, operator: Bogus}]}";
        Verdict verdict = validate(updated(
                object("Profile", "ns/p", "", invalid),
                object("Profile", "ns/p", "annotations: {note: x}", invalid + ", releaseRef: {name: r}")));

        assertThat(errors(verdict)).isEmpty();
        assertThat(warnings(verdict)).contains("Invalid spec.targetSelector.matchExpressions[0].operator");
    }

    @Test
    void replacingAnErrorWithAnotherIsDenied() {
        Verdict verdict = validate(updated(
                object("Profile", "ns/p", "", "targetSelector: {matchExpressions: [{key: e, operator: Bogus}]}"),
                object("Profile", "ns/p", "", "targetSelector: {matchExpressions: [{key: e, operator: Worse}]}")));

        assertThat(errors(verdict)).isEqualTo("Invalid spec.targetSelector.matchExpressions[0].operator");
    }

    @Test
    void aFlavorThatBecomesNecessaryByTheUpdateIsRequired() {
        Verdict verdict = validate(updated(
                object("Registry", "ns/r", "", "hostname: h"), object("Registry", "ns/r", "", "webhookPath: /h")));

        assertThat(errors(verdict)).isEqualTo("Required spec.flavor");
    }

    @Test
    void anyChangeToAnObjectThatIsBeingDeletedIsAllowed() {
        String metadata = "deletionTimestamp: '2026-11-30T00:00:00Z', finalizers: [a/b]";
        Verdict verdict = validate(updated(
                object("Release", "ns/r", metadata, "uniqueName: kyverno"),
                object("Release", "ns/r", "deletionTimestamp: '2026-11-30T00:00:00Z'", "uniqueName: other")));

        assertThat(verdict).isEqualTo(new Verdict.Allowed(List.of()));
    }

    @Test
    void anInvalidObjectCanBeDeleted() {
        Verdict verdict = validate(new Change.Delete(Fleet.object(object("Release", "ns/r", "", "uniqueName: 5"))));

        assertThat(verdict).isEqualTo(new Verdict.Allowed(List.of()));
    }

    @Test
    void anUnknownKindIsAllowed() {
        FleetObject<?> configMap = Fleet.object("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, namespace: b}\n");

        assertThat(validate(new Change.Create(configMap))).isEqualTo(new Verdict.Allowed(List.of()));
    }

    @Test
    void everyKindOfTheGroupIsValidated() {
        for (Kind<?> kind : SolarKinds.ALL) {
            Verdict verdict = validate(created(object(kind.name(), "ns/x", "labels: {a: 5}", "")));

            assertThat(errors(verdict)).as(kind.name()).contains("InvalidType metadata.labels.a");
        }
    }
}
