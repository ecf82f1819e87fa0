package io.zookit.session.buckets;

import io.zookit.model.Check;
import io.zookit.spi.session.SessionExpiry;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks session expiry in time buckets. A session that was last active at time {@code now} expires at
 * {@code t = now + timeout}, rounded up to the next multiple of the interval: {@code (t / interval + 1) * interval}.
 * Sessions with the same rounded deadline share a bucket.
 *
 * <p>A session changes buckets at most once per interval, so most session activity modifies nothing. The cost of an
 * expiry check is proportional to the number of expired sessions, not of live ones. A session never expires before its
 * timeout, and expires at most one interval after it.
 */
final class BucketExpiry implements SessionExpiry {
    private final int intervalMillis;
    private final Map<Long, TrackedSession> sessions = new HashMap<>();
    private final Map<Long, Bucket> buckets = new HashMap<>();
    /** All buckets, earliest deadline first. An empty bucket is removed only when it reaches the head of this queue. */
    private final PriorityQueue<Bucket> order = new PriorityQueue<>();

    /**
     * Creates an empty tracker.
     *
     * @param intervalMillis the width of a bucket, at least 1
     */
    BucketExpiry(int intervalMillis) {
        Check.state(intervalMillis > 0, "the interval must be at least 1 ms");
        this.intervalMillis = intervalMillis;
    }

    @Override
    public void touch(long sessionId, int timeoutMillis, long nowMillis) {
        Check.state(timeoutMillis > 0, "the session timeout must be positive");
        long deadlineMillis = roundUp(nowMillis + timeoutMillis);
        TrackedSession session = sessions.get(sessionId);
        if (session == null) {
            session = new TrackedSession(sessionId);
            sessions.put(sessionId, session);
        }
        Bucket current = session.bucket;
        if (current != null) {
            if (current.deadlineMillis() == deadlineMillis) {
                return;
            }
            current.remove(session);
        }
        bucket(deadlineMillis).add(session);
    }

    /** Returns the next multiple of the interval. Also handles negative times, which a monotonic clock may return. */
    private long roundUp(long timeMillis) {
        return (Math.floorDiv(timeMillis, (long) intervalMillis) + 1) * intervalMillis;
    }

    private Bucket bucket(long deadlineMillis) {
        Bucket bucket = buckets.get(deadlineMillis);
        if (bucket == null) {
            bucket = new Bucket(deadlineMillis);
            buckets.put(deadlineMillis, bucket);
            order.add(bucket);
        }
        return bucket;
    }

    @Override
    public void remove(long sessionId) {
        TrackedSession session = sessions.remove(sessionId);
        if (session != null && session.bucket != null) {
            session.bucket.remove(session);
        }
    }

    @Override
    public void expired(long nowMillis, LongConsumer sessionId) {
        for (Bucket due = nextBucket(); due != null && due.deadlineMillis() <= nowMillis; due = nextBucket()) {
            // Remove one session at a time from the head, because the consumer may touch or remove sessions of this
            // bucket.
            TrackedSession session = due.first();
            if (session != null) {
                remove(session.id);
                sessionId.accept(session.id);
            }
        }
    }

    @Override
    public long nextDeadlineMillis() {
        Bucket next = nextBucket();
        return next == null ? Long.MAX_VALUE : next.deadlineMillis();
    }

    /** Returns the non-empty bucket with the earliest deadline, and discards the empty buckets before it. */
    private @Nullable Bucket nextBucket() {
        Bucket next = order.peek();
        while (next != null && next.isEmpty()) {
            order.remove();
            buckets.remove(next.deadlineMillis());
            next = order.peek();
        }
        return next;
    }

    @Override
    public long deadlineMillis(long sessionId) {
        TrackedSession session = sessions.get(sessionId);
        return session == null || session.bucket == null ? -1 : session.bucket.deadlineMillis();
    }

    /** Returns the number of buckets, including empty ones that have not been discarded yet. */
    int bucketCount() {
        return buckets.size();
    }
}
