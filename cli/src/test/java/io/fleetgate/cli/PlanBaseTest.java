package io.fleetgate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.cli.Orders.Planned;
import io.fleetgate.cluster.files.InputReader;
import io.fleetgate.core.document.Documents;
import io.fleetgate.core.document.Limits;
import io.fleetgate.dryrun.input.InputSet;
import io.fleetgate.dryrun.request.RequestBody;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pull requests, in a real git repository whose last commit is the base. */
class PlanBaseTest {

    private static final String CONFIG = CommandRun.config(
            "name: edge, namespace: shop",
            "watchedResources: {ingresses: {apiVersion: networking.k8s.io/v1, resources: ingresses, indexBy: [metadata.name]}},"
                    + " haproxyConfig: {template: \"global\\n{% for i in resources.ingresses.List() %}# {{ i.metadata.name }}"
                    + " {{ i.metadata.annotations.limit | default('unlimited') }}\\n{% endfor %}\"}");

    @TempDir
    private Path repository;

    @TempDir
    private Path elsewhere;

    private Path fleet;
    private GitRepository git;

    @BeforeEach
    void commitTheFleet() throws IOException, InterruptedException {
        fleet = Orders.write(repository.resolve("fleet"));
        git = GitRepository.init(repository);
        git.commit();
    }

    @Test
    void aDeletedFileIsADeletionForEveryKindOfBase() throws IOException {
        Files.delete(fleet.resolve("profiles/till.yaml"));
        String file = CommandRun.write(
                elsewhere,
                "all.yaml",
                String.join("---\n", Orders.CATALOG, Orders.TARGETS, Orders.profile("till", "large")));

        for (Object base : List.of("main", Orders.write(elsewhere.resolve("old")), file)) {
            assertThat(Orders.plan("-f", fleet, "--base", base).targets()).containsExactly("city lose");
        }
    }

    @Test
    void aDeletedDirectoryMayStillBeNamed() throws IOException, InterruptedException {
        git.run("rm", "-r", "fleet");

        Planned plan = plan();

        assertThat(plan.targets()).contains("city lose");
        assertThat(plan.notes()).contains("counts as deleted");
    }

