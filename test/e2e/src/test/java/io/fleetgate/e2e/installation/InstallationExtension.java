package io.fleetgate.e2e.installation;

import io.fleetgate.e2e.controlplane.ControlPlaneExtension;
import io.fleetgate.e2e.run.OncePerRun;
import io.fleetgate.e2e.run.OncePerRunExtension;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Injects the run's shared {@link Installation} as a test parameter, and installs it on first use. Each class starts without fleets, configs
 * and further webhook configurations. It fails if the requests of the webhook or the operator break the {@link AuditRules}.
 */
public final class InstallationExtension extends OncePerRunExtension<Installation> implements BeforeAllCallback {
    InstallationExtension() {
        super(Installation.class, InstallationExtension::installation);
    }

    @Override
    public void beforeAll(ExtensionContext context) throws Exception {
        Installation installation = installation(context);
        afterClass(context, installation::reset);
        installation.awaitReady();
    }

    /** The installation of the run, for extensions that add to it. */
    public static Installation installation(ExtensionContext context) {
        // Started before the installation, so that it is closed after it.
        var controlPlane = ControlPlaneExtension.controlPlane(context);
        return OncePerRun.get(context, Installation.class, () -> Installation.into(controlPlane));
    }
}
