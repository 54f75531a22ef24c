/**
 * The coordinator and the applier from outside, over HTTP. The interfaces named {@code *Rules} hold for any API server: they are run
 * against the one in memory here, and against the real one in {@code e2e}. R and T number the published requirements and cases.
 */
@NullMarked
package io.fleetgate.operator.applying;

import org.jspecify.annotations.NullMarked;
