package io.fleetgate.certs.rotation;

import java.security.cert.X509Certificate;
import java.util.List;

/**
 * One process of the webhook.
 *
 * @param chain what it has presented in a handshake, leaf first; empty where it could not be reached, or is trusted by nobody
 */
public record Replica(String address, List<X509Certificate> chain) {}
