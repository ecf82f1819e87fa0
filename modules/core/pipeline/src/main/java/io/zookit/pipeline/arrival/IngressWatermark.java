package io.zookit.pipeline.arrival;

/**
 * Prevents a session from expiring while its latest request is still waiting in the request queue. This class tracks a
 * watermark: the time up to which all received requests have been taken from the queue. Session expiry uses the
 * watermark instead of the current time. The two differ only when the server is overloaded and stops taking requests
 * from the queue.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class IngressWatermark {
    private final RequestRing ring;
    private long mark;
    private long markMillis;
    private long watermarkMillis = Long.MIN_VALUE;
    private boolean behind;

    public IngressWatermark(RequestRing ring) {
        this.ring = ring;
    }

    /** Marks the current end of the ring at the start of a cycle, unless the previous mark has not been reached. */
    public void beginCycle(long nowMillis) {
        if (!behind) {
            mark = ring.publishedSequence();
            markMillis = nowMillis;
        }
    }

    /** Advances the watermark if the requests consumed in this cycle have reached the mark. */
    public void advance() {
        behind = ring.consumedSequence() < mark;
        if (!behind) {
            watermarkMillis = markMillis;
        }
    }

    /** Returns the time before which all received requests have been consumed. */
    public long millis() {
        return watermarkMillis;
    }

    /**
     * Returns whether the watermark lags because requests are still queued. It catches up in the cycle in which
     * proposal credits become available again.
     */
    public boolean isBehind() {
        return behind;
    }
}
