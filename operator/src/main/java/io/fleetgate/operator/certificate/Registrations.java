package io.fleetgate.operator.certificate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.apply.Address;
import io.fleetgate.apply.write.ObjectWrite;
import io.fleetgate.certs.CaBundle;
import io.fleetgate.cluster.informer.Interest;
import io.fleetgate.cluster.live.ServedKind;
import io.fleetgate.object.FleetObject;
import io.fleetgate.object.Kind;
import io.fleetgate.operator.config.CertificateSettings;
import io.fleetgate.registration.RegistrationDocument;
import io.fleetgate.resource.watch.GroupVersionResource;
import io.fleetgate.store.Snapshot;
import io.fleetgate.tenancy.TenancyKinds;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The ValidatingWebhookConfigurations that call the webhook, as they are known. */
record Registrations(Collection<FleetObject<JsonNode>> all) {

    private static final Kind<JsonNode> WEBHOOKS = TenancyKinds.WEBHOOKS;

    static final ServedKind KIND = new ServedKind(
            WEBHOOKS.groupKind(),
            new GroupVersionResource(WEBHOOKS.groupKind().group(), WEBHOOKS.version(), WEBHOOKS.plural()),
            false);

    /** Also the one of watched objects, which the registrar copies from the installed one: a rotation has to wait for that. */
    static final Interest INTEREST = new Interest(
            WEBHOOKS,
            Stream.concat(CertificateSettings.REGISTRATIONS.stream(), Stream.of(RegistrationDocument.NAME))
                    .collect(Collectors.toSet()),
            Optional.empty());

    static Registrations in(Snapshot snapshot) {
        return new Registrations(snapshot.list(WEBHOOKS).stream()
                .filter(each -> isWritten(each) || RegistrationDocument.isOurs(each.document()))
                .toList());
    }

    /** Of every webhook of each. */
    List<CaBundle> bundles() {
        return all.stream().flatMap(Registrations::bundles).toList();
    }

    /** The names of those that have another bundle. */
    List<String> without(CaBundle bundle) {
        return all.stream()
                .filter(each -> !bundles(each).allMatch(bundle::equals))
                .map(FleetObject::name)
                .toList();
    }

    /** Those of ours to write that have another bundle. */
    List<ObjectWrite> publishing(CaBundle bundle) {
        return all.stream()
                .filter(each -> isWritten(each) && !bundles(each).allMatch(bundle::equals))
                .map(each -> publishing(each, bundle))
                .toList();
    }

    /** Owns nothing but the bundles, and neither makes a registration nor brings a webhook back. */
    private static ObjectWrite publishing(FleetObject<?> registration, CaBundle bundle) {
        ObjectNode fields = JsonNodeFactory.instance
                .objectNode()
                .put("apiVersion", WEBHOOKS.apiVersion())
                .put("kind", WEBHOOKS.name());
        fields.putObject("metadata")
                .put("name", registration.name())
                .put("uid", registration.metadata().uid())
                .set("resourceVersion", registration.document().at("/metadata/resourceVersion"));
        ArrayNode webhooks = fields.putArray("webhooks");
        registration
                .document()
                .path("webhooks")
                .forEach(webhook -> webhooks.addObject()
                        .put("name", webhook.path("name").asText())
                        .putObject("clientConfig")
                        .put("caBundle", bundle.pem().getBytes(StandardCharsets.UTF_8)));
        return new ObjectWrite(
                ObjectWrite.Verb.FORCE,
                Address.of(KIND.kind(), registration.key()),
                WEBHOOKS.version(),
                StoredSecret.FIELD_MANAGER,
                fields);
    }

    private static boolean isWritten(FleetObject<?> registration) {
        return CertificateSettings.REGISTRATIONS.contains(registration.name());
    }

    private static Stream<CaBundle> bundles(FleetObject<?> registration) {
        return registration
                .document()
                .path("webhooks")
                .valueStream()
                .map(webhook ->
                        CaBundle.ofField(webhook.at("/clientConfig/caBundle").asText("")));
    }
}
