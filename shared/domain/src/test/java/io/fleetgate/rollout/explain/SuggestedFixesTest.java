package io.fleetgate.rollout.explain;

import static io.fleetgate.fixture.Yaml.binding;
import static io.fleetgate.fixture.Yaml.grant;
import static io.fleetgate.fixture.Yaml.labelledRelease;
import static io.fleetgate.fixture.Yaml.release;
import static io.fleetgate.fixture.Yaml.target;
import static io.fleetgate.fixture.Yaml.version;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.fixture.Fleet;
import io.fleetgate.rollout.resolution.ResolvedFleet;
import io.fleetgate.rollout.resolution.RolloutPolicy;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests the suggested fix for each kind of rejection. */
class SuggestedFixesTest {
    private static final String FLEET = target("ns/t", "") + version("ns/cv", "k");

    @Test
    void aTieThatIsWonByNameIsEnough() {
        String fleet = contested("a-loser", "priority: 3", "winner", "priority: 8");

        assertThat(fixes(fleet, "ns/a-loser"))
                .containsExactly(
                        "raise spec.priority of Release ns/a-loser from 3 to 8, which ties with Release ns/winner, and its binding ns/a-loser sorts first",
                        "delete ReleaseBinding ns/winner");
    }

    @Test
    void searchStopsAtTheDeadline() {
        Snapshot fleet = Fleet.of(contested("a-loser", "priority: 3", "winner", "priority: 8"));
        AtomicInteger asked = new AtomicInteger();
        ResolvedFleet hurried = new ResolvedFleet(fleet, RolloutPolicy.DEFAULT, () -> asked.incrementAndGet() > 2);

        assertThatThrownBy(() -> TargetExplanation.of(hurried, Fleet.key("ns/t"), 20))
                .isInstanceOf(UndecidableException.class);
    }

    @Test
    void bindingThatSortsLaterNeedsAHigherPriority() {
        String fleet = contested("z-loser", "priority: 3", "winner", "priority: 8");

        assertThat(fixes(fleet, "ns/z-loser").getFirst())
                .isEqualTo("raise spec.priority of Release ns/z-loser from 3 to 9");
    }

    @Test
    void winnerWithTheMaximumPriorityIsLowered() {
        String fleet = contested("z-loser", "priority: 3", "winner", "priority: 2147483647");

        assertThat(fixes(fleet, "ns/z-loser"))
                .containsExactly(
                        "lower spec.priority of Release ns/winner from 2147483647 to 2",
                        "delete ReleaseBinding ns/winner");
        assertThat(suggestion(fleet, "ns/z-loser").note())
                .isEqualTo(
                        "raising its priority cannot help: at 2147483647, both have priority 2147483647 for unique name k; the binding name ns/winner sorts before ns/z-loser");
    }

    @Test
    void fixIncludesTheAntiAffinityThatWouldApplyNext() {
        String fleet =
                contested("loser", "priority: 1, antiAffinity: {matchLabels: {c: mesh}}", "winner", "priority: 2")
                        + labelledRelease("ns/mesh", "c: mesh", "uniqueName: mesh, priority: 2147483647")
                        + binding("ns/a-mesh", "{name: t}", "mesh");

        assertThat(fixes(fleet, "ns/loser"))
                .contains(
                        "raise spec.priority of Release ns/loser from 1 to 2, which ties with Release ns/winner, and its binding ns/loser sorts first, and remove spec.antiAffinity of Release ns/loser");
    }

    @Test
    void winnersAntiAffinityIsAttributedToTheWinner() {
        String fleet = FLEET
                + release("ns/winner", "uniqueName: w, priority: 5, antiAffinity: {matchLabels: {c: mesh}}")
                + labelledRelease("ns/loser", "c: mesh", "uniqueName: l, priority: 5")
                + binding("ns/a", "{name: t}", "winner")
                + binding("ns/b", "{name: t}", "loser");

        assertThat(fixes(fleet, "ns/b"))
                .containsExactly(
                        "raise spec.priority of Release ns/loser from 5 to 6",
                        "remove spec.antiAffinity of Release ns/winner",
                        "remove label c from Release ns/loser",
                        "delete ReleaseBinding ns/a");
    }

    @Test
    void suggestsCreatingAMissingGrant() {
        String fleet = target("ns/t", "")
                + version("other/cv", "k")
                + release("other/r", "")
                + binding("other/b", "{name: t, namespace: ns}", "r")
                + grant("ns/releasebindings-of-other", "ReleaseBinding", "third", "Target");

        FixStep step = suggestion(fleet, "other/b").fixes().getFirst().steps().getFirst();

        assertThat(step.sentence())
                .isEqualTo("create a ReferenceGrant in namespace ns from ReleaseBinding in namespace other to Target");
        assertThat(step.key()).hasToString("ns/releasebindings-of-other-2");
    }

    @Test
    void missingReleaseGetsANoteButNoVerifiedFix() {
        SuggestedFix suggestion = suggestion(FLEET + binding("ns/b", "{name: t}", "gone"), "ns/b");

        assertThat(suggestion.fixes()).isEmpty();
        assertThat(suggestion.note())
                .isEqualTo(
                        "create Release ns/gone; whether it is deployed then depends on its priority, labels and anti-affinity");
    }

    @Test
    void aReleaseThatIsBoundTwiceRunsAlready() {
        String fleet =
                FLEET + release("ns/r", "") + binding("ns/a", "{name: t}", "r") + binding("ns/b", "{name: t}", "r");

        assertThat(suggestion(fleet, "ns/b"))
                .isEqualTo(new SuggestedFix(List.of(), "Release ns/r is already accepted through binding ns/a"));
    }

    private static String contested(String loser, String loserSpec, String winner, String winnerSpec) {
        return FLEET
                + release("ns/" + loser, "uniqueName: k, " + loserSpec)
                + release("ns/" + winner, "uniqueName: k, " + winnerSpec)
                + binding("ns/" + loser, "{name: t}", loser)
                + binding("ns/" + winner, "{name: t}", winner);
    }

    private static List<String> fixes(String fleet, String binding) {
        return suggestion(fleet, binding).fixes().stream()
                .map(VerifiedFix::sentence)
                .toList();
    }

    private static SuggestedFix suggestion(String yaml, String binding) {
        ResolvedFleet fleet = new ResolvedFleet(Fleet.of(yaml), RolloutPolicy.DEFAULT);
        ObjectKey target = Fleet.key("ns/t");
        return new SuggestedFixes(fleet, target)
                .of(fleet.target(target)
                        .resolution()
                        .rejection(Fleet.key(binding))
                        .orElseThrow());
    }
}
