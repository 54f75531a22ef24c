package io.fleetgate.operator.templates.webhookconfig;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.write.Step;
import io.fleetgate.templates.webhookconfig.WebhookConfigDocument;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Plans the writes, in order, that turn the stored webhook configuration into the desired one. */
final class WebhookConfigSteps {
    private static final ObjectId ID =
            new ObjectId(WebhookConfigDocument.KIND, new ObjectKey("", WebhookConfigDocument.NAME));

    private WebhookConfigSteps() {}

    /**
     * Empty if nothing has to be written.
     *
     * @param stored the existing object, which the operator must own
     */
    static List<Step.Write> of(Optional<ObjectNode> wanted, Optional<ObjectNode> stored) {
        List<Step.Write> steps = new ArrayList<>();
        if (stored.isPresent() && (wanted.isEmpty() || hasEntriesOfOthers(stored.get()))) {
            steps.add(new Step.Delete(FleetObject.read(WebhookConfigDocument.KIND, stored.get())));
        }
        boolean isUpToDate =
                steps.isEmpty() && stored.isPresent() && wanted.isPresent() && matches(stored.get(), wanted.get());
        if (!isUpToDate) {
            wanted.ifPresent(document -> steps.add(new Step.Apply(ID, document)));
        }
        return steps;
    }

    /**
     * An apply cannot remove list entries that other managers own. The operator never writes match conditions or
     * webhooks with other names.
     */
    private static boolean hasEntriesOfOthers(ObjectNode stored) {
        for (JsonNode webhook : stored.path("webhooks")) {
            if (!webhook.path("matchConditions").isEmpty()
                    || !WebhookConfigDocument.isOurs(webhook.path("name").asText())) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether the desired fields are a subset of the stored ones, because the API server adds defaults and others add
     * labels. Empty objects must be empty.
     */
    private static boolean matches(JsonNode stored, JsonNode wanted) {
        if (wanted instanceof ObjectNode fields) {
            return fields.isEmpty()
                    ? stored.isEmpty()
                    : fields.properties().stream()
                            .allMatch(field -> matches(stored.path(field.getKey()), field.getValue()));
        }
        if (!wanted.isArray()) {
            return wanted.equals(stored);
        }
        boolean isAll = stored.size() == wanted.size();
        for (int i = 0; isAll && i < wanted.size(); i++) {
            isAll = matches(stored.path(i), wanted.path(i));
        }
        return isAll;
    }
}
