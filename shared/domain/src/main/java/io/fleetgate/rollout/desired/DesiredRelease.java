package io.fleetgate.rollout.desired;

import static io.fleetgate.core.condition.ConditionType.COMPONENT_VERSION_RESOLVED;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.fleetgate.api.solar.ComponentVersionSpec;
import io.fleetgate.api.solar.ReleaseSpec;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.condition.ConditionReason;
import io.fleetgate.core.condition.ConditionState;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.rollout.desired.state.DesiredStatus;
import io.fleetgate.rollout.grant.Grants;
import io.fleetgate.rollout.reference.References;
import io.fleetgate.rollout.resolution.ReleaseCandidates;
import java.util.List;
import java.util.Optional;

/** Computes the finalizers, {@code ComponentVersionResolved} condition and effective unique name of a Release. */
final class DesiredRelease {
    private DesiredRelease() {}

    static DesiredStatus of(Snapshot snapshot, FleetObject<ReleaseSpec> release) {
        DesiredStatus desiredStatus = DesiredStatus.finalizers(Finalization.of(snapshot, release));
        if (release.isTerminating()) {
            return desiredStatus;
        }
        ObjectKey version = References.componentVersion(release);
        Optional<String> denial = Grants.denial(
                snapshot, SolarKinds.RELEASE, release.namespace(), SolarKinds.COMPONENT_VERSION, version.namespace());
        if (denial.isPresent()) {
            return desiredStatus.and(
                    ConditionState.fails(COMPONENT_VERSION_RESOLVED, ConditionReason.NOT_GRANTED, denial.get()));
        }
        return snapshot.find(SolarKinds.COMPONENT_VERSION, version)
                .map(found -> resolved(desiredStatus, release, found))
                .orElseGet(() -> desiredStatus.with(List.of(ConditionState.fails(
                        COMPONENT_VERSION_RESOLVED,
                        ConditionReason.NOT_FOUND,
                        "ComponentVersion " + version + " does not exist"))));
    }

    private static DesiredStatus resolved(
            DesiredStatus desiredStatus, FleetObject<ReleaseSpec> release, FleetObject<ComponentVersionSpec> version) {
        Optional<String> uniqueName = ReleaseCandidates.uniqueNameOf(release, version);
        return desiredStatus
                .with(List.of(ConditionState.holds(
                        COMPONENT_VERSION_RESOLVED,
                        ConditionReason.RESOLVED,
                        "ComponentVersion " + version.key() + " is found")))
                .withField(
                        "effectiveUniqueName",
                        uniqueName
                                .<JsonNode>map(JsonNodeFactory.instance::textNode)
                                .orElseGet(MissingNode::getInstance));
    }
}
