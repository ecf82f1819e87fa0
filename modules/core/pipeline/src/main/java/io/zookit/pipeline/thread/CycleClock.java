package io.zookit.pipeline.thread;

/** Holds the start time of the current cycle, so that a request need not read the clock. Used only by the state thread. */
public final class CycleClock {
    private long nanos;

    /** Creates a clock that stands at 0 until the first cycle. */
    public CycleClock() {}

    public void begin(long startNanos) {
        nanos = startNanos;
    }

    /** Returns the start time of the current cycle, on the monotonic clock. */
    public long nanos() {
        return nanos;
    }
}
