package io.fleetgate.webhook.metrics;

import io.fleetgate.webhook.tls.ServedCertificates;
import io.micrometer.core.instrument.Gauge;

/** What there is to alert on about the certificate that is served. */
public final class CertificateMetrics {

    private CertificateMetrics() {}

    public static void addTo(Metrics metrics, ServedCertificates certificates) {
        Gauge.builder(
                        "fleetgate.certificate.expiry.timestamp.seconds",
                        () -> certificates.notAfter().getEpochSecond())
                .description("When the chain that is served expires; 0 while there is none.")
                .register(metrics.registry());
        Gauge.builder(
                        "fleetgate.certificate.refused",
                        () -> certificates.notices().isEmpty() ? 0 : 1)
                .description("1 while what is in the folder cannot be served.")
                .register(metrics.registry());
    }
}
