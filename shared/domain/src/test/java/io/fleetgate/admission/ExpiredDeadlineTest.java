package io.fleetgate.admission;

import static io.fleetgate.fixture.Yaml.profile;
import static io.fleetgate.fixture.Yaml.release;
import static io.fleetgate.fixture.Yaml.target;
import static io.fleetgate.fixture.Yaml.version;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.rule.policy.RulePolicy;
import io.fleetgate.core.store.Change;
import io.fleetgate.core.store.ChangeSet;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.fixture.Fleet;
import io.fleetgate.rollout.resolution.ResolvedFleet;
import io.fleetgate.rollout.resolution.RolloutPolicy;
import org.junit.jupiter.api.Test;

/** Admission when the deadline passes before the impact is computed. */
class ExpiredDeadlineTest {
    private static final Snapshot FLEET = Fleet.of(version("ns/cv", "k")
            + release("ns/r", "")
            + profile("ns/p", "r", "{matchLabels: {env: prod}}")
            + target("ns/a", "env: prod"));

    @Test
    void aTargetIsDecidedBecauseItCannotExceedTheBlastRadius() {
        Verdict verdict = validate(target("ns/a", "env: test"));

        assertThat(verdict).isInstanceOf(Verdict.Allowed.class);
        assertThat(verdict.warnings())
                .filteredOn(warning -> warning.reason() == Reason.NOT_COMPUTED)
                .extracting(warning -> warning.fix())
                .containsExactly("use the dry-run service, which has a longer timeout");
    }

    @Test
    void aProfileIsUndecidableBecauseItMightExceedTheBlastRadius() {
        assertThatThrownBy(() -> validate(profile("ns/p", "r", "{matchLabels: {env: test}}")))
                .isInstanceOf(UndecidableException.class);
    }

    private static Verdict validate(String yaml) {
        FleetObject<?> after = Fleet.object(yaml);
        FleetObject<?> before = FLEET.find(after.kind(), after.key()).orElseThrow();
        Change change = new Change.Update(before, after);
        ResolvedFleet base = new ResolvedFleet(FLEET, RolloutPolicy.DEFAULT, () -> true);
        ResolvedFleet overlay = base.over(FLEET.with(ChangeSet.of(change)));
        return new AdmissionRules(RulePolicy.DEFAULT).validate(base, overlay, overlay, change);
    }
}
