package io.fleetgate.certs;

import java.security.Key;

/** The keys that are issued here; the constants are the names of their algorithms. */
public enum KeyType {
    /** P-256. */
    EC,
    /** 2048 bits. */
    RSA;

    public boolean isOf(Key key) {
        return key.getAlgorithm().equals(name());
    }
}
