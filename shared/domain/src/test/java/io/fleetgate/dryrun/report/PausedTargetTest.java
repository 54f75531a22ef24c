package io.fleetgate.dryrun.report;

import static io.fleetgate.dryrun.report.PlanChecks.messages;
import static io.fleetgate.dryrun.report.PlanChecks.valid;
import static io.fleetgate.fixture.KyvernoFleet.BASE;
import static io.fleetgate.fixture.KyvernoFleet.delivered;
import static io.fleetgate.fixture.KyvernoFleet.prodA;
import static io.fleetgate.fixture.KyvernoFleet.target;
import static io.fleetgate.fixture.KyvernoFleet.through;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.api.solar.RenderTaskSpec;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.api.solar.status.TargetStatus;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.dryrun.authz.CallerPermissions;
import io.fleetgate.dryrun.plan.Plan;
import io.fleetgate.dryrun.plan.TargetPlan;
import io.fleetgate.fixture.AddOns;
import io.fleetgate.fixture.DryRuns;
import io.fleetgate.fixture.Fleet;
import io.fleetgate.fixture.Reports;
import io.fleetgate.fixture.SettlingFleet;
import io.fleetgate.fixture.Yaml;
import io.fleetgate.rollout.chart.UnpushedTask;
import io.fleetgate.rollout.chart.artifact.RenderIndexes;
import io.fleetgate.rollout.chart.task.TaskType;
import io.fleetgate.rollout.explain.TargetExplanation;
import io.fleetgate.rollout.resolution.ResolvedFleet;
import io.fleetgate.rollout.resolution.RolloutPolicy;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The target {@code prod-a} was paused while it ran version 1.0.0. */
class PausedTargetTest {
    private static final String USUAL_TAG = "v0.0.1-aa03cd1d";

    private final SettlingFleet fleet = delivered(SettlingFleet.of(BASE)).apply(prodA(true));

    @Test
    void pausingRendersNothingAndTheTargetStaysReady() {
        assertThat(releaseTags())
                .hasSize(4)
                .allSatisfy((_, tag) -> assertThat(tag).isEqualTo(USUAL_TAG));
        assertThat(TargetStatus.of(fleet.snapshot()
                                .find(SolarKinds.TARGET, Fleet.key("ns/prod-a"))
                                .orElseThrow()
                                .status())
                        .conditions())
                .extracting(condition -> condition.type() + "=" + condition.status() + "/" + condition.reason())
                .contains("Ready=True/Paused", "ReleasesRendered=False/Paused");
    }

    @Test
    void aPlanListsTheChangesThatWaitAndDoesNotCountThem() throws IOException {
        Plan plan = plan(through("production"));

        assertThat(Reports.shortText(plan))
                .startsWith("changed: 0 targets gain, 2 switch, 0 lose, 1 is paused; app 1.0.0 → 2.0.0 on 2 targets\n")
                .contains("paused  switch app 1.0.0 → 2.0.0 on 1 target after unpausing\n    targets: ns/prod-a\n");
        assertThat(messages(plan, Reason.TARGETS_PAUSED))
                .containsExactly("changes app only after unpausing on 1 target: ns/prod-a");
        JsonNode json = valid("plan", Reports.json(plan, Deadline.UNLIMITED));
        assertThat(json.at("/targets/1/change").asText()).isEqualTo("unchanged");
        assertThat(json.at("/targets/1/waiting/change").asText()).isEqualTo("switch");
        assertThat(json.at("/waiting/0/text").asText()).isEqualTo("app 1.0.0 → 2.0.0 on 1 target");
    }

    @Test
    void nothingWaitsAfterARollback() {
        delivered(fleet.apply(through("production")));

        assertThat(TargetPlan.waiting(plan(through("canary")).targets())).isEmpty();
    }

