package io.zookit.gateway;

import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;

/**
 * Runs the timers on the event loop, so that a stall of this process is not mistaken for the silence of a member. After
 * a stall, only the deadlines before it are due. Ticks never queue up, so the loop reads the heartbeats that have
 * arrived before the next one.
 *
 * <p>Ticks pause until one interval before the next deadline. The first tick after such a pause is treated like one
 * after a stall, and the second one handles the deadline. Not thread-safe; used only on the event loop.
 */
final class Ticker {
    static final int INTERVAL_MILLIS = 25;

    /** The deadline of work that must be polled in every interval. */
    static final long POLL = 0;

    private static final int STALL_MILLIS = 8 * INTERVAL_MILLIS;

    /** Runs one delayed task on another thread. */
    @FunctionalInterface
    interface Timer {
        /** Replaces the pending task. The replaced task may still run if it is already due. */
        void set(long delayMillis, Runnable task);
    }

    private final Executor loop;
    private final Timer timer;
    private final LongSupplier clock;
    private final LongUnaryOperator timers;
    private long lastMillis;
    private long scheduledMillis = Long.MAX_VALUE;

    /** Identifies the scheduled tick, so that a replaced one does nothing. */
    private long generation;

    /** @param timers receives the time up to which deadlines are due, and returns the next deadline */
    Ticker(Executor loop, Timer timer, LongSupplier clock, LongUnaryOperator timers) {
        this.loop = loop;
        this.timer = timer;
        this.clock = clock;
        this.timers = timers;
    }

    /** Ensures that a deadline is handled at most one interval late. */
    void tickBy(long deadlineMillis) {
        // The first comparison spares most requests the call of the clock.
        if (scheduledMillis - INTERVAL_MILLIS > lastMillis && deadlineMillis - INTERVAL_MILLIS < scheduledMillis) {
            long now = clock.getAsLong();
            if (now + INTERVAL_MILLIS < scheduledMillis) {
                schedule(deadlineMillis, now);
            }
        }
    }

    private void schedule(long deadlineMillis, long now) {
        long scheduled = ++generation;
        lastMillis = now;
        scheduledMillis = Math.max(now + INTERVAL_MILLIS, deadlineMillis - INTERVAL_MILLIS);
        timer.set(scheduledMillis - now, () -> loop.execute(() -> tick(scheduled)));
    }

    private void tick(long scheduled) {
        if (scheduled != generation) {
            return;
        }
        long now = clock.getAsLong();
        long deadlineMillis = POLL;
        try {
            deadlineMillis = timers.applyAsLong(now - lastMillis > STALL_MILLIS ? lastMillis : now);
        } finally {
            schedule(deadlineMillis, clock.getAsLong());
            // A stall within the timers counts too.
            lastMillis = now;
        }
    }
}
