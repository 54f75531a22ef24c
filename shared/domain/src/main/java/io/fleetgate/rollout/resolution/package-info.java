/**
 * Resolves which releases each target runs once the operator has fully reconciled, and which targets a change can
 * affect. Pure functions of a snapshot and the effective bindings from {@code binding}. Package {@code conflict} picks
 * the winners.
 */
@NullMarked
package io.fleetgate.rollout.resolution;

import org.jspecify.annotations.NullMarked;
