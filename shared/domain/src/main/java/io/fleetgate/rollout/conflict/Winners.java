package io.fleetgate.rollout.conflict;

import java.util.List;

/**
 * The candidates that won on one target, and why the others lost.
 *
 * @param accepted winner first, at most one per unique name
 * @param losses one for every other candidate, in a deterministic order
 */
public record Winners(List<Candidate> accepted, List<Loss> losses) {}
