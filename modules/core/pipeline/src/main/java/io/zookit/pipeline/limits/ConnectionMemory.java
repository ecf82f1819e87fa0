package io.zookit.pipeline.limits;

import java.util.concurrent.atomic.AtomicLong;

/** The input, requests and identities that the {@link MemoryAccount} has charged to one connection. Thread-safe. */
public final class ConnectionMemory {

    // Each total has one writer, the transport thread or the state thread, so it needs no atomic addition.
    final AtomicLong chargedBytes = new AtomicLong();
    final AtomicLong releasedBytes = new AtomicLong();
    volatile long identityBytes;
    volatile int inputBytes;

    /** Creates an instance without charges. */
    public ConnectionMemory() {}

    /** Returns the memory of the requests that have no response yet. */
    public long requestBytes() {
        return chargedBytes.get() - releasedBytes.get();
    }

    /** Returns the sum of all charges. */
    public long totalBytes() {
        return requestBytes() + identityBytes + inputBytes;
    }

    /** Returns the memory of the authenticated identities. */
    public long identityBytes() {
        return identityBytes;
    }
}
