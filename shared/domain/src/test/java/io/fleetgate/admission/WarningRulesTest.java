package io.fleetgate.admission;

import static io.fleetgate.admission.Verdicts.created;
import static io.fleetgate.admission.Verdicts.errors;
import static io.fleetgate.admission.Verdicts.updated;
import static io.fleetgate.admission.Verdicts.validate;
import static io.fleetgate.admission.Verdicts.warnings;
import static io.fleetgate.fixture.Yaml.binding;
import static io.fleetgate.fixture.Yaml.grant;
import static io.fleetgate.fixture.Yaml.object;
import static io.fleetgate.fixture.Yaml.ownedBinding;
import static io.fleetgate.fixture.Yaml.profile;
import static io.fleetgate.fixture.Yaml.registry;
import static io.fleetgate.fixture.Yaml.release;
import static io.fleetgate.fixture.Yaml.target;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.rule.policy.RulePolicy;
import io.fleetgate.core.store.Change;
import io.fleetgate.core.store.ChangeSet;
import io.fleetgate.core.store.Completeness;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.fixture.Fleet;
import io.fleetgate.rollout.resolution.ResolvedFleet;
import io.fleetgate.rollout.resolution.RolloutPolicy;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class WarningRulesTest {
    private final AdmissionRules rules = new AdmissionRules(RulePolicy.DEFAULT);

    @Test
    void deletingAReferencedReleaseNamesItsReferrers() {
        String fleet = release("ns/r", "") + profile("ns/p", "r", "{}") + binding("ns/b", "{name: t}", "r");

        assertThat(deleting(fleet, SolarKinds.RELEASE, "ns/r"))
                .isEqualTo("stays Terminating, held by Profile ns/p, ReleaseBinding ns/b");
    }

    @Test
    void deletingAProfileSaysWhichOfItsBindingsOutlivesIt() {
        String held = ownedBinding("ns/p-t-bcdfg", "p", "{name: t}", "r")
                .replace("metadata: {", "metadata: {finalizers: [example.test/audit], ");

        assertThat(deleting(
                        release("ns/r", "") + target("ns/t", "") + profile("ns/p", "r", "{}") + held,
                        SolarKinds.PROFILE,
                        "ns/p"))
                .isEqualTo("stays Terminating, held by ReleaseBinding ns/p-t-bcdfg");
    }

    @Test
    void deletingABoundArtifactNamesItsBindings() {
        String claim = object("RenderBinding", "ns/claim", "", "renderArtifactRef: {name: chart}");

        assertThat(deleting(
                        object("RenderArtifact", "ns/chart", "", "") + claim, SolarKinds.RENDER_ARTIFACT, "ns/chart"))
                .isEqualTo("stays Terminating, held by RenderBinding ns/claim");
    }

    @Test
    void deletingAChartWhoseTagCannotBeDeletedSaysWhy() {
        String chart = object("RenderArtifact", "ns/chart", "", "registryRef: {name: deploy}");

        assertThat(deleting(chart, SolarKinds.RENDER_ARTIFACT, "ns/chart"))
                .isEqualTo("stays Terminating, because its tag cannot be deleted: Registry ns/deploy does not exist");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource
    void everyReferenceIntoANamespaceThatGrantsNothingNamesTheGrant(String pair, String object, String path) {
        Verdict verdict = validate(created(object));

        assertThat(verdict.warnings())
                .filteredOn(warning -> warning.path().equals(path))
                .extracting(Problem::statement)
                .containsExactly(path + ": no ReferenceGrant in namespace other lets a "
                        + pair.replace(" -> ", " of namespace ns refer to a "));
    }

    static Stream<Arguments> everyReferenceIntoANamespaceThatGrantsNothingNamesTheGrant() {
        return Stream.of(
                arguments(
                        "ReleaseBinding -> Target",
                        binding("ns/b", "{name: t, namespace: other}", "r"),
                        "spec.targetRef"),
                arguments(
                        "Release -> ComponentVersion",
                        object("Release", "ns/r", "", "componentVersionRef: {name: cv, namespace: other}"),
                        "spec.componentVersionRef"),
                arguments(
                        "Target -> Registry",
                        object("Target", "ns/t", "", "renderRegistryRef: {name: deploy, namespace: other}"),
                        "spec.renderRegistryRef"),
                arguments(
                        "RenderArtifact -> Registry",
                        object(
                                "RenderArtifact",
                                "ns/a",
                                "",
                                "baseURL: b, repository: r, tag: t, renderTaskRef: t, registryRef: {name: deploy, namespace: other}"),
                        "spec.registryRef"),
                arguments(
                        "RegistryBinding -> Target",
                        object(
                                "RegistryBinding",
                                "ns/b",
                                "",
                                "targetRef: {name: t, namespace: other}, registryRef: {name: deploy}"),
                        "spec.targetRef"));
    }

    @Test
    void aGrantForTargetsDoesNotCoverArtifacts() {
        Change chart = created(object(
                "RenderArtifact",
                "ns/a",
                "",
                "baseURL: b, repository: r, tag: t, renderTaskRef: t, registryRef: {name: deploy, namespace: other}"));
        String registry = registry("other/deploy", "");

        assertThat(warnings(rules.validate(Fleet.of(registry + grant("other/g", "Target", "ns", "Registry")), chart)))
                .isEqualTo("NotGranted spec.registryRef");
        assertThat(warnings(rules.validate(
                        Fleet.of(registry + grant("other/g", "RenderArtifact", "ns", "Registry")), chart)))
                .isEmpty();
    }

    @Test
    void aMissingGrantAndAMissingObjectAreWarnedAbout() {
        Verdict missing = validate(created(object("Release", "ns/r", "", "componentVersionRef: {name: cv}")));
        Verdict ungranted =
                validate(created(object("Release", "ns/r", "", "componentVersionRef: {name: cv, namespace: c}")));

        assertThat(warnings(missing)).isEqualTo("NotFound spec.componentVersionRef");
        assertThat(warnings(ungranted)).isEqualTo("NotGranted spec.componentVersionRef");
    }

    @Test
    void aGrantThatGrantsNothingIsWarnedAbout() {
        Verdict empty = validate(created(object("ReferenceGrant", "ns/g", "", "from: [], to: []")));
        Verdict wildcard = validate(
                created(
                        object(
                                "ReferenceGrant",
                                "ns/g",
                                "",
                                "from: [{group: '*', kind: Profile, namespace: '*'}], to: [{group: solar.opendefense.cloud, kind: target}]")));

        assertThat(warnings(empty)).contains("NoEffect spec.from");
        assertThat(warnings(wildcard)).isEqualTo("NoEffect spec.from[0], NoEffect spec.to[0]");
    }

    @Test
    void anEmptySelectorWarnsWithTheNumberOfMatches() {
        Snapshot fleet =
                Fleet.of(target("ns/a", "") + target("ns/b", "") + target("other/c", "") + release("ns/r", ""));

        Verdict verdict = rules.validate(fleet, created(profile("ns/p", "r", "{}")));

        assertThat(verdict.warnings().getFirst().message())
                .isEqualTo("selects every Target that the Profile can access, currently 2");
    }

    @Test
    void aMisspelledFieldIsWarnedAbout() {
        Verdict verdict = validate(created(object("Profile", "ns/p", "", "targetSelectr: {}, releaseRef: {name: r}")));

        assertThat(warnings(verdict)).contains("UnknownField spec.targetSelectr");
    }

    @Test
    void rulesThatNeedNoStoreDecideWhileItIsNotSynced() {
        Snapshot unsynced = Fleet.empty().with(SolarKinds.COMPONENT_VERSION, Completeness.NOT_SYNCED);
        Change denied = updated(release("ns/r", "uniqueName: a"), release("ns/r", "uniqueName: b"));
        Change allowed = created(release("ns/r", "uniqueName: a"));

        assertThat(errors(rules.validate(unsynced, denied))).isEqualTo("Immutable spec.uniqueName");
        assertThat(warnings(rules.validate(unsynced, allowed))).isEqualTo("NotComputed ");
    }

    /** Returns the warnings for deleting a stored object. */
    private String deleting(String stored, Kind<?> kind, String key) {
        Snapshot fleet = Fleet.of(stored);
        Change delete = new Change.Delete(fleet.find(kind, Fleet.key(key)).orElseThrow());
        ResolvedFleet overlay = new ResolvedFleet(fleet, RolloutPolicy.DEFAULT).with(ChangeSet.of(delete));
        Verdict verdict = rules.validate(overlay.snapshot(), delete);
        return verdict.warnings().stream().map(Problem::message).collect(Collectors.joining(", "));
    }
}
