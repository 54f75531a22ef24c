package io.fleetgate.e2e.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fleetgate.e2e.controlplane.Administrator;
import io.fleetgate.e2e.controlplane.AuditEntry;
import io.fleetgate.e2e.fleet.StoredFleet;
import io.fleetgate.e2e.installation.FleetgateProcess;
import io.fleetgate.e2e.installation.Installation;
import java.io.IOException;
import java.time.Instant;
import java.util.List;

/** Creates fleets for one running operator, and waits for it to reconcile them. */
final class Fleets implements AutoCloseable {
    private static final String USER = FleetgateProcess.userOf(FleetgateProcess.OPERATOR);

    private final Installation installation;
    private final FleetgateProcess operator;
    private final KubernetesClient administrator;

    Fleets(Installation installation, FleetgateProcess operator) throws IOException, InterruptedException {
        this.installation = installation;
        this.operator = operator;
        this.administrator = Administrator.client(installation.controlPlane());
    }

    /** An empty fleet without admission, so that invalid objects can be stored. */
    Fleet empty() throws IOException, InterruptedException {
        return new Fleet(
                administrator, installation.newUnregisteredNamespace("row").name());
    }

    /**
     * A fleet with a registry, targets {@code a} (env prod) and {@code b} (env test), and an unbound release {@code
     * web}.
     */
    Fleet withTwoTargets() throws IOException, InterruptedException {
        Fleet fleet = empty();
        fleet.store(Documents.registry("charts"), Documents.target("a", "prod"), Documents.target("b", "test"));
        fleet.store(Documents.componentVersion("web"), Documents.release("web"));
        return fleet;
    }

    /** Waits until the value equals the expected one and the operator is idle. */
    <T> void becomes(T expected, Reading<T> value) throws IOException, InterruptedException {
        try {
            operator.await(() -> value.read().equals(expected));
        } catch (IllegalStateException e) {
            assertThat(value.read()).as(e.getMessage()).isEqualTo(expected);
        }
        awaitReconciled();
    }

    /** Waits until the operator has cached all stored objects and is idle. */
    void awaitReconciled() throws IOException, InterruptedException {
        operator.await(() -> operator.hasReconciled(StoredFleet.list(administrator)));
    }

    /**
     * The operator's write requests in a fleet since a moment, successful or not. Events are left out: each reports a write that is listed, and
     * may be sent seconds later, when the operator is already idle.
     */
    List<AuditEntry> writesIn(Fleet fleet, Instant since) throws IOException {
        return installation.controlPlane().auditLog().writesOf(USER).stream()
                .filter(entry -> entry.namespace().equals(fleet.namespace())
                        && entry.received().isAfter(since))
                .filter(entry -> !entry.resource().equals("events"))
                .toList();
    }

    @Override
    public void close() {
        administrator.close();
    }

    /** A value that is polled. */
    @FunctionalInterface
    interface Reading<T> {
        T read() throws IOException;
    }
}
