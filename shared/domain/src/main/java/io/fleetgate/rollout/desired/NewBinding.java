package io.fleetgate.rollout.desired;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.condition.ConditionState;
import io.fleetgate.core.condition.StatusDocument;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.rollout.binding.EffectiveBinding;
import io.fleetgate.rollout.desired.state.Draft;
import io.fleetgate.rollout.reference.Finalizers;
import io.fleetgate.rollout.reference.Ownership;
import java.util.List;

/**
 * The ReleaseBinding that the operator creates for a Profile, with its conditions. It has its finalizer from the start,
 * which saves a write. The target's namespace is set only if it differs from the binding's.
 */
record NewBinding(EffectiveBinding.Created binding, List<ConditionState> conditions) implements Draft {
    @Override
    public ObjectNode document() {
        ObjectNode document = new ObjectId(SolarKinds.RELEASE_BINDING, binding.key()).newDocument();
        ObjectNode metadata = document.withObjectProperty("metadata");
        Finalizers.own(SolarKinds.RELEASE_BINDING).ifPresent(metadata.putArray("finalizers")::add);
        metadata.set("ownerReferences", Ownership.referencesTo(binding.profile()));
        ObjectNode spec = document.putObject("spec");
        addTarget(spec, binding.key().namespace(), binding.target());
        spec.putObject("releaseRef").put("name", binding.release().name());
        document.set("status", StatusDocument.created(conditions));
        return document;
    }

    private static void addTarget(ObjectNode spec, String ownNamespace, ObjectKey target) {
        ObjectNode reference = spec.putObject("targetRef").put("name", target.name());
        if (!target.namespace().equals(ownNamespace)) {
            reference.put("namespace", target.namespace());
        }
    }
}
