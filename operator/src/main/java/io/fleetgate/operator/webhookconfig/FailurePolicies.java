package io.fleetgate.operator.webhookconfig;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.admission.CanaryObject;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.write.ObjectWrite;
import io.fleetgate.operator.runtime.gateway.Outcome;
import io.fleetgate.operator.runtime.gateway.WriteGateway;
import io.fleetgate.templates.webhookconfig.InstalledWebhookConfig;
import io.fleetgate.templates.webhookconfig.WebhookConfigDocument;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets {@code failurePolicy: Fail} on the webhook configurations once the API server can reach the webhook. It never
 * reverts to {@code Ignore} by itself, because making the webhook fail must not be a way to bypass it.
 *
 * @param namespace the operator's namespace, where the canary request is sent
 */
public record FailurePolicies(WriteGateway gateway, String namespace) implements WebhookConfigReconciler {
    private static final Logger LOG = LoggerFactory.getLogger(FailurePolicies.class);
    private static final String FIELD_MANAGER = "fleetgate-failure-policy";

    @Override
    public String name() {
        return "the switch to failurePolicy Fail";
    }

    @Override
    public Optional<String> step(Collection<FleetObject<JsonNode>> webhookConfigs)
            throws IOException, InterruptedException {
        List<InstalledWebhookConfig> all = webhookConfigs.stream()
                .map(each -> new InstalledWebhookConfig(each.document()))
                .toList();
        if (all.stream().noneMatch(each -> each.name().equals(WebhookConfigDocument.INSTALLED))) {
            return Optional.of("the ValidatingWebhookConfiguration " + WebhookConfigDocument.INSTALLED
                    + " to exist; reinstall the chart");
        }
        List<String> awaited = new ArrayList<>();
        for (InstalledWebhookConfig webhookConfig : all) {
            step(webhookConfig, all).ifPresent(awaited::add);
        }
        return awaited.stream().findFirst();
    }

    private Optional<String> step(InstalledWebhookConfig webhookConfig, List<InstalledWebhookConfig> all)
            throws IOException, InterruptedException {
        return switch (webhookConfig.policyState()) {
            case AS_CONFIGURED -> Optional.empty();
            case STARTING -> {
                Optional<InstalledWebhookConfig> withCanary =
                        all.stream().filter(webhookConfig::isCalledLikeCanaryOf).findFirst();
                Optional<String> awaited = withCanary.isPresent()
                        ? canary(CanaryObject.kindFor(withCanary.get()))
                        : Optional.of(
                                webhookConfig.name() + " to have the clientConfig of " + InstalledWebhookConfig.CANARY);
                yield awaited.isPresent() ? awaited : apply(webhookConfig, webhookConfig.withFailurePolicy("Fail"));
            }
            // A field without a manager gets its default, which is Fail.
            case OWNED -> apply(webhookConfig, webhookConfig.identity());
            case TO_BE_OPENED -> apply(webhookConfig, webhookConfig.withFailurePolicy("Ignore"));
            case HELD_OPEN ->
                Optional.of("the annotation " + InstalledWebhookConfig.FAIL_OPEN + " to be removed from "
                        + webhookConfig.name());
        };
    }

    /** Sends a dry-run create of the {@link CanaryObject} through the API server, to test its network path and trust. */
    private Optional<String> canary(Kind<?> kind) throws InterruptedException {
        ObjectNode empty = JsonNodeFactory.instance
                .objectNode()
                .put("apiVersion", kind.apiVersion())
                .put("kind", kind.name());
        empty.putObject("metadata").put("name", CanaryObject.NAME);
        ObjectId id = new ObjectId(kind, new ObjectKey(namespace, CanaryObject.NAME));
        ObjectWrite write = new ObjectWrite(ObjectWrite.Verb.TRY_CREATE, id, FIELD_MANAGER, empty);
        Outcome outcome = gateway.perform(write);
        if (outcome instanceof Outcome.Refused refused
                && refused.message().contains(InstalledWebhookConfig.CANARY + "\" denied the request")) {
            return Optional.empty();
        }
        return Optional.of("the webhook to answer a canary request: "
                + (outcome instanceof Outcome.Written ? "the API server did not call it" : outcome.errorMessage()));
    }

    private Optional<String> apply(InstalledWebhookConfig webhookConfig, ObjectNode fields)
            throws IOException, InterruptedException {
        if (ForcedApply.to(WebhookConfigDocument.KIND, FIELD_MANAGER, fields).sendBy(gateway)
                && fields.has("webhooks")) {
            LOG.atInfo()
                    .addKeyValue("registration", webhookConfig.name())
                    .addKeyValue(
                            "failurePolicy",
                            fields.at("/webhooks/0/failurePolicy").asText())
                    .log("updated the failurePolicy");
        }
        return Optional.of("a write to " + webhookConfig.name() + " to take effect");
    }
}
