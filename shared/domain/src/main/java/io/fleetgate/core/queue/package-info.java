/** Priorities and fair ordering of work that competes for limited slots. Callers supply the threads, locks and clocks. */
@NullMarked
package io.fleetgate.core.queue;

import org.jspecify.annotations.NullMarked;
