package io.zookit.history;

import io.zookit.spi.storage.HistoryException;

/** Tracks the memory that a history query uses, and aborts the query if it exceeds its memory limit. */
final class HeapBudget {
    private final QueryLimits limits;
    private long bytes;

    HeapBudget(QueryLimits limits) {
        this.limits = limits;
    }

    /** Adds an amount, which is negative for memory that is released. */
    void add(long more) {
        bytes += more;
        if (bytes > limits.heapBytesMax()) {
            throw new HistoryException(
                    HistoryException.Reason.TOO_LARGE,
                    "The subtree needs more than " + (limits.heapBytesMax() >> 10) + " KiB of memory. "
                            + limits.remedy());
        }
    }
}
