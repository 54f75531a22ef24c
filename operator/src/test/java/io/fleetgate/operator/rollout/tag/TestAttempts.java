package io.fleetgate.operator.rollout.tag;

import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.operator.oci.RegistryTag;
import java.util.Optional;

/** Builds {@link Attempt}s for tests. */
final class TestAttempts {
    private TestAttempts() {}

    /** A deletion in the repository that is named after the artifact. */
    static Attempt attempt(String namespace, String artifact, String host) {
        return new Attempt(
                Attempt.Purpose.DELETE,
                namespace + "/" + artifact,
                new ObjectKey(namespace, artifact),
                new RegistryTag(RegistryTag.Scheme.HTTP, host, artifact, "v1"),
                false,
                new ObjectKey(namespace, "main"),
                Optional.empty());
    }
}
