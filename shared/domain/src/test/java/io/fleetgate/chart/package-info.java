/** Generates the reference of the Helm chart's values. It reads the chart's files and uses no main code. */
@NullMarked
package io.fleetgate.chart;

import org.jspecify.annotations.NullMarked;
