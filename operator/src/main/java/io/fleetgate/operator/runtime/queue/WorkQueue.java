package io.fleetgate.operator.runtime.queue;

import io.fleetgate.core.queue.Priority;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/**
 * A deduplicating work queue with priorities and delays. Thread-safe.
 *
 * <p>An item that is added while it is being processed is queued again when it is done, so no two workers have the same
 * item. The queue starts shut, and drops what is added until it is opened. Delays use the monotonic clock.
 *
 * @param <T> the item type; equal items are merged
 */
public final class WorkQueue<T> {
    /** Maximum number of items that are processed as urgent at the same time. */
    public static final int URGENT_SLOTS = 4;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Condition idle = lock.newCondition();
    private final LongSupplier nanoTime;

    private final ReadyItems<T> ready = new ReadyItems<>();
    private final Set<T> active = new HashSet<>();
    private final Set<T> urgent = new HashSet<>();
    private final Map<T, Priority> again = new HashMap<>();
    private final Delays<T> later = new Delays<>();
    private int regularSlots = Integer.MAX_VALUE;
    private boolean isOpen;
    private boolean isClosed;

    public WorkQueue() {
        this(System::nanoTime);
    }

    WorkQueue(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Queues an item now, even if it was delayed. */
    public void add(T item) {
        lock.lock();
        try {
            put(item, Priority.NORMAL);
            changed.signal();
        } finally {
            lock.unlock();
        }
    }

    public void addAll(Collection<T> items) {
        items.forEach(this::add);
    }

    /** Queues items with priorities. An item that is already queued keeps the higher priority. */
    public void addAll(Map<T, Priority> items) {
        lock.lock();
        try {
            items.forEach(this::put);
            changed.signal(); // each worker that takes an item wakes the next one
        } finally {
            lock.unlock();
        }
    }

    /** Limits how many items that are not urgent are processed at once, so that further workers stay free for urgent ones. */
    public void limitRegular(int slots) {
        lock.lock();
        try {
            regularSlots = slots;
        } finally {
            lock.unlock();
        }
    }

    /** Whether an item that is being processed is urgent, or has become so since it was taken. */
    public boolean isUrgent(T item) {
        lock.lock();
        try {
            if (again.get(item) == Priority.URGENT && urgent.size() < URGENT_SLOTS) {
                urgent.add(item);
            }
            return urgent.contains(item);
        } finally {
            lock.unlock();
        }
    }

    /** Queues an item after a delay, unless it is already queued or scheduled for an earlier time. */
    public void addAfter(T item, Duration delay) {
        lock.lock();
        try {
            long until = nanoTime.getAsLong() + delay.toNanos();
            if (isOpen && !ready.contains(item) && later.schedule(item, until)) {
                changed.signal();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Waits for an item. The caller must pass it to {@link #done}. Returns empty once the queue is closed. */
    public Optional<T> take() throws InterruptedException {
        lock.lock();
        try {
            while (true) {
                long wait = becomeReady();
                if (isClosed) {
                    return Optional.empty();
                }
                Optional<T> item = next();
                if (item.isPresent()) {
                    active.add(item.get());
                    changed.signal();
                    return item;
                }
                if (wait == Long.MAX_VALUE) {
                    changed.await();
                } else {
                    long _ = changed.awaitNanos(wait);
                }
            }
        } finally {
            lock.unlock();
        }
    }

    /** Marks an item as processed, so that it can be taken again. */
    public void done(T item) {
        lock.lock();
        try {
            active.remove(item);
            urgent.remove(item);
            Priority priority = again.remove(item);
            if (priority != null) {
                put(item, priority);
            }
            changed.signal();
            idle.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Starts accepting items. */
    public void open() {
        lock.lock();
        try {
            isOpen = !isClosed;
        } finally {
            lock.unlock();
        }
    }

    /** Drops all waiting items and accepts none until {@link #open}. Items being processed are not affected. */
    public void shut() {
        lock.lock();
        try {
            isOpen = false;
            ready.clear();
            again.clear();
            later.clear();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Waits until no item is being processed. Returns false on timeout. */
    public boolean awaitIdle(Duration atMost) throws InterruptedException {
        lock.lock();
        try {
            long left = atMost.toNanos();
            while (!active.isEmpty() && left > 0) {
                left = idle.awaitNanos(left);
            }
            return active.isEmpty();
        } finally {
            lock.unlock();
        }
    }

    public QueueDepth depth() {
        lock.lock();
        try {
            return new QueueDepth(ready.size() + again.size(), active.size(), later.size());
        } finally {
            lock.unlock();
        }
    }

    /** Shuts the queue permanently and wakes all waiting workers. */
    public void close() {
        lock.lock();
        try {
            isClosed = true;
            shut();
        } finally {
            lock.unlock();
        }
    }

    private Optional<T> next() {
        Optional<T> first = urgent.size() < URGENT_SLOTS ? ready.takeUrgent() : Optional.empty();
        first.ifPresent(urgent::add);
        return first.isPresent() || active.size() - urgent.size() >= regularSlots ? first : ready.takeNext();
    }

    private void put(T item, Priority priority) {
        if (!isOpen) {
            return;
        }
        later.forget(item);
        if (active.contains(item)) {
            again.merge(item, priority, Priority::or);
        } else {
            ready.add(item, priority);
        }
    }

    /** Queues the delayed items that are due. Returns the nanoseconds until the next one is due. */
    private long becomeReady() {
        long now = nanoTime.getAsLong();
        Optional<T> due = later.takeDue(now);
        while (due.isPresent()) {
            put(due.get(), Priority.NORMAL);
            due = later.takeDue(now);
        }
        return later.untilNext(now);
    }
}
