package io.fleetgate.rollout.chart.artifact;

import io.fleetgate.api.solar.ObjectReference;
import io.fleetgate.api.solar.RegistrySpec;
import io.fleetgate.api.solar.TargetSpec;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.rollout.chart.name.RegistryAddress;
import java.util.Optional;

/** A target together with the registry that its charts are pushed to. */
public record Destination(FleetObject<TargetSpec> target, FleetObject<RegistrySpec> registry) {

    /** A key in the target's namespace. */
    public ObjectKey beside(String name) {
        return new ObjectKey(target.namespace(), name);
    }

    /** A reference to the registry from the target's namespace. */
    ObjectReference registryRef() {
        boolean isForeign = !registry.namespace().equals(target.namespace());
        return new ObjectReference(registry.name(), isForeign ? registry.namespace() : "");
    }

    /** The reason why no chart can be pushed to the registry, if any. */
    public Optional<String> problem() {
        String hostname = registry.spec().hostname();
        if (hostname.isEmpty()) {
            return Optional.of("Registry " + registry.key() + " has no hostname to push to");
        }
        return RegistryAddress.holdsLogin(hostname)
                ? Optional.of("spec.hostname of Registry " + registry.key()
                        + " contains a user name or a password; move them to the Secret in spec.solarSecretRef")
                : Optional.empty();
    }
}
