package io.fleetgate.webhook.config;

import io.fleetgate.certs.SubjectAltNames;
import io.fleetgate.process.SettingValues;
import java.nio.file.Path;
import java.util.List;

/**
 * Where the certificates of the listener come from.
 *
 * @param isMounted whether somebody else fills the folder, sooner or later; else a set is issued into it where it is empty
 * @param names that a certificate has to cover
 */
public record CertificateSource(Path folder, boolean isMounted, SubjectAltNames names) {

    static CertificateSource of(SettingValues values) {
        boolean isMounted =
                values.oneOf("cert-mode", List.of("issue", "mounted")).equals("mounted");
        SubjectAltNames names = values.fromSet("server-names", "names and addresses", SubjectAltNames::of);
        return new CertificateSource(
                Path.of(values.text("cert-dir")),
                isMounted,
                isMounted ? names : SubjectAltNames.loopback().and(names));
    }
}
