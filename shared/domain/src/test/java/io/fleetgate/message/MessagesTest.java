package io.fleetgate.message;

import static io.fleetgate.fixture.Yaml.binding;
import static io.fleetgate.fixture.Yaml.labelledRelease;
import static io.fleetgate.fixture.Yaml.object;
import static io.fleetgate.fixture.Yaml.registry;
import static io.fleetgate.fixture.Yaml.release;
import static io.fleetgate.fixture.Yaml.target;
import static io.fleetgate.fixture.Yaml.version;
import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.dryrun.report.ExplanationText;
import io.fleetgate.fixture.Fleet;
import io.fleetgate.fixture.Golden;
import io.fleetgate.fixture.SettlingFleet;
import io.fleetgate.rollout.explain.TargetExplanation;
import io.fleetgate.rollout.resolution.Rejection;
import io.fleetgate.rollout.resolution.RejectionReason;
import io.fleetgate.rollout.resolution.ResolvedFleet;
import io.fleetgate.rollout.resolution.RolloutPolicy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** User-facing messages match the golden files, and every reason has an example. */
class MessagesTest {
    private static final String REJECTED = target("ns/t", "")
            + version("ns/cv", "")
            + release("ns/low", "uniqueName: k, priority: 1")
            + release("ns/high", "uniqueName: k, priority: 5")
            + release("ns/tied", "uniqueName: k, priority: 5")
            + labelledRelease("ns/mesh", "c: mesh", "uniqueName: mesh, priority: 9")
            + release("ns/repels", "uniqueName: a, antiAffinity: {matchLabels: {c: mesh}}")
            + release("ns/jealous", "uniqueName: j, priority: 7, antiAffinity: {matchLabels: {c: dns}}")
            + labelledRelease("ns/repelled", "c: dns", "uniqueName: d, priority: 7")
            + release("ns/invalid", "uniqueName: i, antiAffinity: {matchExpressions: [{key: c, operator: Bogus}]}")
            + release("ns/nameless", "")
            + release("ns/no-version", "uniqueName: v").replace("name: cv", "name: gone")
            + release("ns/not-granted", "uniqueName: g").replace("name: cv", "name: cv, namespace: catalog")
            + version("other/cv", "f")
            + release("other/foreign", "")
            + Stream.of(
                            "low",
                            "high",
                            "tied",
                            "mesh",
                            "repels",
                            "jealous",
                            "repelled",
                            "invalid",
                            "nameless",
                            "no-version",
                            "not-granted",
                            "absent")
                    .map(name -> binding("ns/" + name, "{name: t}", name))
                    .collect(Collectors.joining())
            + binding("other/foreign", "{name: t, namespace: ns}", "foreign");

    @Test
    void admissionMessagesMatchTheGoldenFile() throws IOException {
        assertPrinted("admission", ProblemExamples.admission());
    }

    @Test
    void planningMessagesMatchTheGoldenFile() throws IOException {
        assertPrinted("planning", ProblemExamples.planning());
    }

    @Test
    void impactMessagesMatchTheGoldenFile() throws IOException {
        assertPrinted("consequences", ImpactExamples.all());
    }

    @Test
    void parseErrorsMatchTheGoldenFile() throws IOException {
        assertPrinted("reading", ProblemExamples.reading());
    }

    @Test
    void renderingMessagesMatchTheGoldenFile() throws IOException {
        assertPrinted("rendering", RenderingExamples.all());
    }

    @Test
    void dryRunMessagesMatchTheGoldenFile() throws IOException {
        assertPrinted("dry-run", DryRunExamples.all());
    }

    @Test
    void tenantMessagesMatchTheGoldenFile() throws IOException {
        assertPrinted("tenants", TenantExamples.all());
    }

    @Test
    void rejectionMessagesMatchTheGoldenFile() throws IOException {
        ResolvedFleet fleet = new ResolvedFleet(Fleet.of(REJECTED), RolloutPolicy.DEFAULT);

        Golden.assertPrinted(
                "messages/rejections.txt", ExplanationText.write(TargetExplanation.of(fleet, Fleet.key("ns/t"), 20)));
    }

    @Test
    void tagCleanupMessagesMatchTheGoldenFile() throws IOException {
        String own = chart("{name: deploy}");
        String elsewhere = registry("ns/deploy", "").replace("registry.example.test", "other.example.test");
        String text = "# no grant for charts\n" + cleanup(chart("{name: deploy, namespace: prov}"))
                + "\n# a registry that does not exist\n" + cleanup(own)
                + "\n# a registry of another host\n" + cleanup(elsewhere + own);

        Golden.assertPrinted("messages/cleanup.txt", text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void noGoldenFileIsUnused() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/golden/messages"))) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .containsExactlyInAnyOrder(
                            "admission.txt",
                            "cleanup.txt",
                            "consequences.txt",
                            "dry-run.txt",
                            "planning.txt",
                            "reading.txt",
                            "rejections.txt",
                            "rendering.txt",
                            "tenants.txt");
        }
    }

    @Test
    void everyReasonOfAProblemHasAnExample() {
        assertThat(problems().map(Problem::reason).collect(Collectors.toCollection(() -> EnumSet.noneOf(Reason.class))))
                .isEqualTo(EnumSet.allOf(Reason.class));
    }

    @Test
    void everyReasonOfARejectionHasAnExample() {
        ResolvedFleet fleet = new ResolvedFleet(Fleet.of(REJECTED), RolloutPolicy.DEFAULT);

        assertThat(fleet.target(Fleet.key("ns/t")).resolution().rejected().stream()
                        .map(Rejection::reason)
                        .collect(Collectors.toCollection(() -> EnumSet.noneOf(RejectionReason.class))))
                .isEqualTo(EnumSet.allOf(RejectionReason.class));
    }

    @Test
    void everyMessageIsOneLineAndEveryErrorHasAFix() {
        assertThat(problems().filter(problem -> !problem.message().equals(RenderingExamples.OWN_WORDS)))
                .allSatisfy(problem -> assertThat(
                                problem.isError() || !problem.fix().isEmpty()
                                        ? List.of(problem.message(), problem.fix())
                                        : List.of(problem.message()))
                        .allSatisfy(text ->
                                assertThat(text).isNotBlank().hasLineCount(1).doesNotEndWith(".")));
    }

    private static String chart(String registry) {
        return object(
                "RenderArtifact",
                "ns/chart",
                "",
                "baseURL: registry.example.test, repository: r, tag: t, renderTaskRef: x, registryRef: " + registry);
    }

    /** Returns the condition of a deleted RenderArtifact. */
    private static String cleanup(String fleet) {
        return SettlingFleet.of(fleet)
                        .snapshot()
                        .list(SolarKinds.RENDER_ARTIFACT)
                        .iterator()
                        .next()
                        .status()
                        .at("/conditions/0/message")
                        .asText()
                + "\n";
    }

    static Stream<Problem> problems() {
        return Stream.of(
                        ProblemExamples.admission(),
                        ProblemExamples.planning(),
                        ImpactExamples.all(),
                        ProblemExamples.reading(),
                        RenderingExamples.all(),
                        TenantExamples.all(),
                        DryRunExamples.all())
                .flatMap(List::stream)
                .flatMap(example -> example.problems().stream());
    }

    private static void assertPrinted(String name, List<Example> examples) throws IOException {
        assertThat(examples)
                .allSatisfy(example ->
                        assertThat(example.problems()).as(example.title()).isNotEmpty());
        String text = examples.stream().map(Example::print).collect(Collectors.joining());
        Golden.assertPrinted("messages/" + name + ".txt", text.getBytes(StandardCharsets.UTF_8));
    }
}
