package io.fleetgate.rollout.resolution;

import io.fleetgate.api.solar.ComponentVersionSpec;
import io.fleetgate.api.solar.ReleaseBindingSpec;
import io.fleetgate.api.solar.ReleaseSpec;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.store.Change;
import io.fleetgate.rollout.content.ReleaseSettings;
import io.fleetgate.rollout.reference.References;
import java.util.Objects;
import java.util.Set;

/**
 * Decides from a change alone whether it can affect which releases targets accept, or what those install.
 * Changes to annotations and finalizers can do neither.
 *
 * <p>Changes to a terminating object are deliberately ignored too, although removing the last finalizer of a binding
 * does undeploy its release. That only completes a deletion that was validated when it was requested, and must never be
 * blocked.
 */
public final class ChangePredicate {
    private static final Set<Kind<?>> KINDS = Set.of(
            SolarKinds.TARGET,
            SolarKinds.PROFILE,
            SolarKinds.RELEASE_BINDING,
            SolarKinds.RELEASE,
            SolarKinds.COMPONENT_VERSION,
            SolarKinds.REFERENCE_GRANT);

    private ChangePredicate() {}

    /** Whether targets have to be resolved for this change. */
    public static boolean isPossible(Change change) {
        return KINDS.contains(change.kind())
                && switch (change) {
                    case Change.Create(FleetObject<?> after) -> !after.isTerminating();
                    case Change.Update(FleetObject<?> before, FleetObject<?> after) ->
                        !before.isTerminating() && !after.isTerminating() && differs(before, after);
                    case Change.Delete(FleetObject<?> before) -> !before.isTerminating();
                };
    }

    /** Whether a change can alter what a Release installs. */
    public static boolean mayChangeContent(Change change) {
        if (!(change instanceof Change.Update(FleetObject<?> before, FleetObject<?> after))
                || before.isTerminating()
                || after.isTerminating()) {
            return false;
        }
        if (before.spec() instanceof ReleaseSpec old && after.spec() instanceof ReleaseSpec next) {
            return !ReleaseSettings.of(old).equals(ReleaseSettings.of(next));
        }
        return after.spec() instanceof ComponentVersionSpec next && !next.equals(before.spec());
    }

    private static boolean differs(FleetObject<?> before, FleetObject<?> after) {
        Kind<?> kind = after.kind();
        if (kind.equals(SolarKinds.TARGET)) {
            return !before.labels().equals(after.labels())
                    || SolarKinds.TARGET.cast(before).spec().paused()
                            != SolarKinds.TARGET.cast(after).spec().paused();
        }
        if (kind.equals(SolarKinds.RELEASE)) {
            return releaseDiffers(SolarKinds.RELEASE.cast(before), SolarKinds.RELEASE.cast(after));
        }
        if (kind.equals(SolarKinds.RELEASE_BINDING)) {
            return bindingDiffers(SolarKinds.RELEASE_BINDING.cast(before), SolarKinds.RELEASE_BINDING.cast(after));
        }
        if (kind.equals(SolarKinds.COMPONENT_VERSION)) {
            return !SolarKinds.COMPONENT_VERSION
                    .cast(before)
                    .spec()
                    .componentRef()
                    .equals(SolarKinds.COMPONENT_VERSION.cast(after).spec().componentRef());
        }
        return !before.spec().equals(after.spec());
    }

    private static boolean releaseDiffers(FleetObject<ReleaseSpec> before, FleetObject<ReleaseSpec> after) {
        return !before.labels().equals(after.labels())
                || before.spec().priority() != after.spec().priority()
                || !before.spec().uniqueName().equals(after.spec().uniqueName())
                || !Objects.equals(before.spec().antiAffinity(), after.spec().antiAffinity())
                || !References.componentVersion(before).equals(References.componentVersion(after));
    }

    private static boolean bindingDiffers(
            FleetObject<ReleaseBindingSpec> before, FleetObject<ReleaseBindingSpec> after) {
        return !References.target(before).equals(References.target(after))
                || !References.release(before).equals(References.release(after))
                || !before.metadata().ownerReferences().equals(after.metadata().ownerReferences());
    }
}
