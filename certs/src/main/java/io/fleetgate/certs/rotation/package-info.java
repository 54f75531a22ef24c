/** How the webhook's certificates are replaced without a failed call. Decides by what it is shown; has no clock and no memory. */
@NullMarked
package io.fleetgate.certs.rotation;

import org.jspecify.annotations.NullMarked;
