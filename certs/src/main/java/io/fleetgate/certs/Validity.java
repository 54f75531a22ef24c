package io.fleetgate.certs;

import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Optional;

/** Checks validity periods. Both ends are inclusive, as in RFC 5280. */
final class Validity {
    private Validity() {}

    static boolean holds(X509Certificate certificate, Instant now) {
        return !now.isBefore(certificate.getNotBefore().toInstant())
                && !now.isAfter(certificate.getNotAfter().toInstant());
    }

    static Optional<CertificateProblem> problem(CertificateFile file, X509Certificate certificate, Instant now) {
        if (holds(certificate, now)) {
            return Optional.empty();
        }
        Instant notBefore = certificate.getNotBefore().toInstant();
        Instant notAfter = certificate.getNotAfter().toInstant();
        String subject = CertificateText.certificate(certificate);
        return Optional.of(
                now.isBefore(notBefore)
                        ? new CertificateProblem(
                                file,
                                "is not valid yet: " + subject + " is valid from " + notBefore
                                        + ", and the current time is " + now,
                                "correct the clock, or wait until then")
                        : new CertificateProblem(
                                file,
                                "is no longer valid: " + subject + " expired at " + notAfter
                                        + ", and the current time is " + now,
                                "replace it with a renewed one, or " + CertificateProblem.START_OVER));
    }
}
