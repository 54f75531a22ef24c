package io.fleetgate.operator.config;

import io.fleetgate.admission.Feature;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.write.Step;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** The values of {@code --controllers}. Each is the lower-case name of the kind that it reconciles. */
public enum ControllerName {
    PROFILE,
    RELEASEBINDING,
    RELEASE,
    COMPONENTVERSION,
    COMPONENT,
    TARGET,
    REGISTRY,
    REGISTRYBINDING,
    RENDERTASK,
    RENDERARTIFACT,
    REFERENCEGRANT,
    HAPROXYTEMPLATECONFIG,
    /** The provisioner, which must run in its own process. */
    TENANTS;

    /** All names, separated by commas. */
    static final String NAMES =
            Arrays.stream(values()).map(ControllerName::toString).collect(Collectors.joining(","));

    /** The default of {@code --controllers}. */
    static final String DEFAULTS = Arrays.stream(values())
            .filter(name -> name != TENANTS)
            .map(ControllerName::toString)
            .collect(Collectors.joining(","));

    static Optional<ControllerName> of(String name) {
        return Arrays.stream(values())
                .filter(controller -> controller.toString().equals(name))
                .findFirst();
    }

    /**
     * Creates and deletes belong to the controller of the owner. Other writes belong to the controller of the object's
     * kind.
     */
    public static ControllerName responsibleFor(Step step) {
        Kind<?> kind = step.id().kind();
        boolean isCreateOrDelete = step instanceof Step.Create || step instanceof Step.Delete;
        if ((isCreateOrDelete || step instanceof Step.SetOwners) && kind.equals(SolarKinds.RELEASE_BINDING)) {
            return PROFILE;
        }
        if (kind.equals(SolarKinds.RENDER_BINDING)
                || (isCreateOrDelete && kind.equals(SolarKinds.RENDER_TASK))
                || (step instanceof Step.Create && kind.equals(SolarKinds.RENDER_ARTIFACT))) {
            return TARGET;
        }
        return valueOf(kind.name().toUpperCase(Locale.ROOT));
    }

    Feature feature() {
        if (this == TENANTS) {
            return Feature.TENANTS;
        }
        return this == HAPROXYTEMPLATECONFIG ? Feature.TEMPLATES : Feature.ROLLOUTS;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