    @Test
    void anEditedComponentVersionGoesToAnotherTagThatOutlastsThePause() {
        delivered(fleet.apply(AddOns.version("v1", "1.0.1")));
        assertThat(releaseTags())
                .containsEntry("prod-a", USUAL_TAG)
                .containsEntry("prod-b", USUAL_TAG + "-4c4401725041c8fc");
        assertThat(plan(prodA(false)).summary())
                .isEqualTo("0 targets gain, 1 switches, 0 lose; app 1.0.0 → 1.0.1 on 1 target");

        delivered(fleet.apply(prodA(false)));
        assertThat(releaseTags())
                .containsEntry("prod-a", USUAL_TAG)
                .containsEntry("prod-b", USUAL_TAG + "-4c4401725041c8fc");
    }

    @Test
    void anUpgradeIsNoDowngradeIfTheChartHasItsOwnVersion() {
        delivered(fleet.apply(prodA(false) + AddOns.version("v1", "1.13.0", "repository: r.example/app, tag: 3.3.0")))
                .apply(prodA(true));
        delivered(fleet.apply(AddOns.version("v1", "1.14.0", "repository: r.example/app, tag: 3.4.0")));

        assertThat(plan(prodA(false)).summary()).endsWith("app unknown → 1.14.0 on 1 target (chart 3.3.0 → 3.4.0)");
    }

    /** The first patch leaves only the field. The second gives the task that release 0.2.0 stored. */
    @ParameterizedTest
    @ValueSource(strings = {"release: {chart: {description: other}}", "componentVersionRef: null"})
    void theRunningVersionIsFoundByEitherFormOfTheTask(String patch) {
        delivered(fleet.apply(prodA(false) + AddOns.version("v1", "1.13.0", "repository: r.example/app, tag: 3.3.0")))
                .apply(prodA(true));
        fleet.meanwhile(fleet.snapshot().list(SolarKinds.RENDER_TASK).stream()
                .filter(task -> !TaskType.isBootstrap(task.spec()))
                .map(task -> Yaml.object("RenderTask", task.key().toString(), "", patch))
                .collect(Collectors.joining()));

        assertThat(plan(prodA(false) + AddOns.release("one", "v2", "")).summary())
                .contains("app 1.13.0 → 2.0.0 on 4 targets");
    }

    @Test
    void aNewTargetSharesTheFrozenTagUnlessItsContentIsUnknown() {
        fleet.apply(target("new-1", "env: prod", ""));
        fleet.delete(fleet.snapshot().lookup(RenderIndexes.TASKS_BY_TARGET, Fleet.key("ns/prod-a")).stream()
                .map(task -> "RenderTask " + task.key())
                .toArray(String[]::new));
        fleet.apply(target("new-2", "env: prod", ""));

        assertThat(releaseTags().get("new-1")).isEqualTo(USUAL_TAG);
        assertThat(releaseTags().get("new-2")).startsWith(USUAL_TAG + "-");
        assertThat(Reports.shortText(plan(prodA(false)))).contains("rendering resumes on 1 target");
    }

    @Test
    void itsChartsOutliveTheReleaseAndARecreatedOneDoesNotOverwriteThem() {
        delivered(fleet.delete("Profile ns/one", "Release ns/one"));
        assertThat(fleet.names(SolarKinds.RELEASE)).containsExactly("two");
        assertThat(fleet.snapshot().list(SolarKinds.RENDER_ARTIFACT))
                .anyMatch(artifact -> artifact.spec().tag().equals(USUAL_TAG));
        assertThat(messages(plan(prodA(false)), Reason.TARGETS_LOSE))
                .containsExactly("undeploys app on 1 target: ns/prod-a");

        fleet.apply(AddOns.release("one", "v2", "") + Yaml.profile("ns/one", "one", "{}"));
        assertThat(releaseTags().get("prod-b")).startsWith(USUAL_TAG + "-");
    }

