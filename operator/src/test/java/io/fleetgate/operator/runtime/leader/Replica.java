package io.fleetgate.operator.runtime.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** An election participant with an adjustable clock. Records its leadership transitions. */
final class Replica implements LeadershipListener, AutoCloseable {
    static final Duration LEASE = Duration.ofSeconds(3);

    private static final LeaseConfig CONFIG =
            new LeaseConfig(Optional.empty(), "operator", LEASE, Duration.ofMillis(2250), Duration.ofMillis(450));

    private final String name;
    private final LeaseElection election;
    private final BlockingQueue<Transition> transitions = new LinkedBlockingQueue<>();

    private volatile Duration passed = Duration.ZERO;
    private volatile Duration wallClockOffset = Duration.ZERO;
    private volatile Runnable drain = () -> {};

    /** A listener callback, with its {@link System#nanoTime} and the state of the write fence at that time. */
    record Transition(boolean isStart, long time, boolean isFenceOpen) {}

    Replica(String name, MockLeases leases) {
        this.name = name;
        this.election = new LeaseElection(
                leases.client(name, LeaseElection.requestTimeout(CONFIG)),
                CONFIG,
                "fleet-system",
                new ReplicaIdentity(name),
                this::now);
    }

    Replica start() {
        election.start(this);
        return this;
    }

    void setWallClock(Duration offset) {
        wallClockOffset = offset;
    }

    /** Advances both clocks. */
    void pass(Duration time) {
        passed = passed.plus(time);
    }

    /** Sets the work that runs when this replica stops leading. */
    void drainBy(Runnable work) {
        drain = work;
    }

    LeaseElection election() {
        return election;
    }

    Transition awaitStart() throws InterruptedException {
        return await(true);
    }

    Transition awaitStop() throws InterruptedException {
        return await(false);
    }

    /** Whether every transition has been consumed by an await. */
    boolean hasNoMoreTransitions() {
        return transitions.isEmpty();
    }

    @Override
    public void onStarted() {
        transitions.add(new Transition(true, System.nanoTime(), election.left().isPositive()));
    }

    @Override
    public void onStopped() {
        transitions.add(new Transition(false, System.nanoTime(), election.left().isPositive()));
        drain.run();
    }

    @Override
    public void close() {
        election.close();
    }

    private Transition await(boolean isStart) throws InterruptedException {
        Transition next = transitions.poll(20, TimeUnit.SECONDS);
        assertThat(next).as("%s changes leadership within 20 s", name).isNotNull();
        assertThat(next.isStart).as("%s begins to lead", name).isEqualTo(isStart);
        return next;
    }

    private Moment now() {
        return new Moment(
                System.nanoTime() + passed.toNanos(), Instant.now().plus(passed).plus(wallClockOffset));
    }
}
