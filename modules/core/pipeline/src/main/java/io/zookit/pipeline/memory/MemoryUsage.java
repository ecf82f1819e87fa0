package io.zookit.pipeline.memory;

import io.zookit.operation.WatchLimits;

/**
 * The charges of a {@link MemoryAccount} at one moment.
 *
 * @param inputBytes the undecoded input that transports keep on the heap
 * @param bufferBytes the requests without a response, the unapplied transactions and the unread output
 * @param forwardedBytes the requests of learners that a leader has queued
 * @param backlogBytes the transactions that a leader queues for paused members
 * @param largeWriteBytes the length of the large write that is expected, or 0
 */
record MemoryUsage(
        long dataBytes,
        long watchBytes,
        long connectionBytes,
        long identityBytes,
        long inputBytes,
        long bufferBytes,
        long forwardedBytes,
        long backlogBytes,
        long pluginBytes,
        long largeWriteBytes) {

    /** Returns the memory of the watches, the connections and their identities. */
    long residentClientBytes() {
        return watchBytes + connectionBytes + identityBytes;
    }

    /** Returns the part of the pool that the data must leave to the clients. With less, they could not renew their watches. */
    long clientDemandBytes() {
        return residentClientBytes() + watchBytes / (WatchLimits.POOL_RESERVE_DIVISOR - 1);
    }
}
