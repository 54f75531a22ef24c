package io.fleetgate.webhook.tls;

import io.fleetgate.certs.CaBundle;
import io.fleetgate.webhook.http.StartException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * The CA of the API server's client certificate. The TLS handshake accepts any certificate whose key the caller has, and the chain is
 * verified for each request. An expired or foreign certificate then makes the caller anonymous, instead of failing every write.
 */
public final class ClientAuthority {
    private final X509TrustManager verifier;

    private ClientAuthority(CaBundle authorities) {
        this.verifier = (X509TrustManager) authorities.trustManagers()[0];
    }

    /** Reads a PEM file, or throws a {@link StartException}. */
    public static ClientAuthority read(Path file) {
        try {
            CaBundle authorities = CaBundle.read(Files.readString(file, StandardCharsets.ISO_8859_1));
            if (authorities.certificates().isEmpty()) {
                throw new StartException("--client-ca=" + file + " contains no certificate; give the CA in PEM format");
            }
            return new ClientAuthority(authorities);
        } catch (IOException e) {
            throw new StartException("--client-ca=" + file + " cannot be read; check the path and its permissions");
        }
    }

    /** Whether a chain is valid now, is for client authentication, and leads to this CA. */
    public boolean hasIssued(X509Certificate[] chain) {
        try {
            chain[0].checkValidity();
            verifier.checkClientTrusted(chain, "UNKNOWN");
            return true;
        } catch (CertificateException _) {
            return false;
        }
    }

    TrustManager forHandshake() {
        return new X509TrustManager() {
            @Override
            public void checkClientTrusted(X509Certificate[] chain, String authType) {
                // hasIssued verifies the chain for each request.
            }

            @Override
            public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
                throw new CertificateException("this trust manager verifies only client certificates");
            }

            @Override
            public X509Certificate[] getAcceptedIssuers() {
                return new X509Certificate[0];
            }
        };
    }
}