    @Test
    void aPathThatNeverExistedIsAUsageError() {
        CommandRun run = Orders.run("plan", "-f", repository.resolve("flete"), "--base", "main");

        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).contains("flete does not exist in the working tree or at main");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kustomize.toolkit.fluxcd.io/prune: disabled",
                "argocd.argoproj.io/sync-options: 'Validate=false,Prune=false'",
                "helm.sh/resource-policy: keep"
            })
    void anObjectThatOptsOutOfPruningStays(String annotation) throws IOException, InterruptedException {
        CommandRun.write(
                fleet,
                "profiles/till.yaml",
                Orders.profile("till", "large").replace("labels: {}", "annotations: {" + annotation + "}"));
        git.commit();
        Files.delete(fleet.resolve("profiles/till.yaml"));

        assertThat(plan().verdict()).isEqualTo("unchanged");
        assertThat(plan().notes()).contains("protected from pruning", "Profile shop/till");
    }

    @Test
    void aRemovedNamespaceDeletesItsObjects() throws IOException, InterruptedException {
        CommandRun.write(fleet, "namespace.yaml", "{apiVersion: v1, kind: Namespace, metadata: {name: shop}}");
        git.commit();
        Files.delete(fleet.resolve("namespace.yaml"));

        assertThat(plan().targets()).contains("city lose");
    }

    @Test
    void aRenamedFileChangesNothing() throws IOException {
        Files.move(fleet.resolve("profiles/till.yaml"), fleet.resolve("renamed.yml"));

        assertThat(plan().verdict()).isEqualTo("unchanged");
    }

    @Test
    void aRenamedObjectIsDeletedAndCreated() throws IOException {
        CommandRun.write(fleet, "profiles/till.yaml", Orders.profile("other", "small"));

        assertThat(plan().targets()).containsExactly("city lose", "village gain");
    }

    @Test
    void aDirectoryThatTheBaseLacksIsNew() throws IOException {
        CommandRun.write(repository, "more/a.yaml", Orders.profile("other", "small"));

        Planned plan = Orders.plan("-f", fleet, "-f", repository.resolve("more"), "--base", "main");

        assertThat(plan.targets()).containsExactly("village gain");
        assertThat(plan.notes()).contains("counts as new");
    }

    @Test
    void anObjectThatIsAlreadyGoneIsANote() throws IOException {
        Files.delete(fleet.resolve("profiles/till.yaml"));

        Planned plan = Orders.plan("-f", fleet, "--base", "main", "--with", fleet);

        assertThat(plan.verdict()).isEqualTo("unchanged");
        assertThat(plan.notes()).contains("not found in the fleet: Profile shop/till");
    }

    @Test
    void aRemovedObjectMayAlsoBeNamedByDelete() throws IOException {
        Files.delete(fleet.resolve("profiles/till.yaml"));

        assertThat(Orders.plan("-f", fleet, "--base", "main", "--delete", "Profile/shop/till")
                        .targets())
                .containsExactly("city lose");
    }

    @Test
    void aLabelThatTheChangeRemovesIsRemovedAndOneThatOnlyTheClusterHasStays() throws IOException {
        CommandRun.write(fleet, "targets.yaml", Orders.TARGETS.replace("{size: large}", "{}"));
        CommandRun.write(
                Orders.write(elsewhere),
                "targets.yaml",
                Orders.TARGETS.replace("size: large", "size: large, owner: ops"));

        Planned againstCluster = Orders.plan("-f", fleet, "--base", "main", "--with", elsewhere);

        assertThat(plan().targets()).containsExactly("city lose");
        assertThat(againstCluster.targets()).containsExactly("city lose");
        assertThat(againstCluster.json().path("objects").findValues("labels"))
                .anyMatch(labels -> labels.toString().equals("{\"owner\":\"ops\"}"));
    }

    @Test
    void watchedObjectsAreDeletedAndLoseRemovedAnnotations() throws IOException, InterruptedException {
        CommandRun.write(fleet, "edge.yaml", CONFIG);
        CommandRun.write(fleet, "a.yaml", CommandRun.ingress("name: a, annotations: {limit: ten}", "a.example"));
        CommandRun.write(fleet, "b.yaml", CommandRun.ingress("name: b, annotations: {limit: two}", "b.example"));
        git.commit();
        CommandRun.write(fleet, "a.yaml", CommandRun.ingress("name: a, annotations: {other: x}", "a.example"));
        Files.delete(fleet.resolve("b.yaml"));

        assertThat(Orders.run("plan", "-f", fleet, "--base", "main", "-n", "shop", "-o", "diff")
                        .out())
                .contains("-# a ten", "+# a unlimited", "-# b two");
    }

    @Test
    void relabellingAThousandTargetsWithTwentyAddOnsWarnsOfTheBlastRadius() throws IOException, InterruptedException {
        String targets = IntStream.range(0, 1_000)
                .mapToObj(i -> Orders.target("t" + i, "{size: large, region: eu, zone: a, tier: edge, owner: ops}"))
                .collect(Collectors.joining("---\n"));
        String values = IntStream.range(0, 100)
                .mapToObj("setting%d: enabled"::formatted)
                .collect(Collectors.joining(", ", "{", "}"));
        for (int i = 0; i < 20; i++) {
            CommandRun.write(
                    fleet,
                    "add-on-" + i + ".yaml",
                    Orders.object(
                                    "Release",
                                    "r" + i,
                                    "{}",
                                    "{componentVersionRef: {name: till-1}, uniqueName: u" + i + ", values: " + values
                                            + "}")
                            + "---\n"
                            + Orders.profile("p" + i, i == 0 ? "large" : "small")
                                    .replace("name: till", "name: r" + i));
        }
        CommandRun.write(fleet, "many.yaml", targets);
        git.commit();
        CommandRun.write(fleet, "many.yaml", targets.replace("large", "huge"));
        byte[] body = new RequestBody(
                        InputSet.of(InputReader.read(List.of(fleet), InputStream.nullInputStream()), "shop")
                                .files())
                .withNotes(List.of());

        CommandRun run = Orders.run("plan", "-f", fleet, "--base", "main", "--fail-on=warn", "--timeout=600");

        assertThat(run.code()).as(run.err()).isEqualTo(5);
        assertThat(run.out()).contains("together, the documents undeploy", "admission checks one object at a time");
        assertThat(Documents.read(body, Limits.DEFAULT).problems())
                .as("within the limits of a server")
                .isEmpty();
    }

    private Planned plan() throws IOException {
        return Orders.plan("-f", fleet, "--base", "main");
    }
}
