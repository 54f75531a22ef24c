package io.fleetgate.operator.webhookconfig.certificate;

import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.certs.CaBundle;
import io.fleetgate.certs.CertificateSet;
import io.fleetgate.certs.SubjectAltNames;
import io.fleetgate.certs.rotation.Rotation;
import io.fleetgate.certs.rotation.RotationState;
import io.fleetgate.certs.rotation.RotationStep;
import io.fleetgate.cluster.read.ApiServer;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.text.Count;
import io.fleetgate.core.text.FirstFew;
import io.fleetgate.operator.config.CertificateSettings;
import io.fleetgate.operator.runtime.gateway.WriteGateway;
import io.fleetgate.operator.webhookconfig.ForcedApply;
import io.fleetgate.operator.webhookconfig.WebhookConfigReconciler;
import io.fleetgate.templates.apply.Address;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the state of the certificates and takes the next rotation step. Not thread-safe. */
public final class CertificateReconciler implements WebhookConfigReconciler {

    private static final Logger LOG = LoggerFactory.getLogger(CertificateReconciler.class);

    private static final String OWNER = "apis/rbac.authorization.k8s.io/v1/clusterroles/" + CertificateSettings.OWNER;

    private final ApiServer server;
    private final WriteGateway gateway;
    private final ObjectKey secretKey;
    private final Rotation rotation;
    private final Replicas replicas;
    private final Duration propagationTime;
    private final Runnable afterPublishing;
    private Set<CaBundle> published = Set.of();
    private long publishedSince = System.nanoTime();

    /**
     * Creates the reconciler.
     *
     * @param namespace the namespace of the webhook's Service and Secret
     * @param afterPublishing runs when a {@code caBundle} was written
     */
    public CertificateReconciler(
            ApiServer server,
            WriteGateway gateway,
            String namespace,
            CertificateSettings settings,
            Runnable afterPublishing) {
        this.afterPublishing = afterPublishing;
        this.server = server;
        this.gateway = gateway;
        this.secretKey = new ObjectKey(namespace, CertificateSettings.SECRET);
        this.rotation = new Rotation(
                SubjectAltNames.of(List.of(CertificateSettings.SERVICE + "." + namespace + ".svc"))
                        .and(settings.names()),
                settings.keys());
        this.replicas = new Replicas(server, namespace, settings.replicas());
        this.propagationTime = settings.interval();
    }

    @Override
    public String name() {
        return "the rotation of the webhook's certificates";
    }

    @Override
    public Optional<String> step(Collection<FleetObject<JsonNode>> stored) throws IOException, InterruptedException {
        Bundles webhookConfigs = Bundles.of(stored);
        StoredSecret secret = StoredSecret.read(server, secretKey);
        requireNoOtherIssuer(secret.stored());
        for (FleetObject<?> webhookConfig : webhookConfigs.all()) {
            requireNoOtherIssuer(webhookConfig.document());
        }
        return switch (rotation.next(observe(secret, webhookConfigs.bundles()), Instant.now())) {
            case RotationStep.Store(CertificateSet set, String why) -> {
                write(secret.replacedBy(set, server.read(OWNER)), why);
                yield Optional.of("the update of Secret " + secretKey + " to take effect");
            }
            case RotationStep.Publish(CaBundle bundle) -> {
                for (ForcedApply write : webhookConfigs.publishing(bundle)) {
                    write(
                            write,
                            "a caBundle with " + Count.of(bundle.certificates().size(), "certificate"));
                }
                afterPublishing.run();
                yield Optional.of("the caBundle of " + FirstFew.of(webhookConfigs.without(bundle)) + " to be updated");
            }
            case RotationStep.Wait(String forWhat) -> Optional.of(forWhat);
            case RotationStep.Rest() -> Optional.empty();
        };
    }

    private RotationState observe(StoredSecret secret, List<CaBundle> bundles) {
        if (!Set.copyOf(bundles).equals(published)) {
            published = Set.copyOf(bundles);
            publishedSince = System.nanoTime();
        }
        return new RotationState(
                secret.set(),
                secret.isRequested(),
                bundles,
                System.nanoTime() - publishedSince >= propagationTime.toNanos(),
                replicas::ask);
    }

    /** Two issuers would overwrite each other's bundle forever. */
    private static void requireNoOtherIssuer(JsonNode object) throws IOException {
        if (object.at("/metadata/annotations")
                .propertyStream()
                .anyMatch(annotation -> annotation.getKey().startsWith("cert-manager.io/"))) {
            throw new IOException(object.at("/metadata/name").asText()
                    + " has cert-manager annotations; remove them, or use --webhook-certs=cert-manager");
        }
    }

    private void write(ForcedApply apply, String what) throws IOException, InterruptedException {
        if (apply.sendBy(gateway)) {
            LOG.atInfo()
                    .addKeyValue("object", Address.of(apply.write()))
                    .addKeyValue("what", what)
                    .log("updated the certificates");
        }
    }
}
