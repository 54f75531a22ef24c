package io.fleetgate.e2e.applier;

import io.fabric8.kubernetes.client.Config;
import io.fleetgate.e2e.controlplane.Administrator;
import io.fleetgate.e2e.controlplane.AuditLevel;
import io.fleetgate.e2e.controlplane.ControlPlane;
import io.fleetgate.e2e.installation.Deploy;
import io.fleetgate.e2e.installation.FleetgateProcess;
import io.fleetgate.e2e.installation.Leftovers;
import io.fleetgate.e2e.run.OncePerRun;
import io.fleetgate.e2e.run.OncePerRunExtension;
import io.fleetgate.operator.applying.Stage;
import java.io.Closeable;
import java.io.IOException;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The control plane of these tests, with the kinds and roles of an installation. */
record ApplierPlane(ControlPlane controlPlane) implements Closeable {
    /** Injects the run's shared instance as a test parameter, and resets it after each class. */
    static final class Extension extends OncePerRunExtension<ApplierPlane> implements BeforeAllCallback {
        Extension() {
            super(ApplierPlane.class, ApplierPlane::start);
        }

        @Override
        public void beforeAll(ExtensionContext context) {
            afterClass(context, OncePerRun.get(context, ApplierPlane.class, ApplierPlane::start)::reset);
        }
    }

    static ApplierPlane start() throws IOException, InterruptedException {
        ControlPlane controlPlane = ControlPlane.start(AuditLevel.METADATA);
        Deploy.kindsAndAccess(controlPlane);
        return new ApplierPlane(controlPlane);
    }

    /** Creates a namespace. Replicas that are started there have administrator permissions. */
    Stage stage() throws IOException, InterruptedException {
        Supplier<Config> administrator = () -> Administrator.config(controlPlane);
        return new Stage(administrator, administrator.get(), controlPlane.newNamespace("applier"));
    }

    /** Grants the processes the permissions of the documentation's example. */
    void permitAsDocumented() throws IOException, InterruptedException {
        controlPlane
                .kubectl("apply", "-f", "../../docs/examples/applier/roles.yaml")
                .output();
        controlPlane.awaitAllowed(FleetgateProcess.userOf(FleetgateProcess.WEBHOOK), "watch", "services", "default");
        controlPlane.awaitAllowed(FleetgateProcess.userOf(FleetgateProcess.OPERATOR), "watch", "services", "default");
        controlPlane.awaitAllowed(FleetgateProcess.userOf(FleetgateProcess.OPERATOR), "patch", "services", "default");
    }

    private void reset() throws IOException, InterruptedException {
        controlPlane
                .kubectl("delete", "validatingwebhookconfigurations", "--all")
                .output();
        Leftovers.delete(controlPlane);
    }

    @Override
    public void close() throws IOException {
        controlPlane.close();
    }
}
