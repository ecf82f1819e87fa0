package io.zookit.pipeline.memory;

import java.util.concurrent.atomic.AtomicLong;

/** The input, requests and identities that the {@link MemoryAccount} has charged to one connection. Thread-safe. */
public final class ConnectionMemory {

    // Each total has one writer, the transport thread or the state thread, so it needs no atomic addition.
    final AtomicLong chargedBytes = new AtomicLong();
    final AtomicLong releasedBytes = new AtomicLong();
    volatile long identityBytes;
    volatile int inputBytes;
    volatile int transportBytes;

    /** Creates an instance without charges. */
    public ConnectionMemory() {}

    /** Returns the memory of the requests that have no response yet. */
    public long requestBytes() {
        return chargedBytes.get() - releasedBytes.get();
    }

    /** Returns the memory of all requests so far, including the released ones. */
    public long chargedBytes() {
        return chargedBytes.get();
    }

    /** Returns the memory of all requests that have been released. */
    public long releasedBytes() {
        return releasedBytes.get();
    }

    /** Returns the sum of the charges for input, requests and identities. */
    public long totalBytes() {
        return requestBytes() + identityBytes + inputBytes;
    }

    /** Returns the memory of the authenticated identities. */
    public long identityBytes() {
        return identityBytes;
    }
}
