/** Examines an installation from outside, with the rights of whoever asks. It changes nothing, and reads no Secret. */
@NullMarked
package io.fleetgate.cli.doctor;

import org.jspecify.annotations.NullMarked;
