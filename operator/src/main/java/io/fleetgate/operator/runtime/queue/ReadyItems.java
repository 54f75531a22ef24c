package io.fleetgate.operator.runtime.queue;

import io.fleetgate.core.queue.Priority;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Stream;

/** The items that wait for a worker, each with the highest priority that it was added with. Not thread-safe. */
final class ReadyItems<T> {
    private final SequencedSet<T> urgent = new LinkedHashSet<>();
    private final SequencedSet<T> started = new LinkedHashSet<>();
    private final SequencedSet<T> normal = new LinkedHashSet<>();

    void add(T item, Priority priority) {
        if (priority == Priority.URGENT) {
            normal.remove(item);
            started.remove(item);
            urgent.addLast(item);
        } else if (priority == Priority.STARTED && !urgent.contains(item)) {
            normal.remove(item);
            started.add(item);
        } else if (!contains(item)) {
            normal.add(item);
        }
    }

    /** Takes the newest urgent item, so that one change does not wait for a burst of earlier ones. */
    Optional<T> takeUrgent() {
        return urgent.isEmpty() ? Optional.empty() : Optional.of(urgent.removeLast());
    }

    /** Takes the oldest item: started work first, then the rest of a burst of urgent items, then all others. */
    Optional<T> takeNext() {
        return Stream.of(started, urgent, normal)
                .filter(items -> !items.isEmpty())
                .findFirst()
                .map(SequencedSet::removeFirst);
    }

    boolean contains(T item) {
        return urgent.contains(item) || started.contains(item) || normal.contains(item);
    }

    int size() {
        return urgent.size() + started.size() + normal.size();
    }

    void clear() {
        Stream.of(urgent, started, normal).forEach(Set::clear);
    }
}
