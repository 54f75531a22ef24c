package io.fleetgate.operator.rollout.tag;

import io.fleetgate.api.solar.RegistrySpec;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.operator.oci.RegistryTag;
import io.fleetgate.operator.runtime.queue.RegistryLimiter;
import io.fleetgate.rollout.chart.artifact.RegistryOptions;
import io.fleetgate.rollout.chart.artifact.TagCredentials;
import io.fleetgate.rollout.reconcile.TagStep;
import java.util.Optional;

/**
 * One registry operation for an artifact. A different registry or different credentials make a different attempt.
 *
 * @param uid the UID of the artifact
 * @param isOfBootstrap whether the older tags of the repository may have to be deleted first
 * @param registry the Registry that supplies the credentials
 * @param secret the Secret with the credentials; empty for anonymous access
 */
record Attempt(
        Purpose purpose,
        String uid,
        ObjectKey artifact,
        RegistryTag tag,
        boolean isOfBootstrap,
        ObjectKey registry,
        Optional<ObjectKey> secret) {

    /** Whether the tag is deleted or only checked for existence. */
    enum Purpose {
        DELETE,
        CHECK
    }

    static Attempt of(TagStep step) {
        RegistrySpec spec = step.credentials().registry().spec();
        ObjectKey registry = step.credentials().registry().key();
        return new Attempt(
                switch (step) {
                    case TagStep.DeleteTag _ -> Purpose.DELETE;
                    case TagStep.KeepTag _ -> Purpose.CHECK;
                },
                step.object().metadata().uid(),
                step.object().key(),
                RegistryTag.in(
                        spec,
                        step.object().spec().repository(),
                        step.object().spec().tag()),
                step.isOfBootstrap(),
                registry,
                step.credentials() instanceof TagCredentials.OfRegistry(var own)
                        ? RegistryOptions.secret(own)
                        : Optional.empty());
    }

    RegistryLimiter.Lane lane() {
        return new RegistryLimiter.Lane(artifact.namespace(), tag.host());
    }
}
