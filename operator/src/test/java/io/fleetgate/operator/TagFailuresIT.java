package io.fleetgate.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.api.solar.SolarKinds;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The registry fails to delete the tag of an unbound chart. */
@Execution(ExecutionMode.CONCURRENT)
class TagFailuresIT {
    @AutoClose
    private final BoundChart chart = new BoundChart();

    TagFailuresIT() throws Exception {}

    @Test
    @DisplayName("a failed tag deletion keeps the finalizer and reports the cause until it succeeds")
    void aTagThatCannotBeDeletedKeepsTheFinalizerUntilItCan() throws Exception {
        chart.registry().script("DELETE", 500);

        chart.unbind();

        RunningControllers.await(
                "the condition is set", () -> chart.conditions().contains("OCICleanup=False/DeleteFailed"));
        assertThat(chart.conditions()).contains("DeletionBlocked=True/HeldByFinalizer");
        assertThat(chart.artifact().at("/metadata/finalizers")).hasSize(1);

        chart.registry().unscript("DELETE");
        chart.controllers().awaitQuiet(chart::isGone);
        assertThat(chart.registry().has(BoundChart.WEB)).isFalse();
        RunningControllers.await(
                "the event is emitted",
                () -> !chart.events("OCICleanupSucceeded").isEmpty());
        assertThat(chart.events("OCICleanupFailed"))
                .singleElement()
                .asString()
                .startsWith("Warning DeleteFailed: " + chart.registry().host() + " returned HTTP 500");
    }

    @Test
    @DisplayName("changing registry errors cause no hot loop")
    void changingRegistryErrorsCauseNoHotLoop() throws Exception {
        chart.registry()
                .script(
                        "DELETE",
                        exchange -> exchange.sendResponseHeaders(
                                chart.registry().asked("DELETE") % 2 == 0 ? 500 : 503, -1));

        chart.unbind();

        RunningControllers.await(
                "it has failed some times", () -> chart.registry().asked("DELETE") >= 4);
        long writes = chart.server().calls().writes().stream()
                .filter(call -> call.request().path().endsWith("/renderartifacts/web/status"))
                .count();
        assertThat(writes).isLessThanOrEqualTo(chart.registry().asked("DELETE") + 1);
    }

    @Test
    @DisplayName("a foreign finalizer is reported once the tag is deleted")
    void foreignFinalizerIsReportedAfterTagDeletion() throws Exception {
        chart.registry().script("DELETE", 403);
        chart.server().fleet().patch(SolarKinds.RENDER_ARTIFACT, "fleet", "web", """
                metadata: {finalizers: [solar.opendefense.cloud/render-artifact-finalizer, example.com/hold]}
                """);
        chart.unbind();
        RunningControllers.await(
                "the condition is set", () -> chart.conditions().contains("OCICleanup=False/AuthFailed"));

        chart.registry().unscript("DELETE");

        chart.controllers().awaitQuiet(() -> chart.conditions().contains("OCICleanup=True/Finished"));
        assertThat(chart.artifact().at("/metadata/finalizers")).hasSize(1);
        assertThat(chart.artifact().at("/status/conditions").toString())
                .contains("example.com/hold must be removed by");
        assertThat(chart.registry().has(BoundChart.WEB)).isFalse();
    }
}
