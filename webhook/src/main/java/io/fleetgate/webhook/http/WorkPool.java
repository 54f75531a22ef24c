package io.fleetgate.webhook.http;

import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A small pool of platform threads for long computations. On the server's virtual threads, such work would occupy every
 * carrier and block short requests. Platform threads are time-sliced.
 */
public final class WorkPool implements AutoCloseable {
    private final ThreadPoolExecutor threads;

    /**
     * Creates a pool.
     *
     * @param concurrency the number of tasks that run at the same time
     * @param queueSize the number of tasks that may wait; further tasks are rejected
     */
    public WorkPool(String name, int concurrency, int queueSize) {
        this.threads = new ThreadPoolExecutor(
                concurrency,
                concurrency,
                1,
                TimeUnit.MINUTES,
                new ArrayBlockingQueue<>(queueSize),
                Thread.ofPlatform().daemon().name(name, 1).factory());
    }

    /**
     * Runs a task and waits for it. The task is interrupted on timeout, or when the caller stops waiting.
     *
     * @throws ProblemException if the queue is full, the time runs out, or the task throws one
     */
    public <T> T run(Duration limit, Callable<T> work) throws Exception {
        FutureTask<T> task = new FutureTask<>(work);
        try {
            threads.execute(task);
            return task.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            throw ErrorCode.OVERLOADED.refusal("too many plans and explanations are in progress; try again");
        } catch (TimeoutException e) {
            throw ErrorCode.DEADLINE_EXCEEDED.refusal(
                    "the request timed out; send fewer documents, or request less detail");
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        } finally {
            if (task.cancel(true)) {
                threads.remove(task);
            }
        }
    }

    /** Interrupts running tasks without waiting for them. */
    @Override
    public void close() {
        threads.shutdownNow();
    }
}
