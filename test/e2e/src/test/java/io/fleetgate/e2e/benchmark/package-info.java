/**
 * What the benchmarks share: a plain client of the API server, and goals. A benchmark is a program and not a test,
 * because timings on a shared machine are unreliable.
 */
@NullMarked
package io.fleetgate.e2e.benchmark;

import org.jspecify.annotations.NullMarked;
