package io.zookit.relay;

/**
 * The I/O that a {@link SessionRelay} requests. A frame includes its length prefix, and neither side may change it after passing it on. No
 * method may call back into the relay.
 */
public interface RelayEffects {
    /** Sends a frame to the client. */
    void sendToClient(byte[] frame);

    /** Sends a frame on the current member connection. */
    void sendToMember(byte[] frame);

    /**
     * Starts to connect to a member, preferably not the previous one. The result is a call of {@link SessionRelay#memberConnected} or
     * {@link SessionRelay#memberClosed}. The relay enforces the timeout and the delay between attempts.
     */
    void connect();

    /** Closes the member connection or cancels the attempt, if there is one. The relay must receive no further call for that connection. */
    void disconnect(MoveCause cause);

    /** Reports that the session is served by another connection, after a pause of the given length. */
    void moved(MoveCause cause, long pauseMillis);

    /** Closes both connections after sending what is queued for the client. This is the last effect. */
    void close(CloseCause cause);
}
