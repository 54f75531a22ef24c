package io.fleetgate.certs;

/** A problem with one file of a certificate set, and its fix. */
public record CertificateProblem(CertificateFile file, String message, String fix) {
    /** The fix that always works for self-issued certificates. */
    static final String START_OVER = "remove ca.key, ca.crt, tls.key and tls.crt to generate new ones";

    /** The file, cause and fix on one line. */
    public String sentence() {
        return file.fileName() + " " + message + "; " + fix + ".";
    }
}
