package io.fleetgate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DoctorRenderTasksTest {
    private static final String TASKS = "/apis/solar.opendefense.cloud/v1alpha1/rendertasks";
    private static final String OPERATOR = "/apis/apps/v1/namespaces/fleetgate-system/deployments/fleetgate-operator";
    private static final int PAGE = 250;

    private final FakeApiServer server = new FakeApiServer();

    @TempDir
    private Path folder;

    @Test
    void manyPagesOfTasksWithOneCauseAreOneFinding() throws IOException {
        int pages = 80;
        for (int page = 0; page < pages; page++) {
            String items = IntStream.range(page * PAGE, (page + 1) * PAGE)
                    .mapToObj(i -> task(
                            i,
                            "{'type': 'JobScheduled', 'status': 'False', 'reason': 'AuthFailed', 'message': 'chart " + i
                                    + " got 401'}"))
                    .collect(Collectors.joining(","));
            server.put(
                    page == 0 ? TASKS : TASKS + "?" + page,
                    page(items, page + 1 < pages ? String.valueOf(page + 1) : ""));
        }

        assertThat(doctor()).endsWith("""
                problem  renderTasks
                    20000 RenderTasks, such as fleet/task-0: retrying the push to r.example (AuthFailed): chart 0 got 401
                    $ kubectl describe rendertasks.solar.opendefense.cloud task-0 --namespace fleet  # the renderer continues once the cause is fixed
                """);
    }

    @ParameterizedTest
    @ValueSource(ints = {403, 404, 410})
    void aListThatFailsOnALaterPageIsUnknown(int status) throws IOException {
        server.put(TASKS, page("", "next"));
        server.fail(TASKS + "?next", status);

        assertThat(doctor())
                .contains("unknown  renderTasks\n    cannot list RenderTasks: the API server returned HTTP " + status);
    }

    @Test
    void aDisabledRendererIsNamedAsTheCause() throws IOException {
        server.put(TASKS, page(task(0, ""), ""));
        server.put(
                OPERATOR,
                "{'metadata': {'annotations': {'meta.helm.sh/release-name': 'gate'}},"
                        + " 'spec': {'template': {'spec': {'containers': [{'args': ['--renderer=false']}]}}}}");

        assertThat(doctor()).endsWith("""
                problem  renderTasks
                    RenderTask fleet/task-0: not started by any renderer within 600 seconds; the operator's renderer is disabled, so enable it or start your own
                    $ helm upgrade gate deploy/chart --namespace fleetgate-system --reuse-values --set renderer.enabled=true
                """);
    }

    @ParameterizedTest
    @CsvSource({"true, ok", "false, problem"})
    void theTaskOfAPausedTargetIsNotExpectedToStart(String paused, String result) throws IOException {
        server.put(
                "/apis/solar.opendefense.cloud/v1alpha1/targets",
                page("{'metadata': {'namespace': 'fleet', 'name': 'edge'}, 'spec': {'paused': " + paused + "}}", ""));
        String owner = "'ownerKind': 'Target', 'ownerNamespace': 'fleet', 'ownerName': 'edge', ";
        server.put(TASKS, page(task(0, "").replace("'baseURL'", owner + "'baseURL'"), ""));

        assertThat(doctor()).containsPattern(result + " +renderTasks\n");
    }

    @Test
    void aLongMessageIsCutAndStaysOnOneLine() throws IOException {
        server.put(
                TASKS,
                page(
                        task(0, "{'type': 'JobFailed', 'status': 'True', 'message': 'a\\nb" + "c".repeat(5000) + "'}"),
                        ""));

        assertThat(doctor().lines().filter(line -> line.contains("task-0: failed")))
                .singleElement()
                .satisfies(line ->
                        assertThat(line).contains("a<U+000A>b").endsWith("c...").hasSizeLessThan(700));
    }

    private String doctor() throws IOException {
        return server.run(folder, "doctor").out();
    }

    private static String page(String items, String next) {
        return "{'metadata': {'continue': '" + next + "'}, 'items': [" + items + "]}";
    }

    private static String task(int number, String condition) {
        return "{'metadata': {'namespace': 'fleet', 'name': 'task-" + number
                + "', 'creationTimestamp': '2020-01-01T00:00:00Z'},"
                + " 'spec': {'baseURL': 'r.example'}, 'status': {'conditions': [" + condition + "]}}";
    }
}
