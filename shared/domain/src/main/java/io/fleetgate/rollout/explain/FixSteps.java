package io.fleetgate.rollout.explain;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.selector.LabelEdit;
import io.fleetgate.core.store.Snapshot;
import io.fleetgate.rollout.conflict.Candidate;
import java.util.Locale;
import java.util.function.Consumer;

/** Builds each kind of fix step, with its document and its instruction. */
final class FixSteps {
    private FixSteps() {}

    /** Raises or lowers the priority of a candidate's release. */
    static FixStep setPriority(Candidate candidate, int to, String note) {
        String verb = to > candidate.priority() ? "raise" : "lower";
        return patchRelease(
                candidate.release(),
                patch -> patch.putObject("spec").put("priority", to),
                verb + " spec.priority of Release " + candidate.release() + " from " + candidate.priority() + " to "
                        + to + note);
    }

    static FixStep removeAntiAffinity(ObjectKey release) {
        return patchRelease(
                release,
                patch -> patch.putObject("spec").putNull("antiAffinity"),
                "remove spec.antiAffinity of Release " + release);
    }

    static FixStep editLabel(ObjectKey release, LabelEdit edit) {
        String label = edit.key() + edit.value().map(value -> "=" + value).orElse("");
        return patchRelease(
                release,
                patch -> {
                    ObjectNode labels = patch.putObject("metadata").putObject("labels");
                    edit.value()
                            .ifPresentOrElse(value -> labels.put(edit.key(), value), () -> labels.putNull(edit.key()));
                },
                edit.value().isPresent()
                        ? "label Release " + release + " with " + label
                        : "remove label " + label + " from Release " + release);
    }

    static FixStep setUniqueName(ObjectKey release, String uniqueName) {
        return patchRelease(
                release,
                patch -> patch.putObject("spec").put("uniqueName", uniqueName),
                "set spec.uniqueName of Release " + release + ", for example to " + uniqueName);
    }

    static FixStep deleteBinding(ObjectKey binding) {
        return new FixStep(
                FixStep.Verb.DELETE,
                SolarKinds.RELEASE_BINDING,
                binding,
                JsonNodeFactory.instance.objectNode(),
                "delete ReleaseBinding " + binding);
    }

    static FixStep createComponentVersion(ObjectKey version, String component) {
        ObjectNode document = new ObjectId(SolarKinds.COMPONENT_VERSION, version).newDocument();
        document.putObject("spec").putObject("componentRef").put("name", component);
        return new FixStep(
                FixStep.Verb.CREATE,
                SolarKinds.COMPONENT_VERSION,
                version,
                document,
                "create ComponentVersion " + version);
    }

    /** Creates a grant under an unused name. */
    static FixStep createGrant(Snapshot snapshot, Kind<?> from, String fromNamespace, Kind<?> to, String toNamespace) {
        ObjectKey key = freeName(snapshot, toNamespace, from.name().toLowerCase(Locale.ROOT) + "s-of-" + fromNamespace);
        ObjectNode document = new ObjectId(SolarKinds.REFERENCE_GRANT, key).newDocument();
        ObjectNode spec = document.putObject("spec");
        spec.putArray("from")
                .addObject()
                .put("group", from.groupKind().group())
                .put("kind", from.name())
                .put("namespace", fromNamespace);
        spec.putArray("to").addObject().put("group", to.groupKind().group()).put("kind", to.name());
        return new FixStep(
                FixStep.Verb.CREATE,
                SolarKinds.REFERENCE_GRANT,
                key,
                document,
                "create a ReferenceGrant in namespace " + toNamespace + " from " + from.name() + " in namespace "
                        + fromNamespace + " to " + to.name());
    }

    private static ObjectKey freeName(Snapshot snapshot, String namespace, String name) {
        ObjectKey key = new ObjectKey(namespace, name);
        for (int i = 2; snapshot.find(SolarKinds.REFERENCE_GRANT, key).isPresent(); i++) {
            key = new ObjectKey(namespace, name + "-" + i);
        }
        return key;
    }

    private static FixStep patchRelease(ObjectKey release, Consumer<ObjectNode> content, String sentence) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        content.accept(patch);
        return new FixStep(FixStep.Verb.PATCH, SolarKinds.RELEASE, release, patch, sentence);
    }
}
