package io.fleetgate.operator.config;

import io.fleetgate.certs.KeyType;
import io.fleetgate.certs.SubjectAltNames;
import io.fleetgate.process.ListenAddress;
import io.fleetgate.process.Setting;
import io.fleetgate.process.SettingValues;
import io.fleetgate.templates.webhookconfig.WebhookConfigDocument;
import io.fleetgate.tenancy.provision.AdmissionDependencies;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * How the operator manages the webhook's certificates.
 *
 * @param names subject alternative names in addition to those of the Service
 * @param replicas empty to use the endpoints of the Service
 * @param interval the reconcile interval, which is also the time that API servers get to load a new CA bundle
 * @param stalledAfter how long a rotation may wait before it is reported as stalled
 */
public record CertificateSettings(
        SubjectAltNames names, KeyType keys, List<ListenAddress> replicas, Duration interval, Duration stalledAfter) {

    /** The Service of the webhook, in the operator's namespace. */
    public static final String SERVICE = "fleetgate-webhook";

    /** The TLS Secret, in the same namespace. */
    public static final String SECRET = SERVICE + "-tls";

    /** The ClusterRole that owns the Secret, so that uninstalling deletes it. */
    public static final String OWNER = "fleetgate-operator-certificates";

    /** The webhook configurations whose {@code caBundle} the operator writes. */
    public static final List<String> REGISTRATIONS =
            List.of(WebhookConfigDocument.INSTALLED, AdmissionDependencies.REGISTRATION);

    static final List<Setting> SETTINGS = List.of(
            new Setting(
                    "webhook-certs",
                    "self|cert-manager|files",
                    "files",
                    "Issuer of the webhook's certificates. With self, the operator issues them, writes caBundle and stores them in the Secret "
                            + SECRET + "."),
            new Setting(
                    "webhook-names",
                    "NAME,...",
                    "",
                    "DNS names and IP addresses for the webhook's certificate, in addition to the Service " + SERVICE
                            + " and loopback."),
            new Setting(
                    "webhook-key", "ec|rsa", "ec", "Key type of the webhook's certificates: ECDSA P-256 or RSA 2048."),
            new Setting(
                    "webhook-replicas",
                    "HOST:PORT,...",
                    "",
                    "Webhook replicas that must serve a new certificate before the old CA is removed. Defaults to the endpoints of the Service."),
            new Setting(
                    "rotation-interval",
                    "DURATION",
                    "10s",
                    "Interval between checks of the Secret. API servers get the same time to load a new caBundle."),
            new Setting(
                    "rotation-timeout",
                    "DURATION",
                    "10m",
                    "How long a rotation may take before it is reported as stalled. The rotation continues.",
                    List.of("rotation-patience")));

    /** Empty unless the operator manages the certificates. */
    static Optional<CertificateSettings> of(SettingValues values, Scope scope) {
        boolean isOurs = values.oneOf("webhook-certs", List.of("self", "cert-manager", "files"))
                .equals("self");
        if (isOurs && scope.controllers().contains(ControllerName.TENANTS)) {
            values.refuse(
                    "webhook-certs",
                    "is not valid for the provisioner, which has no access to Secrets; set it on the operator");
        }
        CertificateSettings settings = new CertificateSettings(
                values.fromSet("webhook-names", "names and addresses", SubjectAltNames::of),
                values.oneOf("webhook-key", List.of("ec", "rsa")).equals("rsa") ? KeyType.RSA : KeyType.EC,
                replicas(values),
                values.duration("rotation-interval"),
                values.duration("rotation-timeout"));
        return Optional.of(settings).filter(_ -> isOurs);
    }

    private static List<ListenAddress> replicas(SettingValues values) {
        Set<String> given = values.set("webhook-replicas");
        List<ListenAddress> replicas = given.stream()
                .flatMap(text -> ListenAddress.parse(text).stream())
                .toList();
        if (replicas.size() < given.size()) {
            values.refuse("webhook-replicas", "must be HOST:PORT, separated by commas");
        }
        return replicas;
    }
}
