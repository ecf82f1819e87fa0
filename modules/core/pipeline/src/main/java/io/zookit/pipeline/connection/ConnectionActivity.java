package io.zookit.pipeline.connection;

/** When a client was last active, and which reports of that activity are pending. Used only by the state thread. */
public final class ConnectionActivity {
    /** When the latest request, or the connect request, was processed, on the monotonic clock. */
    public long lastNanos;

    /** When the connection last restarted the timeout of its session, on the monotonic clock. */
    public long touchedMillis;

    /** The memory of the completed requests, as of the last check of the paused connection. */
    public long completedBytes;

    /** Whether a request was received in the current cycle. */
    public boolean inThisCycle;

    /** Whether the connection is queued for the next lease renewal. */
    public boolean awaitsRenewal;

    /** When activity is next reported to a leader that grants no leases, on the monotonic clock. */
    public long nextReportMillis = Long.MIN_VALUE;

    ConnectionActivity() {}
}
