/** Which namespaces the operator may write into. Depends on {@code object} only. */
@NullMarked
package io.fleetgate.tenancy;

import org.jspecify.annotations.NullMarked;
