package io.fleetgate.operator.rollout.credentials;

import io.fleetgate.operator.oci.TagResponse;

/** The credentials for a registry cannot be read until the user fixes the cause. */
public final class UnusableCredentialsException extends Exception {
    private static final long serialVersionUID = 1L;

    UnusableCredentialsException(String message) {
        super(message, null, false, false);
    }

    public TagResponse.Failed answer() {
        return new TagResponse.Failed(TagResponse.Fault.CREDENTIALS, String.valueOf(getMessage()));
    }
}
