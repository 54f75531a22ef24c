package io.fleetgate.rollout.chart.artifact;

import io.fleetgate.api.solar.RegistrySpec;
import io.fleetgate.api.solar.RenderArtifactSpec;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.rollout.binding.Lifecycle;
import io.fleetgate.rollout.chart.name.RegistryAddress;
import io.fleetgate.rollout.grant.Grants;
import io.fleetgate.rollout.reference.Finalizers;
import io.fleetgate.rollout.reference.References;
import java.util.Optional;

/**
 * The credentials with which an artifact's tag may be deleted.
 *
 * <p>Any user can write an artifact. It therefore gets only the credentials of a Registry that it may refer to, and
 * only for that Registry's host. Even an anonymous request is sent only to the host of a Registry in the artifact's
 * namespace.
 *
 * <p>A terminating Registry provides credentials while it has its protection finalizer, which stays until the last tag
 * is deleted. Without that finalizer it provides none, so the result does not depend on the reconcile order.
 */
public sealed interface TagCredentials {

    /** The registry may be contacted, possibly anonymously. */
    sealed interface Given extends TagCredentials {

        /** The Registry that holds the tag. Its spec has the connection settings. */
        FleetObject<RegistrySpec> registry();
    }

    /** The artifact names no Registry. {@code registry} is the first by name in its namespace with the same host. */
    record Anonymous(FleetObject<RegistrySpec> registry) implements Given {}

    /** The credentials that the Registry's spec names, from the Registry's namespace. */
    record OfRegistry(FleetObject<RegistrySpec> registry) implements Given {}

    /** The registry must not be contacted for this artifact. */
    record Refused(Reason reason, String message) implements TagCredentials {}

    /** Why credentials are refused. */
    enum Reason {
        NOT_GRANTED,
        REGISTRY_NOT_FOUND,
        HOST_MISMATCH,
        HOST_UNKNOWN
    }

    static TagCredentials of(Snapshot snapshot, FleetObject<RenderArtifactSpec> artifact) {
        ObjectKey key = References.artifactRegistry(artifact);
        if (key.name().isEmpty()) {
            return anonymous(snapshot, artifact);
        }
        Optional<String> denial = Grants.denial(
                snapshot, SolarKinds.RENDER_ARTIFACT, artifact.namespace(), SolarKinds.REGISTRY, key.namespace());
        if (denial.isPresent()) {
            return new Refused(Reason.NOT_GRANTED, denial.get());
        }
        Optional<FleetObject<RegistrySpec>> registry =
                snapshot.find(SolarKinds.REGISTRY, key).filter(found -> isUsable(snapshot, artifact, found));
        if (registry.isEmpty()) {
            return new Refused(Reason.REGISTRY_NOT_FOUND, "Registry " + key + " does not exist");
        }
        return isIn(artifact, registry.get())
                ? new OfRegistry(registry.get())
                : new Refused(
                        Reason.HOST_MISMATCH,
                        "the chart is in "
                                + RegistryAddress.shown(artifact.spec().baseURL()) + ", not in "
                                + RegistryAddress.shown(registry.get().spec().hostname()) + " of Registry " + key);
    }

    private static TagCredentials anonymous(Snapshot snapshot, FleetObject<RenderArtifactSpec> artifact) {
        return snapshot.inNamespace(SolarKinds.REGISTRY, artifact.namespace()).stream()
                .filter(registry -> isIn(artifact, registry) && isUsable(snapshot, artifact, registry))
                .findFirst()
                .<TagCredentials>map(Anonymous::new)
                .orElseGet(() -> new Refused(
                        Reason.HOST_UNKNOWN,
                        "the chart names no Registry, and no Registry in namespace " + artifact.namespace()
                                + " has the hostname "
                                + RegistryAddress.shown(artifact.spec().baseURL())));
    }

    /** A terminating Registry is usable while it is protected, because it is removed after its last tag. */
    private static boolean isUsable(
            Snapshot snapshot, FleetObject<RenderArtifactSpec> artifact, FleetObject<RegistrySpec> registry) {
        return Lifecycle.stays(snapshot, registry) || (isIn(artifact, registry) && Finalizers.isProtected(registry));
    }

    private static boolean isIn(FleetObject<RenderArtifactSpec> artifact, FleetObject<RegistrySpec> registry) {
        return RegistryAddress.areSame(
                artifact.spec().baseURL(), registry.spec().hostname());
    }
}
