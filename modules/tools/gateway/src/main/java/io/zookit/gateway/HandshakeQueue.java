package io.zookit.gateway;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Executor;

/**
 * Limits the concurrent TLS handshakes with one member. If all sessions of a failed member started theirs at once, none would finish in time. The
 * most urgent session is next, unless its client will give up before the move can finish. That client's reconnect needs a handshake
 * anyway, and serving it twice would make each later session late too.
 *
 * <p>The limit grows while handshakes are quick and do not delay one another, so that a slow network does not leave the processors idle. A
 * handshake that much later ones have overtaken no longer counts, because it is probably stuck at a frozen member behind a load balancer.
 *
 * <p>Each running handshake has a numbered slot, and resumes the TLS session of its predecessor in that slot. The first one in a slot is a full
 * handshake, which costs several times as much.
 *
 * <p>Not thread-safe; used only on the event loop.
 */
final class HandshakeQueue {
    static final int CONCURRENT_MIN = 8;
    static final int CONCURRENT_MAX = 64;

    private static final int QUICK_MILLIS = 500;

    private static final int GRACE_MILLIS_MAX = 5_000;

    private final NavigableMap<Urgency, Entry> waiting = new TreeMap<>(Comparator.comparingLong(Urgency::giveUpMillis)
            .thenComparingLong(Urgency::expiryMillis)
            .thenComparingLong(Urgency::number));
    private final List<Entry> running = new ArrayList<>();
    private int limit = CONCURRENT_MIN;
    private long nextNumber;
    private long completedMillis;
    private long durationMillis;

    /** The duration of a handshake that does not compete with others. */
    private long baseMillis = Long.MAX_VALUE;

    private record Urgency(long giveUpMillis, long expiryMillis, long number) {}

    /** One handshake, which waits or runs until {@link #end}. */
    final class Entry {
        private final Urgency urgency;
        private final Runnable start;
        private final Executor loop;
        private long startMillis;
        private int slot;
        private boolean startedAlone;

        private Entry(long expiryMillis, long giveUpMillis, Runnable start, Executor loop) {
            this.urgency = new Urgency(giveUpMillis, expiryMillis, nextNumber++);
            this.start = start;
            this.loop = loop;
        }

        int slot() {
            return slot;
        }

        void started(long now) {
            startMillis = now;
        }

        /** Ends a handshake after which the member has responded. */
        void complete(long now) {
            durationMillis = now - startMillis;
            completedMillis = now;
            baseMillis = startedAlone && running.size() == 1 ? durationMillis : Math.min(baseMillis, durationMillis);
            limit = durationMillis <= Math.min(QUICK_MILLIS, 2 * baseMillis) && !waiting.isEmpty()
                    ? Math.min(CONCURRENT_MAX, limit + 1)
                    : Math.max(CONCURRENT_MIN, limit - 1);
            running.removeIf(other -> other.startMillis < startMillis - durationMillis);
            end();
        }

        /** Ends or cancels the handshake. Call once. */
        void end() {
            if (waiting.remove(urgency) == null) {
                running.remove(this);
                loop.execute(HandshakeQueue.this::startNext);
            }
        }
    }

    /**
     * Adds a handshake.
     *
     * @param giveUpMillis when the client stops waiting for a move, or {@link Long#MAX_VALUE} if this is no move
     * @param start opens the connection. It runs in a later task of the loop, so attempts that time out together do not start one another
     */
    Entry add(long expiryMillis, long giveUpMillis, Runnable start, Executor loop) {
        Entry entry = new Entry(expiryMillis, giveUpMillis, start, loop);
        waiting.put(entry.urgency, entry);
        loop.execute(this::startNext);
        return entry;
    }

    private void startNext() {
        while (running.size() < limit && !waiting.isEmpty()) {
            Entry next = Objects.requireNonNull(waiting.remove(mostUrgent()));
            next.slot = lowestFreeSlot();
            next.startedAlone = running.isEmpty();
            running.add(next);
            next.start.run();
        }
    }

    private Urgency mostUrgent() {
        // The rest of a move takes about as long as its handshake.
        Urgency timely =
                waiting.higherKey(new Urgency(completedMillis + 2 * durationMillis, Long.MAX_VALUE, Long.MAX_VALUE));
        if (timely == null) {
            return waiting.firstKey();
        }
        Urgency connect = waiting.higherKey(new Urgency(Long.MAX_VALUE, Long.MIN_VALUE, 0));
        return (connect != null && connect.expiryMillis < timely.expiryMillis) ? connect : timely;
    }

    private int lowestFreeSlot() {
        BitSet used = new BitSet();
        running.forEach(entry -> used.set(entry.slot));
        return used.nextClearBit(0);
    }

    /** Returns whether another handshake would have to wait. */
    boolean isFull() {
        return running.size() + waiting.size() >= CONCURRENT_MIN;
    }

    /**
     * Returns the time from which the timeout of an attempt counts. While the member is active, the attempt gets more time in proportion to the
     * last handshake, because repeating it on a busy machine would only add work.
     */
    long withGrace(long sinceMillis, long receivedMillis) {
        long graceMillis = Math.min(GRACE_MILLIS_MAX, CONCURRENT_MIN * durationMillis);
        return Math.max(sinceMillis, Math.min(receivedMillis, sinceMillis + graceMillis));
    }

    /** Returns when a handshake last completed, or 0. */
    long completedMillis() {
        return completedMillis;
    }
}
