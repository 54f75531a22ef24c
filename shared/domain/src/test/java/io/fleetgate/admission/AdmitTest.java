package io.fleetgate.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.rule.policy.Mode;
import io.fleetgate.core.rule.policy.Rule;
import io.fleetgate.core.rule.policy.RulePolicy;
import io.fleetgate.core.store.Change;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.core.store.MalformedObject;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.fixture.Fleet;
import io.fleetgate.rollout.resolution.RolloutPolicy;
import java.util.List;
import org.junit.jupiter.api.Test;

class AdmitTest {
    private static final Deadline NO_TIME = () -> true;

    @Test
    void onTimeoutAChangeOfManyTargetsIsUndecidedIfBlastRadiusIsEnforced() {
        assertThatThrownBy(() -> validate(RulePolicy.DEFAULT, profile("{}"), NO_TIME))
                .isInstanceOfSatisfying(
                        UndecidableException.class,
                        undecided -> assertThat(undecided.reason()).isEqualTo("DeadlineExceeded"));
    }

    @Test
    void onTimeoutWarningsAreSkippedAndTheOtherRulesDecide() {
        RulePolicy lenient = RulePolicy.DEFAULT.with(Rule.BLAST_RADIUS, Mode.WARN);

        Verdict allowed = validate(lenient, profile("{}"), NO_TIME);
        Verdict denied = validate(RulePolicy.DEFAULT, profile("{\"matchLabels\":{\"a b\":\"c\"}}"), NO_TIME);

        assertThat(allowed).isInstanceOf(Verdict.Allowed.class);
        assertThat(reasons(allowed.warnings())).contains("NotComputed");
        assertThat(denied).isInstanceOf(Verdict.Denied.class);
    }

    @Test
    void onTimeoutAChangeOfOneTargetIsStillDecided() {
        FleetObject<?> target = object(SolarKinds.TARGET, "new", "{}");
        FleetObject<?> binding = object(
                SolarKinds.RELEASE_BINDING, "b", "{\"targetRef\":{\"name\":\"t0\"},\"releaseRef\":{\"name\":\"r\"}}");

        for (FleetObject<?> ofOneTarget : List.of(target, binding)) {
            Verdict verdict = validate(RulePolicy.DEFAULT, ofOneTarget, NO_TIME);

            assertThat(verdict).isInstanceOf(Verdict.Allowed.class);
            assertThat(reasons(verdict.warnings())).contains("NotComputed");
        }
    }

    @Test
    void aChangeWithoutImpactOnTargetsCannotTimeOut() {
        FleetObject<?> profile = profile("{}");

        Verdict verdict = new AdmissionRules(RulePolicy.DEFAULT)
                .admit(fleet(), new Change.Update(profile, profile), RolloutPolicy.DEFAULT, NO_TIME);

        assertThat(verdict).isInstanceOf(Verdict.Allowed.class);
        assertThat(reasons(verdict.warnings())).doesNotContain("NotComputed");
    }

    @Test
    void withinTheDeadlineTheImpactIsReported() {
        Verdict verdict = validate(RulePolicy.DEFAULT, profile("{}"), Deadline.UNLIMITED);

        assertThat(reasons(verdict.warnings())).contains("TargetsGain");
    }

    @Test
    void eitherOfTwoMalformedObjectsCanBeFixedOrDeletedFirst() {
        Snapshot stored = fleet().withUnreadable(malformedProfile("p")).withUnreadable(malformedProfile("other"));
        AdmissionRules rules = new AdmissionRules(RulePolicy.DEFAULT);

        Verdict fixed = rules.admit(
                stored, new Change.Update(profile("[]"), profile("{}")), RolloutPolicy.DEFAULT, Deadline.UNLIMITED);
        Verdict deleted =
                rules.admit(stored, new Change.Delete(profile("[]")), RolloutPolicy.DEFAULT, Deadline.UNLIMITED);

        assertThat(fixed).isInstanceOf(Verdict.Allowed.class);
        assertThat(reasons(fixed.warnings())).contains("NotComputed");
        assertThat(deleted).isInstanceOf(Verdict.Allowed.class);
    }

    @Test
    void deletingAReferencedObjectWarnsEvenBeforeItHasAFinalizer() {
        Verdict verdict = delete(fleet().with(rendering("{\"name\":\"r\"}")));

        assertThat(reasons(verdict.warnings())).containsExactly("StaysTerminating");
    }

    @Test
    void anObjectThatAMalformedOneMayReferenceCanBeDeleted() {
        FleetObject<?> odd = rendering("[]");

        Verdict verdict = delete(fleet().withUnreadable(new MalformedObject(odd, "odd")));

        assertThat(verdict).isInstanceOf(Verdict.Allowed.class);
        assertThat(reasons(verdict.warnings())).containsExactly("NotComputed");
    }

    /** Deletes a Registry that has no finalizer. */
    private static Verdict delete(Snapshot stored) {
        FleetObject<?> registry = object(SolarKinds.REGISTRY, "r", "{\"hostname\":\"r.example.com\"}");
        return new AdmissionRules(RulePolicy.DEFAULT)
                .admit(stored.with(registry), new Change.Delete(registry), RolloutPolicy.DEFAULT, Deadline.UNLIMITED);
    }

    private static FleetObject<?> rendering(String registry) {
        return object(SolarKinds.TARGET, "rendering", "{\"renderRegistryRef\":" + registry + "}");
    }

    private static Verdict validate(RulePolicy policy, FleetObject<?> created, Deadline deadline) {
        return new AdmissionRules(policy).admit(fleet(), new Change.Create(created), RolloutPolicy.DEFAULT, deadline);
    }

    private static List<String> reasons(List<Problem> problems) {
        return problems.stream().map(problem -> problem.reason().wireName()).toList();
    }

    /** Ten targets, and the release that the Profile names. */
    private static Snapshot fleet() {
        Snapshot fleet = Fleet.empty();
        for (int i = 0; i < 10; i++) {
            fleet = fleet.with(object(SolarKinds.TARGET, "t" + i, "{}"));
        }
        return fleet.with(object(SolarKinds.COMPONENT_VERSION, "cv", "{\"componentRef\":{\"name\":\"kyverno\"}}"))
                .with(object(SolarKinds.RELEASE, "r", "{\"componentVersionRef\":{\"name\":\"cv\"}}"));
    }

    private static FleetObject<?> profile(String selector) {
        return object(SolarKinds.PROFILE, "p", "{\"releaseRef\":{\"name\":\"r\"},\"targetSelector\":" + selector + "}");
    }

    private static MalformedObject malformedProfile(String name) {
        return new MalformedObject(object(SolarKinds.PROFILE, name, "none"), "spec must be an object");
    }

    private static FleetObject<?> object(Kind<?> kind, String name, String spec) {
        return Fleet.object("apiVersion: %s\nkind: %s\nmetadata: {namespace: ns, name: %s}\nspec: %s\n"
                .formatted(kind.apiVersion(), kind.name(), name, spec));
    }
}
