package io.zookit.transport.netty;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Limits the memory that partially received requests use across all connections of an event loop. While the budget is
 * exhausted, only a few connections at a time may finish their partial request, and the others are paused. Connections
 * without a partial request are still read, so short requests get through. Not thread-safe; used only by the event
 * loop.
 */
final class InboundBufferBudget {
    /** Number of connections that may finish a request while the budget is exhausted. */
    private static final int FINISHING_MAX = 4;
    /** Time after which a connection that was allowed to finish its request is closed if it has sent nothing. */
    private static final long STALL_NANOS = 5_000_000_000L;
    /**
     * Number of periodic checks without progress that are also required before a connection is closed. This keeps a
     * stall of the event loop from being mistaken for an idle client.
     */
    private static final int STALL_CHECKS = 50;

    /** The stall time that always applies, however many connections are waiting. */
    private static final long STALL_NANOS_MIN = 200_000_000;

    /** A connection that holds up to this much may use the reserve. */
    private static final int SMALL_BYTES = 64 * 1024;

    /** The reserve is as large as the budget, up to this size. */
    private static final int RESERVE_BYTES_MAX = 8 << 20;

    private final long bytesMax;
    private final LongSupplier clockNanos;
    private final Map<Reader, Progress> finishing = new LinkedHashMap<>();
    private final Set<Reader> waiting = new LinkedHashSet<>();
    private final Usage usage;

    private static final class Usage {
        long bytes;
    }

    /**
     * Creates a budget.
     *
     * @param bytesMax the memory use at which connections are paused
     * @param clockNanos a monotonic clock
     */
    InboundBufferBudget(long bytesMax, LongSupplier clockNanos) {
        this(bytesMax, clockNanos, new Usage());
    }

    private InboundBufferBudget(long bytesMax, LongSupplier clockNanos, Usage usage) {
        this.usage = usage;
        this.bytesMax = bytesMax;
        this.clockNanos = clockNanos;
    }

    /** Returns a budget for the same memory, whose connections do not wait behind those of this one. */
    InboundBufferBudget withSeparateQueue() {
        return new InboundBufferBudget(bytesMax, clockNanos, usage);
    }

    /** A connection with a partially received request. */
    interface Reader {
        /** Returns the number of bytes received since the connection was opened. */
        long receivedBytes();

        /** Returns the memory that the connection holds. */
        int heldBytes();

        /** Signals that memory may be available, so the connection should try again. */
        void retryRead();

        /** Closes the connection because it makes no progress while others are waiting. */
        void giveUp();
    }

    /**
     * The progress of a connection that is finishing a request: its received byte count, the time at which that count
     * last changed, and the number of checks since then.
     */
    private record Progress(long receivedBytes, long nanos, int checks) {}

    /** Records allocated memory, or released memory if the argument is negative. */
    void add(long more) {
        usage.bytes += more;
    }

    boolean isFull() {
        return usage.bytes >= bytesMax;
    }

    /** Returns whether reads should be small, because much of the data may have to be retained. */
    boolean isNearlyFull() {
        return usage.bytes >= bytesMax / 2;
    }

    /**
     * Returns whether a connection with a partial request may be read. If not, the connection is queued and notified
     * later.
     */
    boolean mayRead(Reader reader) {
        boolean fitsReserve =
                reader.heldBytes() <= SMALL_BYTES && usage.bytes - bytesMax < Math.min(bytesMax, RESERVE_BYTES_MAX);
        if (!isFull() || fitsReserve || finishing.containsKey(reader)) {
            waiting.remove(reader);
            return true;
        }
        if (finishing.size() < FINISHING_MAX) {
            waiting.remove(reader);
            finishing.put(reader, new Progress(reader.receivedBytes(), clockNanos.getAsLong(), 0));
            return true;
        }
        waiting.add(reader);
        return false;
    }

    /** Removes a connection that has completed its request, is paused for another reason, or is closed. */
    void leave(Reader reader) {
        if (!waiting.isEmpty()) {
            waiting.remove(reader);
        }
        if (!finishing.isEmpty()) {
            finishing.remove(reader);
        }
    }

    /** Returns whether connections are waiting, in which case {@link #check} must be called. */
    boolean isWaitedFor() {
        return !waiting.isEmpty();
    }

    /** Closes stalled connections and wakes as many waiting ones as the budget may allow. Called periodically. */
    void check(int bytesEach) {
        long now = clockNanos.getAsLong();
        // The longer the queue, the sooner a stalled connection is closed.
        long stallNanos = Math.max(STALL_NANOS_MIN, STALL_NANOS / (1 + waiting.size() / FINISHING_MAX));
        long stallChecks = STALL_CHECKS * stallNanos / STALL_NANOS;
        List<Reader> stuck = new ArrayList<>();
        finishing.replaceAll((reader, before) -> {
            if (reader.receivedBytes() != before.receivedBytes()) {
                return new Progress(reader.receivedBytes(), now, 0);
            }
            if (now - before.nanos() >= stallNanos && before.checks() >= stallChecks) {
                stuck.add(reader);
            }
            return new Progress(before.receivedBytes(), before.nanos(), before.checks() + 1);
        });
        stuck.forEach(reader -> {
            finishing.remove(reader);
            reader.giveUp();
        });
        long count = FINISHING_MAX - finishing.size() + Math.max(0, bytesMax - usage.bytes) / bytesEach;
        List<Reader> next = waiting.stream().limit(count).toList();
        next.forEach(reader -> {
            waiting.remove(reader);
            reader.retryRead();
        });
    }
}
