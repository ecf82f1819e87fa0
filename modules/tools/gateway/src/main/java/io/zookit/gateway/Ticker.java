package io.zookit.gateway;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Runs the timers on the event loop, so that a stall of this process is not mistaken for the silence of a member. After
 * a stall, only the deadlines before it are due. Ticks never queue up, so the loop reads the heartbeats that have
 * arrived before the next one.
 */
final class Ticker implements Runnable {
    static final int INTERVAL_MILLIS = 25;

    private static final int STALL_MILLIS = 8 * INTERVAL_MILLIS;

    private final Executor loop;
    private final LongSupplier clock;
    private final LongConsumer timers;
    private final AtomicBoolean queued = new AtomicBoolean();
    private long lastMillis;

    /** @param timers receives the time up to which deadlines are due */
    Ticker(Executor loop, LongSupplier clock, LongConsumer timers) {
        this.loop = loop;
        this.clock = clock;
        this.timers = timers;
    }

    @Override
    public void run() {
        if (queued.compareAndSet(false, true)) {
            loop.execute(this::tick);
        }
    }

    private void tick() {
        long now = clock.getAsLong();
        try {
            timers.accept(now - lastMillis > STALL_MILLIS ? lastMillis : now);
        } finally {
            lastMillis = now;
            queued.set(false);
        }
    }
}
