package io.fleetgate.operator.runtime.leader;

import java.util.List;

/**
 * Controllers that share a cache. They start watching when created, and write only while this replica is the leader.
 */
public interface ControllerGroup extends AutoCloseable {

    LeadershipListener leadershipListener();

    /** Waits for the initial sync of the caches that the process needs. */
    default void awaitRead() throws InterruptedException {}

    /** The reasons why the process is not ready, one line each. */
    List<String> missing();

    /** Warnings that do not affect readiness, one line each. */
    List<String> notices();

    /** Stops the controllers and their watches. */
    @Override
    void close();
}
