package io.fleetgate.rollout.selection;

import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.api.solar.ProfileSpec;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.fixture.Fleet;
import io.fleetgate.fixture.Yaml;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TargetFilterTest {
    private static final String STAGES =
            "stages: [{name: canary, selector: {matchLabels: {ring: canary}}}, {name: production, selector: {matchLabels: {env: prod}}}]";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        atLeast: '1.10'                  | 1.9                  | OutOfRange
        atLeast: '1.9'                   | 1.10                 | Bound
        atLeast: '1.33.4'                | v1.33.4-eks-1a2b3c   | Bound
        atLeast: '1.34'                  | v1.33.99-gke.1286000 | OutOfRange
        atLeast: 'v1.30', below: '1.31'  | v1.30.2_k3s1         | Bound
        atLeast: '1.33.1'                | 1.33                 | OutOfRange
        below: '1.34'                    | 1.34.0               | OutOfRange
        below: '2'                       | 1.99.99              | Bound
        atLeast: '1.34'                  | 133                  | UnknownVersion
        atLeast: '1.34'                  | 1-35                 | UnknownVersion
        atLeast: '1.34'                  | 1.35.x               | UnknownVersion
        atLeast: '1.34'                  | 1.99999999999        | UnknownVersion
        atLeast: '1.34'                  | ''                   | UnknownVersion
        """)
    void aLabelIsComparedNumberByNumber(String bounds, String label, String expected) {
        Selection selection =
                filter("targetVersions: [{key: k8s, " + bounds + "}]").decide(Map.of("k8s", label));

        assertThat(selection.getClass().getSimpleName()).isEqualTo(expected);
    }

    @Test
    void aTargetBelongsToTheFirstStageThatMatches() {
        TargetFilter filter = filter("rollout: {through: canary, " + STAGES + "}");

        assertThat(filter.decide(Map.of("ring", "canary", "env", "prod"))).isEqualTo(new Selection.Bound("canary"));
        assertThat(filter.decide(Map.of("env", "prod"))).isEqualTo(new Selection.LaterStage("production"));
        assertThat(filter.decide(Map.of())).isEqualTo(new Selection.NoStage());
    }

    @Test
    void withoutThroughNoStageIsReached() {
        assertThat(filter("rollout: {" + STAGES + "}").decide(Map.of("ring", "canary")))
                .isEqualTo(new Selection.LaterStage("canary"));
    }

    @Test
    void anUnknownVersionKeepsBindingsOnlyIfNothingElseRulesThemOut() {
        TargetFilter filter = filter(
                "targetVersions: [{key: k8s, atLeast: '1.34'}, {key: os, below: '5'}], rollout: {through: canary, "
                        + STAGES + "}");

        assertThat(filter.decide(Map.of("ring", "canary", "os", "4.1")).keepsBindings())
                .isTrue();
        assertThat(filter.decide(Map.of("ring", "canary", "os", "5.0")).keepsBindings())
                .isFalse();
        assertThat(filter.decide(Map.of("env", "prod", "os", "4.1")).keepsBindings())
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        targetVersions: [{key: k, atLeast: '1.10', below: '1.9'}]     | spec.targetVersions[0].below: the range is empty, because no version is below 1.9 and at least 1.10; set below to the first version that must not match
        targetVersions: [{key: k, atLeast: '1.34', below: '1.34.0'}]  | spec.targetVersions[0].below: the range is empty
        targetVersions: [{key: k, atLeast: '>1.33'}]                  | spec.targetVersions[0].atLeast: ">1.33" is not a version; write up to three numbers
        targetVersions: [{key: k, below: '1.34.0-rc.1'}]              | spec.targetVersions[0].below: "1.34.0-rc.1" is not a version
        targetVersions: [{key: k}]                                    | spec.targetVersions[0]: has no bound; set atLeast, below or both
        targetVersions: [{below: '2'}]                                | spec.targetVersions[0].key: must be set
        targetVersions: [{key: 'a b', below: '2'}]                    | spec.targetVersions[0].key: "a b" is not a valid label key
        targetVersions: [{key: k, atLeast: '1'}, {key: k, below: '2'}] | spec.targetVersions[1].key: "k" already has a range; put atLeast and below in one entry
        rollout: {through: a}                                         | spec.rollout.stages: has no stage
        rollout: {stages: [{name: a, selector: {matchLabels: {k: v}}}, {name: a}]} | spec.rollout.stages[1].name: "a" is also the name of spec.rollout.stages[0]; give each stage its own name
        rollout: {stages: [{name: a, selector: {matchLabels: {k: v}}}, {name: b}], through: c} | spec.rollout.through: "c" is not a stage; use one of a, b, or remove the field to bind no stage
        rollout: {stages: [{name: a}, {name: b}]}                     | spec.rollout.stages[0].selector: selects every remaining Target, so the later stages would be empty; add a selector
        rollout: {stages: [{name: a, selector: {}}, {name: b}]}       | spec.rollout.stages[0].selector: selects every remaining Target
        rollout: {stages: [{}]}                                       | spec.rollout.stages[0].name: must be set
        rollout: {stages: [{name: Prod}]}                             | spec.rollout.stages[0].name: "Prod" is not a DNS label
        rollout: {stages: [{name: a, selector: {matchExpressions: [{key: k, operator: In}]}}]} | spec.rollout.stages[0].selector.matchExpressions[0].values: In needs at least one value
        """)
    void anErrorNamesTheFieldTheCauseAndTheFix(String fields, String expected) {
        assertThat(errors(fields)).singleElement().asString().startsWith(expected);
    }

    @Test
    void listsAreLimited() {
        assertThat(errors("targetVersions: [" + "{}, ".repeat(9) + "], rollout: {stages: [" + "{}, ".repeat(21) + "]}"))
                .containsExactly(
                        "spec.targetVersions: has 9 ranges; use at most 8",
                        "spec.rollout.stages: has 21 stages; use at most 20");
    }

    private static List<String> errors(String fields) {
        return FilterParser.rolloutProblems(spec(fields)).stream()
                .map(Problem::sentence)
                .toList();
    }

    private static TargetFilter filter(String fields) {
        return (TargetFilter) FilterParser.parse(spec(fields));
    }

    private static ProfileSpec spec(String fields) {
        return SolarKinds.PROFILE
                .cast(Fleet.object(Yaml.object("Profile", "ns/p", "", fields)))
                .spec();
    }
}
