package io.fleetgate.rollout.resolution;

import io.fleetgate.api.solar.ComponentVersionSpec;
import io.fleetgate.api.solar.HelmChart;
import io.fleetgate.api.solar.ReleaseSpec;
import io.fleetgate.api.solar.ResourceAccess;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.store.Change;
import io.fleetgate.rollout.conflict.ReleaseContent;

/** Reads what a Release installs from the Release and its ComponentVersion. */
public final class ReleaseContents {

    private ReleaseContents() {}

    /** Whether a change can alter what a Release installs, from the change alone. */
    public static boolean mayChange(Change change) {
        if (!(change instanceof Change.Update(FleetObject<?> before, FleetObject<?> after))
                || before.isTerminating()
                || after.isTerminating()) {
            return false;
        }
        if (before.spec() instanceof ReleaseSpec old && after.spec() instanceof ReleaseSpec next) {
            return !old.values().equals(next.values()) || !old.targetNamespace().equals(next.targetNamespace());
        }
        return after.spec() instanceof ComponentVersionSpec next && !next.equals(before.spec());
    }

    static ReleaseContent of(FleetObject<ReleaseSpec> release, FleetObject<ComponentVersionSpec> version) {
        ComponentVersionSpec spec = version.spec();
        return new ReleaseContent(
                version.key(),
                spec.componentRef().name(),
                version(version),
                chart(spec),
                release.spec().values(),
                release.spec().targetNamespace());
    }

    /** The tag of a ComponentVersion, or else its name. */
    public static String version(FleetObject<ComponentVersionSpec> version) {
        return version.spec().tag().isEmpty() ? version.name() : version.spec().tag();
    }

    /** The entrypoint of a ComponentVersion. */
    public static ReleaseContent.Chart chart(ComponentVersionSpec version) {
        ResourceAccess entrypoint = version.resources().get(version.entrypoint().resourceName());
        if (entrypoint == null) {
            return ReleaseContent.Chart.UNKNOWN;
        }
        HelmChart helm = entrypoint.helm();
        return new ReleaseContent.Chart(
                entrypoint.repository(),
                entrypoint.tag(),
                entrypoint.insecure(),
                helm == null ? "" : helm.valuesTemplate());
    }
}
