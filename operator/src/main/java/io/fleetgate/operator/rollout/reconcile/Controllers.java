package io.fleetgate.operator.rollout.reconcile;

import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.write.Step;
import io.fleetgate.operator.config.ControllerName;
import java.util.Map;

/** Maps a write to the controller that is responsible for it. */
final class Controllers {
    private static final Map<Kind<?>, ControllerName> BY_KIND = Map.ofEntries(
            Map.entry(SolarKinds.PROFILE, ControllerName.PROFILE),
            Map.entry(SolarKinds.RELEASE_BINDING, ControllerName.RELEASEBINDING),
            Map.entry(SolarKinds.RELEASE, ControllerName.RELEASE),
            Map.entry(SolarKinds.COMPONENT_VERSION, ControllerName.COMPONENTVERSION),
            Map.entry(SolarKinds.COMPONENT, ControllerName.COMPONENT),
            Map.entry(SolarKinds.TARGET, ControllerName.TARGET),
            Map.entry(SolarKinds.REGISTRY, ControllerName.REGISTRY),
            Map.entry(SolarKinds.REGISTRY_BINDING, ControllerName.REGISTRYBINDING),
            Map.entry(SolarKinds.RENDER_TASK, ControllerName.RENDERTASK),
            Map.entry(SolarKinds.RENDER_ARTIFACT, ControllerName.RENDERARTIFACT),
            Map.entry(SolarKinds.REFERENCE_GRANT, ControllerName.REFERENCEGRANT));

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
        ControllerName name = BY_KIND.get(kind);
        if (name == null) {
            throw new IllegalArgumentException("no controller writes " + kind);
        }
        return name;
    }
}
