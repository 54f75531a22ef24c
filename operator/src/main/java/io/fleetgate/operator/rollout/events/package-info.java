/** Kubernetes Events about the steps of the rollout controllers. */
@NullMarked
package io.fleetgate.operator.rollout.events;

import org.jspecify.annotations.NullMarked;
