package io.zookit.admin;

import io.zookit.spi.ServerClock;
import java.util.concurrent.atomic.AtomicLong;

/** A rate limiter that permits one action per interval. Thread-safe. */
final class RateLimit {
    private final ServerClock clock;
    private final long intervalMillis;
    private final AtomicLong refused = new AtomicLong();
    // Guarded by this.
    private long nextMillis = Long.MIN_VALUE;

    RateLimit(ServerClock clock, long intervalMillis) {
        this.clock = clock;
        this.intervalMillis = intervalMillis;
    }

    /** Tries to acquire this interval's permit. Returns 0 on success, or else the milliseconds until the next one. */
    synchronized long take() {
        long nowMillis = clock.monotonicMillis();
        if (nowMillis >= nextMillis) {
            nextMillis = nowMillis + intervalMillis;
            return 0;
        }
        refused.incrementAndGet();
        return nextMillis - nowMillis;
    }

    /** Returns the number of refused attempts. */
    long refused() {
        return refused.get();
    }
}
