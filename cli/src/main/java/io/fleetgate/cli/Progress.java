package io.fleetgate.cli;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Says on a terminal what is being done, once that has taken a second; in a pipe, nothing. */
final class Progress implements AutoCloseable {
    private static final String ERASE = "\r\u001b[K";

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().factory());
    private final Console console;
    private volatile String work;
    private int seconds;

    Progress(Console console, String work) {
        this.console = console;
        this.work = work;
        if (console.isTerminal()) {
            var _ = timer.scheduleAtFixedRate(this::show, 1, 1, TimeUnit.SECONDS);
        }
    }

    void now(String next) {
        work = next;
    }

    /** Leaves the line as it was. */
    @Override
    public void close() {
        timer.close();
        if (seconds > 0) {
            console.err().print(ERASE);
            console.err().flush();
        }
    }

    private void show() {
        console.err().print(ERASE + work + ", " + ++seconds + " s");
        console.err().flush();
    }
}
