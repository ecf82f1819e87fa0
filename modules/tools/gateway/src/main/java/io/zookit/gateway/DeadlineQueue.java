package io.zookit.gateway;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;

/**
 * Orders objects by their deadlines. The queue only accepts an earlier deadline, so postponing one, as each response does, costs nothing. The object
 * is then returned at its old deadline, and schedules itself again. Not thread-safe.
 */
final class DeadlineQueue<T> {
    private static final long UNSET = Long.MAX_VALUE;

    /** No deadline is earlier, so a closed entry never returns to the queue. */
    private static final long CLOSED = Long.MIN_VALUE;

    private final NavigableSet<Entry> entries = new TreeSet<>(
            Comparator.<Entry>comparingLong(entry -> entry.millis).thenComparingLong(entry -> entry.number));
    private long nextNumber;

    /** The deadline of one object. */
    final class Entry {
        private final long number = nextNumber++;
        private final T owner;
        private long millis = UNSET;

        Entry(T owner) {
            this.owner = owner;
        }

        /** Sets the deadline, unless an earlier one is set. */
        void dueBy(long deadlineMillis) {
            if (deadlineMillis < millis) {
                entries.remove(this);
                millis = deadlineMillis;
                entries.add(this);
            }
        }

        /** Removes the entry for good. */
        void close() {
            entries.remove(this);
            millis = CLOSED;
        }
    }

    /** Clears the deadlines up to a time, and returns their owners. */
    List<T> takeDue(long dueMillis) {
        List<T> due = new ArrayList<>();
        while (nextMillis() <= dueMillis) {
            Entry first = Objects.requireNonNull(entries.pollFirst());
            first.millis = UNSET;
            due.add(first.owner);
        }
        return due;
    }

    /** Returns the earliest deadline, or {@link Long#MAX_VALUE}. */
    long nextMillis() {
        return entries.isEmpty() ? Long.MAX_VALUE : entries.first().millis;
    }
}
