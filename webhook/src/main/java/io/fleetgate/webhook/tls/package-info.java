/** What the listener presents, and whether an API server would get an answer from it. */
@NullMarked
package io.fleetgate.webhook.tls;

import org.jspecify.annotations.NullMarked;
