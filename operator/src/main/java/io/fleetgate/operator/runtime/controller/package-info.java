/** The control loop that every controller of the operator runs on, with its resync and metrics. It is independent of what is reconciled. */
@NullMarked
package io.fleetgate.operator.runtime.controller;

import org.jspecify.annotations.NullMarked;
