package io.zookit.gateway;

/** Observes whether a client reads its output, from regular samples of the bytes that the operating system has not accepted yet. */
final class OutputProgress {
    /** A client is stalled if each sample within this time has found it behind. */
    private static final int STALL_MILLIS = 500;

    private static final long NEVER = Long.MAX_VALUE;

    private long sentBytes;
    private long sampledSentBytes;
    private long writtenBytes;
    private long writtenMillis;
    private long behindMillis = NEVER;
    private boolean hadBacklog;
    private boolean stalled;

    void sent(int bytes) {
        sentBytes += bytes;
    }

    /**
     * Takes a sample, and returns whether the client has read output since the previous one.
     *
     * @param isBehind whether the pending bytes exceed the client's window
     * @param isHeld whether the gateway holds back the client's requests. Output then counts as read once the operating system has accepted it
     */
    boolean sample(long pendingBytes, boolean isBehind, boolean isHeld, long now) {
        boolean written = sentBytes - pendingBytes > writtenBytes;
        boolean read = written && (hadBacklog || isHeld);
        writtenBytes = sentBytes - pendingBytes;
        writtenMillis = written || pendingBytes == 0 ? now : writtenMillis;
        // Newer output may only be waiting for the end of the event loop's cycle.
        hadBacklog = writtenBytes < sampledSentBytes;
        sampledSentBytes = sentBytes;
        behindMillis = isBehind && hadBacklog ? Math.min(behindMillis, now) : NEVER;
        stalled = behindMillis <= now - STALL_MILLIS;
        return read;
    }

    /** Returns whether the client has long been behind, because it reads slowly or not at all. */
    boolean isStalled() {
        return stalled;
    }

    /** Returns for how long the client has read none of its pending output. */
    long stuckMillis(long now) {
        return now - writtenMillis;
    }
}
