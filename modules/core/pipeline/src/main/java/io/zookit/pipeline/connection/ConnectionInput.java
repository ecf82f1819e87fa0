package io.zookit.pipeline.connection;

/**
 * The part of a connection that its transport thread owns: the position in the incoming stream. The state thread
 * changes the phase only during {@link Phase#CONNECTING}, in which the transport thread does not read.
 */
public final class ConnectionInput {
    /** The protocol phase, which determines what DECODE reads next. */
    public enum Phase {
        /** Nothing has been received. A four-letter command or a connect request is expected. */
        NEW,
        /** A connect request or credentials are being processed. Reading is paused. */
        CONNECTING,
        /** Requests are expected. */
        OPEN,
        /** Nothing more is read, and the connection is about to close. */
        ENDED
    }

    private Phase phase = Phase.NEW;
    private Admission admission = Admission.UNCOUNTED;
    private long readNanos;
    private long receivedBytes;

    /** Set by the transport thread, and cleared by the state thread. */
    private volatile boolean paused;

    /** Set by the state thread before it announces the extension, and thus before the client uses it. */
    private volatile boolean extendedMultiRead;

    private volatile boolean queuesLogins;

    ConnectionInput() {}

    /** Returns whether a login has been slow. Later credentials then go to the state thread, and reading does not pause for them. */
    public boolean queuesLogins() {
        return queuesLogins;
    }

    void queueLogins() {
        queuesLogins = true;
    }

    public Admission admission() {
        return admission;
    }

    public void admission(Admission accepted) {
        admission = accepted;
    }

    public Phase phase() {
        return phase;
    }

    public void phase(Phase next) {
        phase = next;
    }

    /** Returns when the bytes being decoded were read, on the monotonic clock. */
    public long readNanos() {
        return readNanos;
    }

    public void readAt(long nanos) {
        readNanos = nanos;
    }

    /** Returns the number of bytes decoded so far. Other threads may see a slightly stale value. */
    public long receivedBytes() {
        return receivedBytes;
    }

    public void countBytes(int decoded) {
        receivedBytes += decoded;
    }

    /** Returns whether reading is paused for lack of capacity, in which case an active client can appear idle. */
    public boolean isPaused() {
        return paused;
    }

    public void paused(boolean now) {
        paused = now;
    }

    /** Returns whether the client uses the extended form of multiRead. */
    public boolean usesExtendedMultiRead() {
        return extendedMultiRead;
    }

    public void useExtendedMultiRead() {
        extendedMultiRead = true;
    }
}
