/** Writes to the API server, as values. Every feature produces them, and the operator's gateway sends them. */
@NullMarked
package io.fleetgate.core.write;

import org.jspecify.annotations.NullMarked;
