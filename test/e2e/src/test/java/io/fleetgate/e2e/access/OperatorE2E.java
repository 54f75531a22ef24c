package io.fleetgate.e2e.access;

import static io.fleetgate.e2e.installation.FleetgateProcess.OPERATOR;
import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.e2e.controlplane.AuditLog;
import io.fleetgate.e2e.controlplane.ControlPlane;
import io.fleetgate.e2e.installation.FleetgateProcess;
import io.fleetgate.e2e.installation.Installation;
import io.fleetgate.e2e.installation.InstallationExtension;
import io.fleetgate.e2e.process.Poll;
import java.io.IOException;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(InstallationExtension.class)
class OperatorE2E {
    private static final String USER = FleetgateProcess.userOf(OPERATOR);

    private final Installation installation;
    private final ControlPlane controlPlane;
    private final AuditLog auditLog;

    OperatorE2E(Installation installation) {
        this.installation = installation;
        this.controlPlane = installation.controlPlane();
        this.auditLog = controlPlane.auditLog();
    }

    @Test
    void operatorUsesItsServiceAccountBecomesReadyAndWritesOnlyInItsNamespaces()
            throws IOException, InterruptedException {
        var empty = installation.newNamespace("empty");
        var start = Instant.now();

        try (var operator =
                FleetgateProcess.start(controlPlane, OPERATOR, "operator", "--namespaces=" + empty.name())) {
            assertThat(operator.get("/livez").statusCode()).isEqualTo(200);
            assertThat(operator.get("/readyz").statusCode()).isEqualTo(200);
            operator.await(() -> operator.metrics().isQuiet());
            assertThat(operator.stop()).isZero();
        }

        Poll.untilAsserted(() -> assertThat(auditLog.writesOf(USER))
                .filteredOn(entry -> entry.received().isAfter(start))
                .isNotEmpty()
                .allMatch(entry -> entry.resource().equals("leases")));
    }
}
