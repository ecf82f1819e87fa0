package io.zookit.pipeline.limits;

import io.zookit.operation.Request;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the total size of large requests that have been received but have no response yet. Thread-safe.
 *
 * <p>Requests that are small even when decoded are not counted. Other limits bound their memory: the capacity of the
 * request ring, the limit on outstanding proposals, and {@code QueuedReadLimiter}.
 */
public final class BytesInFlight {
    /**
     * Requests up to this length are always admitted, so pings are never delayed. Such a request has too few fields to
     * become much larger when decoded.
     */
    private static final int UNEXPANDED_BYTES_MAX = 256;

    private final int largeBytes;
    private final long bytesMax;
    private final AtomicLong bytes = new AtomicLong();

    /**
     * The total size of requests that are short on the wire but large once decoded, such as a multi with many
     * operations. These requests are counted separately, so that requests that are large on the wire do not delay them.
     */
    private final AtomicLong expandedBytes = new AtomicLong();

    /**
     * Creates a limiter.
     *
     * @param largeBytes the length above which a request is counted
     * @param bytesMax the total above which no more large requests are admitted
     */
    public BytesInFlight(int largeBytes, long bytesMax) {
        this.largeBytes = largeBytes;
        this.bytesMax = bytesMax;
    }

    /** Returns the total above which no more large requests are admitted. */
    public long bytesMax() {
        return bytesMax;
    }

    /** Returns whether requests of any size can be admitted. */
    public boolean hasRoom() {
        return bytes.get() <= bytesMax && expandedBytes.get() <= bytesMax;
    }

    /** Returns whether a request of the given length can be admitted. */
    public boolean hasRoomFor(int length) {
        if (length > largeBytes) {
            return hasRoom();
        }
        return length <= UNEXPANDED_BYTES_MAX || expandedBytes.get() <= bytesMax;
    }

    /** Counts a request that is admitted, or resumed after it was deferred. */
    public void add(Request request) {
        count(request, request.heapBytes());
    }

    /** Stops counting a request that has completed or is deferred. */
    public void remove(Request request) {
        count(request, -request.heapBytes());
    }

    private void count(Request request, int change) {
        if (request.heapBytes() > largeBytes) {
            (request.frameBytes() > largeBytes ? bytes : expandedBytes).addAndGet(change);
        }
    }
}
