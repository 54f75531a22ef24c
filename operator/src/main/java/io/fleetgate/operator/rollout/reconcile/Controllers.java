package io.fleetgate.operator.rollout.reconcile;

import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.write.Step;
import io.fleetgate.operator.config.ControllerName;
import java.util.Locale;

/** Maps a write to the controller that is responsible for it. */
final class Controllers {
    private Controllers() {}

    /**
     * Creates and deletes belong to the controller of the owner. Other writes belong to the controller of the object's
     * kind.
     */
    static ControllerName of(Step step) {
        Kind<?> kind = step.id().kind();
        boolean isCreateOrDelete = step instanceof Step.Create || step instanceof Step.Delete;
        if ((isCreateOrDelete || step instanceof Step.SetOwners) && kind.equals(SolarKinds.RELEASE_BINDING)) {
            return ControllerName.PROFILE;
        }
        if (kind.equals(SolarKinds.RENDER_BINDING)
                || (isCreateOrDelete && kind.equals(SolarKinds.RENDER_TASK))
                || (step instanceof Step.Create && kind.equals(SolarKinds.RENDER_ARTIFACT))) {
            return ControllerName.TARGET;
        }
        return ControllerName.valueOf(kind.name().toUpperCase(Locale.ROOT));
    }
}
