package io.fleetgate.certs.rotation;

import io.fleetgate.certs.CaBundle;
import io.fleetgate.certs.CertificateSet;

/** What comes next. Each is one write or none, after which all is looked at anew. */
public sealed interface RotationStep {

    /** The Secret is to hold this set. */
    record Store(CertificateSet set, String why) implements RotationStep {}

    /** Every registration is to have this {@code caBundle}. */
    record Publish(CaBundle bundle) implements RotationStep {}

    /** Somebody else has to catch up first. */
    record Wait(String forWhat) implements RotationStep {}

    /** One CA is trusted, and its serving certificate is not due. */
    record Rest() implements RotationStep {}
}
