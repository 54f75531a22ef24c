/** The provisioner applies the decisions of {@code io.fleetgate.tenancy.provision}, namespace by namespace, in its own process. In the operator, {@link io.fleetgate.operator.tenancy.Handoffs} waits for its result. */
@NullMarked
package io.fleetgate.operator.tenancy;

import org.jspecify.annotations.NullMarked;
