package io.zookit.client;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the total size of pending requests, so that a caller that never waits for responses gets an error before
 * memory runs out. Thread-safe.
 */
final class OutstandingBytesLimit {
    /** The estimated overhead of a request, in addition to its body. */
    private static final int OTHER_BYTES = 200;

    private final long bytesMax;
    private final AtomicLong taken = new AtomicLong();

    OutstandingBytesLimit(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /**
     * Reserves capacity for a request and returns whether that succeeded. A request larger than the limit is admitted
     * if no other is pending.
     */
    boolean take(int bodyBytes) {
        int bytes = bodyBytes + OTHER_BYTES;
        long before = taken.getAndAdd(bytes);
        if (before == 0 || before + bytes <= bytesMax) {
            return true;
        }
        taken.addAndGet(-bytes);
        return false;
    }

    boolean hasPendingRequests() {
        return taken.get() > 0;
    }

    void release(int bodyBytes) {
        taken.addAndGet(-(bodyBytes + OTHER_BYTES));
    }
}
