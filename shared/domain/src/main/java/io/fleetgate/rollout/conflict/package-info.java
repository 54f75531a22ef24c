/**
 * Decides which of the releases bound to one target are accepted: one per unique name, highest priority first, with
 * anti-affinity in both directions. A pure function of the candidates that does not use the store.
 */
@NullMarked
package io.fleetgate.rollout.conflict;

import org.jspecify.annotations.NullMarked;