    @Test
    void thePlanOfUnpausingHasEverythingThatWasHeldBack() throws IOException {
        delivered(fleet.apply(AddOns.release("one", "v1", "priority: 1, targetNamespace: other")
                + target("prod-a", "env: prod, k8s: '1.35'", "paused: true, userdata: {a: 1}")));

        Plan plan = plan(target("prod-a", "env: prod, k8s: '1.35'", "userdata: {a: 1}"));

        assertThat(Reports.shortText(plan))
                .contains(
                        "switch  app 1.0.0 on 1 target (targetNamespace none → other)",
                        "switch  userdata changes on 1 target");
        assertThat(messages(plan, Reason.TARGETS_REINSTALL))
                .containsExactly("uninstalls and reinstalls app on 1 target because its targetNamespace changes");
        JsonNode explanation = valid(
                "explanation", ExplanationJson.write(TargetExplanation.of(resolved(), Fleet.key("ns/prod-a"), 0)));
        assertThat(explanation.at("/waiting/0/changed")).hasToString("[\"targetNamespace\"]");
    }

    @Test
    void targetsThatWerePausedAtDifferentVersionsAreReportedApart() {
        String prodB = target("prod-b", "env: prod, k8s: '1.35'", "paused: %s");
        delivered(fleet.apply(AddOns.version("v1", "1.0.1"))).apply(prodB.formatted(true));
        delivered(fleet.apply(AddOns.version("v1", "1.0.2")));

        assertThat(plan(prodA(false) + prodB.formatted(false)).summary())
                .endsWith("app 1.0.0 → 1.0.2 on 1 target; app 1.0.1 → 1.0.2 on 1 target");
    }

    @Test
    void theRendererPushesNothingForIt() {
        fleet.apply(prodA(false)).apply(through("production")).apply(prodA(true));

        List<RenderIndexes.LocalTag> tags = UnpushedTask.tagsOf(fleet.snapshot(), Fleet.key("ns/prod-a"));

        assertThat(UnpushedTask.of(fleet.snapshot(), tags.getFirst()))
                .extracting(task -> task.task().spec().ownerName())
                .containsExactlyInAnyOrder("canary", "prod-b");
    }

    @Test
    void deletingItFinishes() {
        Plan plan = fleet.plan("", List.of("Target ns/prod-a"));

        assertThat(plan.summary()).isEqualTo("0 targets gain, 0 switch, 1 loses");
        assertThat(fleet.names(SolarKinds.TARGET)).containsExactly("canary", "old", "prod-b");
        assertThat(releaseTags()).doesNotContainKey("prod-a");
    }

    @Test
    void theBlastRadiusCountsALossWhenTheTargetsAreUnpaused() {
        String narrowed = Yaml.profile("ns/one", "one", "{matchLabels: {env: canary}}");
        delivered(fleet.apply(many(false))).apply(many(true));
        assertThat(messages(plan(narrowed), Reason.BLAST_RADIUS)).isEmpty();

        fleet.apply(narrowed);
        assertThat(messages(plan(many(false)), Reason.BLAST_RADIUS))
                .singleElement()
                .asString()
                .startsWith("together, the documents undeploy Release ns/one on 30 of the 31 targets");
    }

    private static String many(boolean isPaused) {
        return IntStream.range(0, 30)
                .mapToObj(i -> target("t" + i, "env: prod", "paused: " + isPaused))
                .collect(Collectors.joining());
    }

    /** The tag of each target's release chart. */
    private Map<String, String> releaseTags() {
        return fleet.snapshot().list(SolarKinds.RENDER_TASK).stream()
                .map(FleetObject::spec)
                .filter(task -> !TaskType.isBootstrap(task))
                .collect(Collectors.toMap(RenderTaskSpec::ownerName, RenderTaskSpec::tag));
    }

    private Plan plan(String documents) {
        return DryRuns.plan(fleet.snapshot(), CallerPermissions.EVERYTHING, documents, Map.of());
    }

    private ResolvedFleet resolved() {
        return new ResolvedFleet(fleet.snapshot(), RolloutPolicy.DEFAULT);
    }
}
