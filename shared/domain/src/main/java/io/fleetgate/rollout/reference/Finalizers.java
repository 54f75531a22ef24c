package io.fleetgate.rollout.reference;

import io.fleetgate.api.catalog.FleetgateKinds;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The operator's finalizers, by kind. A kind has at most one cleanup finalizer, present for the object's lifetime, and
 * one protection finalizer, present while other objects refer to it. Any other finalizer is foreign, even in the same
 * API group.
 */
public final class Finalizers {
    private static final String PREFIX = SolarKinds.GROUP + "/";

    /** The cleanup finalizer of a RenderArtifact. */
    public static final String TAG_CLEANUP = PREFIX + "render-artifact-finalizer";

    private static final Map<Kind<?>, String> OWN = Map.of(
            SolarKinds.PROFILE, PREFIX + "profile-finalizer",
            SolarKinds.RELEASE, PREFIX + "release-finalizer",
            SolarKinds.RELEASE_BINDING, PREFIX + "releasebinding-finalizer",
            SolarKinds.COMPONENT_VERSION, PREFIX + "componentversion-finalizer",
            SolarKinds.TARGET, PREFIX + "target-finalizer",
            SolarKinds.REGISTRY_BINDING, PREFIX + "registrybinding-finalizer",
            SolarKinds.RENDER_ARTIFACT, TAG_CLEANUP);
    private static final Map<Kind<?>, String> PROTECTING = Map.of(
            SolarKinds.RELEASE, PREFIX + "release-ref",
            SolarKinds.COMPONENT_VERSION, PREFIX + "componentversion-ref",
            SolarKinds.COMPONENT, PREFIX + "component-ref",
            SolarKinds.REGISTRY, PREFIX + "registry-ref");

    private Finalizers() {}

    /** The cleanup finalizer, which lets the operator observe an object's deletion. */
    public static Optional<String> own(Kind<?> kind) {
        return Optional.ofNullable(OWN.get(kind));
    }

    /** The protection finalizer, which blocks deletion while other objects refer to the object. */
    public static Optional<String> protecting(Kind<?> kind) {
        return Optional.ofNullable(PROTECTING.get(kind));
    }

    /** The finalizers that the operator must not remove, in stored order. */
    public static Stream<String> foreign(FleetObject<?> object) {
        return object.metadata().finalizers().stream()
                .filter(finalizer -> !isOfTheOperator(object.kind(), finalizer)
                        && !FleetgateKinds.isCleanupFinalizer(object.kind(), finalizer));
    }

    /** Whether a finalizer of another controller would block the deletion of an object. */
    public static boolean hasForeign(FleetObject<?> object) {
        return foreign(object).findAny().isPresent();
    }

    /** Whether an object has its protection finalizer. False for a kind without one. */
    public static boolean isProtected(FleetObject<?> object) {
        return protecting(object.kind())
                .filter(object.metadata().finalizers()::contains)
                .isPresent();
    }

    /** Whether an artifact still has its cleanup finalizer, so that its tag has yet to be deleted. */
    public static boolean hasItsTag(FleetObject<?> artifact) {
        return artifact.metadata().finalizers().contains(TAG_CLEANUP);
    }

    /**
     * Returns an object's finalizers with the operator's set to exactly {@code wanted}, keeping the stored order. Adds
     * none to a terminating object, because the API server rejects that.
     */
    public static List<String> desired(FleetObject<?> object, Collection<String> wanted) {
        List<String> finalizers = new ArrayList<>(object.metadata().finalizers().stream()
                .filter(finalizer -> !isOfTheOperator(object.kind(), finalizer) || wanted.contains(finalizer))
                .toList());
        if (!object.isTerminating()) {
            wanted.stream().filter(finalizer -> !finalizers.contains(finalizer)).forEach(finalizers::add);
        }
        return List.copyOf(finalizers);
    }

    private static boolean isOfTheOperator(Kind<?> kind, String finalizer) {
        return finalizer.equals(OWN.get(kind)) || finalizer.equals(PROTECTING.get(kind));
    }
}
