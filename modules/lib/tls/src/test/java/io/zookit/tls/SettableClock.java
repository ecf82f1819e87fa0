package io.zookit.tls;

import io.zookit.spi.ServerClock;
import java.time.Duration;

/** The system's time, plus an offset that the test sets. */
final class SettableClock implements ServerClock {
    private Duration offset = Duration.ZERO;

    void setOffset(Duration offset) {
        this.offset = offset;
    }

    @Override
    public long wallMillis() {
        return System.currentTimeMillis() + offset.toMillis();
    }

    @Override
    public long monotonicNanos() {
        return System.nanoTime();
    }
}
