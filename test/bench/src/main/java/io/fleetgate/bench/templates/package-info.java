/** The cost of rendering templates, without a process, network or cluster. */
@NullMarked
package io.fleetgate.bench.templates;

import org.jspecify.annotations.NullMarked;
