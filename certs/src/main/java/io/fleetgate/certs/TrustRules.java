package io.fleetgate.certs;

import static io.fleetgate.certs.CertificateFile.CA_CERTIFICATE;
import static io.fleetgate.certs.CertificateFile.CA_KEY;
import static io.fleetgate.certs.CertificateFile.KEY;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;

/** Checks that each key matches its certificate, and that the CA signed the chain. */
final class TrustRules {
    private TrustRules() {}

    static List<CertificateProblem> servingKey(List<X509Certificate> chain, PrivateKey key) {
        if (Signatures.isPair(key, chain.getFirst().getPublicKey())) {
            return List.of();
        }
        for (X509Certificate other : chain) {
            if (Signatures.isPair(key, other.getPublicKey())) {
                return List.of(new CertificateProblem(
                        KEY,
                        "belongs to " + CertificateText.certificate(other)
                                + ", which is not the first certificate in tls.crt",
                        "put that certificate first, followed by its issuers in order"));
            }
        }
        return List.of(new CertificateProblem(
                KEY,
                "does not match tls.crt: it is not the key of " + CertificateText.certificate(chain.getFirst()),
                "use a matching key and certificate, or " + CertificateProblem.START_OVER));
    }

    static List<CertificateProblem> authorityKey(List<X509Certificate> bundle, PrivateKey key) {
        return bundle.stream().anyMatch(ca -> Signatures.isPair(key, ca.getPublicKey()))
                ? List.of()
                : List.of(new CertificateProblem(
                        CA_KEY,
                        "does not match ca.crt: it is not the key of any certificate in it",
                        "put the CA's own key there, or remove the file if the CA is external"));
    }

    /** One valid CA is enough, because the bundle may still contain the old CA during a rotation. */
    static List<CertificateProblem> trusted(List<X509Certificate> chain, List<X509Certificate> bundle, Instant now) {
        List<X509Certificate> anchors =
                bundle.stream().filter(ca -> isAnchorOf(ca, chain)).toList();
        if (anchors.isEmpty()) {
            return List.of(new CertificateProblem(
                    CA_CERTIFICATE,
                    "does not verify tls.crt: no CA in it signed the chain, which ends with the issuer "
                            + CertificateText.issuer(chain.getLast()),
                    "put the certificate of that issuer there, or " + CertificateProblem.START_OVER));
        }
        return anchors.stream().anyMatch(ca -> Validity.holds(ca, now))
                ? List.of()
                : anchors.stream()
                        .flatMap(ca -> Validity.problem(CA_CERTIFICATE, ca, now).stream())
                        .toList();
    }

    /** The root of the chain, if it is included. Published when there is no {@code ca.crt}. */
    static List<X509Certificate> ownRoot(List<X509Certificate> chain) {
        X509Certificate last = chain.getLast();
        return Signatures.isSignedBy(last, last) ? List.of(last) : List.of();
    }

    private static boolean isAnchorOf(X509Certificate ca, List<X509Certificate> chain) {
        boolean contained = chain.contains(ca);
        boolean signer =
                ca.getBasicConstraints() >= 0 && chain.stream().anyMatch(link -> Signatures.isSignedBy(link, ca));
        return contained || signer;
    }
}
