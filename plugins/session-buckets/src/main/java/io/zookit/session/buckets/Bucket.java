package io.zookit.session.buckets;

import org.jspecify.annotations.Nullable;

/**
 * The sessions that share one expiry time, in insertion order. They form an intrusive doubly linked list, so removal
 * takes constant time.
 */
final class Bucket implements Comparable<Bucket> {
    private final long deadlineMillis;
    private @Nullable TrackedSession first;
    private @Nullable TrackedSession last;

    Bucket(long deadlineMillis) {
        this.deadlineMillis = deadlineMillis;
    }

    long deadlineMillis() {
        return deadlineMillis;
    }

    boolean isEmpty() {
        return first == null;
    }

    @Nullable
    TrackedSession first() {
        return first;
    }

    /** Appends a session that is not in any bucket. */
    void add(TrackedSession session) {
        session.bucket = this;
        session.previous = last;
        if (last == null) {
            first = session;
        } else {
            last.next = session;
        }
        last = session;
    }

    /** Removes a session that is in this bucket. */
    void remove(TrackedSession session) {
        TrackedSession before = session.previous;
        TrackedSession after = session.next;
        if (before == null) {
            first = after;
        } else {
            before.next = after;
        }
        if (after == null) {
            last = before;
        } else {
            after.previous = before;
        }
        session.bucket = null;
        session.previous = null;
        session.next = null;
    }

    @Override
    public int compareTo(Bucket other) {
        return Long.compare(deadlineMillis, other.deadlineMillis);
    }
}
