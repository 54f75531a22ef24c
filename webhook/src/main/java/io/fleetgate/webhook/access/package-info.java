/** Who calls {@code /v1/}, how often he may, and what he may read. Admission knows nothing of this package, and asks nobody. */
@NullMarked
package io.fleetgate.webhook.access;

import org.jspecify.annotations.NullMarked;
