package io.fleetgate.certs;

import static io.fleetgate.certs.CertificateFile.CERTIFICATE;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Validates the chain in {@code tls.crt}, independently of the other files. */
final class ChainRules {
    private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
    private static final String ANY_PURPOSE = "2.5.29.37.0";

    private ChainRules() {}

    static List<CertificateProblem> problems(List<X509Certificate> chain, SubjectAltNames wanted, Instant now) {
        return Stream.of(validity(chain, now), order(chain), names(chain.getFirst(), wanted), purpose(chain.getFirst()))
                .flatMap(List::stream)
                .toList();
    }

    private static List<CertificateProblem> validity(List<X509Certificate> chain, Instant now) {
        return chain.stream()
                .flatMap(certificate -> Validity.problem(CERTIFICATE, certificate, now).stream())
                .toList();
    }

    private static List<CertificateProblem> order(List<X509Certificate> chain) {
        List<CertificateProblem> problems = new ArrayList<>();
        for (int i = 1; i < chain.size(); i++) {
            X509Certificate subject = chain.get(i - 1);
            X509Certificate issuer = chain.get(i);
            if (subject.equals(issuer)) {
                problems.add(new CertificateProblem(
                        CERTIFICATE,
                        "contains " + CertificateText.certificate(issuer) + " twice",
                        "remove one of the two"));
            } else if (!Signatures.isSignedBy(subject, issuer)) {
                problems.add(new CertificateProblem(
                        CERTIFICATE,
                        "is not a chain: certificate " + (i + 1) + ", " + CertificateText.certificate(issuer)
                                + ", did not sign certificate " + i + ", " + CertificateText.certificate(subject),
                        "put the serving certificate first, followed by its issuers in order"));
            } else if (issuer.getBasicConstraints() < 0) {
                problems.add(new CertificateProblem(
                        CERTIFICATE,
                        "contains an issuer that is not a CA: " + CertificateText.certificate(issuer),
                        "use a serving certificate that a CA issued"));
            }
        }
        return problems;
    }

    private static List<CertificateProblem> names(X509Certificate leaf, SubjectAltNames wanted) {
        try {
            List<String> missing = SubjectAltNames.in(leaf).missing(wanted);
            return missing.isEmpty()
                    ? List.of()
                    : List.of(new CertificateProblem(
                            CERTIFICATE,
                            "does not cover " + String.join(", ", missing) + ", which clients use to reach this server",
                            "reissue it with the missing subject alternative names, or "
                                    + CertificateProblem.START_OVER));
        } catch (CertificateParsingException unreadable) {
            return List.of(new CertificateProblem(
                    CERTIFICATE, "has subject alternative names that cannot be read", "reissue it"));
        }
    }

    /** A certificate without the extension is valid for any purpose. */
    private static List<CertificateProblem> purpose(X509Certificate leaf) {
        try {
            List<String> purposes = leaf.getExtendedKeyUsage();
            return purposes == null || purposes.contains(SERVER_AUTH) || purposes.contains(ANY_PURPOSE)
                    ? List.of()
                    : List.of(new CertificateProblem(
                            CERTIFICATE,
                            "is not a server certificate: its extended key usage lacks serverAuth",
                            "reissue it with the extended key usage serverAuth"));
        } catch (CertificateParsingException unreadable) {
            return List.of(
                    new CertificateProblem(CERTIFICATE, "has an extended key usage that cannot be read", "reissue it"));
        }
    }
}
