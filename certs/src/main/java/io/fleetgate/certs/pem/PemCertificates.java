package io.fleetgate.certs.pem;

import io.fleetgate.certs.pem.PemContent.Decoded;
import io.fleetgate.certs.pem.PemContent.Unreadable;
import java.io.ByteArrayInputStream;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.util.io.pem.PemObject;

/** Reads and writes certificate chains and bundles as PEM, preserving their order. */
public final class PemCertificates {
    private static final String CERTIFICATE = "CERTIFICATE";

    private PemCertificates() {}

    /** Reads every {@code CERTIFICATE} block and skips other types. A decoded list is never empty. */
    public static PemContent<List<X509Certificate>> read(String text) {
        return PemBlocks.read(text, PemCertificates::decode);
    }

    /** Writes only certificates, so keys or comments in the original text are dropped. */
    public static String write(List<X509Certificate> certificates) {
        StringBuilder text = new StringBuilder();
        for (X509Certificate certificate : certificates) {
            text.append(PemBlocks.write(CERTIFICATE, encoded(certificate)));
        }
        return text.toString();
    }

    private static PemContent<List<X509Certificate>> decode(List<PemObject> blocks) {
        List<X509Certificate> certificates = new ArrayList<>();
        for (PemObject block : blocks) {
            if (!block.getType().equals(CERTIFICATE)) {
                continue;
            }
            try {
                certificates.add(certificate(block.getContent()));
            } catch (CertificateException | IndexOutOfBoundsException malformed) {
                // The JDK throws IndexOutOfBoundsException for an empty Ed25519 key.
                return unreadable(certificates.size() + 1, malformed);
            }
        }
        return certificates.isEmpty()
                ? new Unreadable<>(
                        "contains no certificate (found: " + PemBlocks.types(blocks) + ")",
                        "put the certificate there, in a block that begins with BEGIN CERTIFICATE")
                : new Decoded<>(List.copyOf(certificates));
    }

    /** Go accepts an empty issuer name and Java does not. The JDK reports that cause only in its message. */
    private static Unreadable<List<X509Certificate>> unreadable(int number, Exception cause) {
        String holds = "contains a certificate (number " + number + ")";
        return String.valueOf(cause.getMessage()).contains("Empty issuer DN")
                ? new Unreadable<>(
                        holds + " with an empty issuer name, as a SelfSigned issuer of cert-manager creates",
                        "use a certificate that a CA issued; with Helm, name a CA issuer in certificates.issuerRef or leave that value empty")
                : new Unreadable<>(
                        holds + " that is not valid X.509",
                        "copy it again in full, from the BEGIN line to the END line");
    }

    private static X509Certificate certificate(byte[] der) throws CertificateException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        return (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(der));
    }

    private static byte[] encoded(X509Certificate certificate) {
        try {
            return certificate.getEncoded();
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("a certificate in memory cannot be encoded", e);
        }
    }
}
