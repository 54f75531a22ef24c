package io.fleetgate.operator;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.operator.apiserver.Call;
import io.fleetgate.operator.apiserver.InMemoryApiServer;
import io.fleetgate.operator.provisioning.Site;
import io.fleetgate.tenancy.Tenancy;
import io.fleetgate.tenancy.TenantPolicy;
import io.fleetgate.tenancy.boundary.BoundaryObject;
import java.io.IOException;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** In multi-tenant mode, Targets are reconciled only in namespaces that have the handoff marker. */
class HandoffIT {

    private static final Tenancy MULTI = new Tenancy.Multi(Site.TRUSTED, TenantPolicy.DEFAULT.subject());
    private static final String TARGETS = "apis/solar.opendefense.cloud/v1alpha1/namespaces/$NS/targets";

    @AutoClose
    private final InMemoryApiServer server;

    @AutoClose
    private final Site site;

    HandoffIT() throws IOException {
        server = InMemoryApiServer.start();
        site = Site.of(server.clientConfig("person")).created();
        createTarget("edge");
    }

    @Test
    void targetIsNotWrittenUntilItsNamespaceHasTheMarker() {
        try (RunningControllers controllers = waiting()) {
            assertThat(writes()).isEmpty();
            assertThat(controllers.notices())
                    .containsExactly("Targets are waiting for a tenant to be provisioned in namespace " + site.name());

            mark(BoundaryObject.CORE_ROLE.objectName());

            controllers.awaitQuiet(this::isReconciled);
            assertThat(controllers.notices()).isEmpty();
        }
    }

    @Test
    void singleTenantModeNeedsNoMarker() {
        try (RunningControllers controllers = new RunningControllers(server)) {
            controllers.awaitQuiet();

            assertThat(isReconciled()).isTrue();
        }
    }

    @Test
    void markerWithAnotherRoleIsIgnored() {
        mark("mine");

        try (var _ = waiting()) {
            assertThat(writes()).isEmpty();
        }
    }

    @Test
    void targetsWaitWithoutPollingAfterTheMarkerIsDeleted() {
        mark(BoundaryObject.CORE_ROLE.objectName());
        try (RunningControllers controllers = new RunningControllers(server, MULTI)) {
            controllers.awaitQuiet(this::isReconciled);
            site.delete(BoundaryObject.MARKER);
            RunningControllers.await("the marker is missed", () -> {
                createTarget("probe-" + UUID.randomUUID());
                controllers.awaitQuiet();
                return !controllers.notices().isEmpty();
            });
            server.calls().clear();

            createTarget("late");
            controllers.awaitQuiet();

            assertThat(server.calls().all()).allMatch(call -> call.client().equals("person"));
        }
    }

    @Test
    void aNamespaceThatIsBeingDeletedIsNotHeldByItsTargets() {
        site.person().patch(TARGETS + "/edge", "{metadata: {finalizers: [solar.opendefense.cloud/target-finalizer]}}");
        site.person().patch(Site.NAMESPACE, "{metadata: {finalizers: [example.test/content]}}");
        site.person().delete(Site.NAMESPACE);
        site.person().delete(TARGETS + "/edge");

        try (RunningControllers controllers = new RunningControllers(server, MULTI)) {
            controllers.awaitQuiet(() -> !site.person().finds(TARGETS + "/edge"));
        }
    }

    @Test
    void aTargetAndItsRegistryAreDeletedAfterTheMarker() {
        String registries = TARGETS.replace("targets", "registries");
        site.person()
                .create(
                        registries,
                        "{apiVersion: solar.opendefense.cloud/v1alpha1, kind: Registry, metadata: {name: charts}, spec: {hostname: '127.0.0.1:1'}}");
        site.person().patch(TARGETS + "/edge", "{spec: {renderRegistryRef: {name: charts}}}");
        mark(BoundaryObject.CORE_ROLE.objectName());
        try (RunningControllers controllers = new RunningControllers(server, MULTI)) {
            controllers.awaitQuiet(this::isReconciled);
        }

        site.delete(BoundaryObject.MARKER);
        site.person().delete(registries + "/charts");
        site.person().delete(TARGETS + "/edge");

        try (RunningControllers controllers = new RunningControllers(server, MULTI)) {
            controllers.awaitQuiet(() ->
                    !site.person().finds(TARGETS + "/edge") && !site.person().finds(registries + "/charts"));
        }
    }

    private RunningControllers waiting() {
        RunningControllers controllers = new RunningControllers(server, MULTI);
        controllers.awaitQuiet(
                () -> controllers.missing().isEmpty() && !controllers.notices().isEmpty());
        return controllers;
    }

    private void createTarget(String name) {
        site.person()
                .create(
                        TARGETS,
                        "{apiVersion: solar.opendefense.cloud/v1alpha1, kind: Target, metadata: {name: " + name
                                + "}, spec: {}}");
    }

    private void mark(String role) {
        site.create(BoundaryObject.MARKER, Site.OURS, Site.binding("Role", role, Site.CONTROLLER));
    }

    private boolean isReconciled() {
        JsonNode target = site.person().get(TARGETS + "/edge");
        return target.has("status") && target.path("metadata").has("finalizers");
    }

    private Stream<Call> writes() {
        return server.calls().writes().stream().filter(call -> !call.client().equals("person"));
    }
}
