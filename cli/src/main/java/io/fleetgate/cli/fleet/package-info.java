/** The fleet that plans and explanations are about: behind a server, in files, or captured into one. */
@NullMarked
package io.fleetgate.cli.fleet;

import org.jspecify.annotations.NullMarked;
