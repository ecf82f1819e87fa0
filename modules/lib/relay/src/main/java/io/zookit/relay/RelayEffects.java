package io.zookit.relay;

import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The I/O that a {@link SessionRelay} requests. A relay has at most two connections: one to the <em>member</em> that has the session, and one to a
 * <em>candidate</em> that may take it over. A frame includes its length prefix, and neither side may change it after passing it on. No method may
 * call back into the relay.
 *
 * @param <M> identifies a member, with {@code equals}
 */
public interface RelayEffects<M> {
    /** Sends a frame to the client. */
    void sendToClient(byte[] frame);

    /** Sends a frame on the member connection. Does nothing if that has ended. */
    void sendToMember(byte[] frame);

    /**
     * Reports that the member has been unresponsive for a while. New connections should avoid it.
     *
     * @param cutOff whether it still sends heartbeats, but does not reach its leader
     */
    void memberUnresponsive(boolean cutOff);

    /** Closes the member connection. The relay must receive no further call for it. */
    void disconnect(MoveCause cause);

    /**
     * Starts to connect to a candidate. The result is a call of {@link SessionRelay#candidateConnected} or {@link SessionRelay#candidateClosed}.
     * The relay enforces the timeout and the delay between attempts.
     *
     * @return the chosen member, or {@code null} if none is eligible
     */
    @Nullable
    M connect(Predicate<M> eligible);

    /** Sends a frame on the candidate connection. */
    void sendToCandidate(byte[] frame);

    /** Closes the candidate connection, or cancels its attempt. The relay must receive no further call for it. */
    void cancel(MoveCause cause);

    /** Makes the candidate connection the member connection. The previous one has been disconnected. */
    void promote();

    /** Reports that the session is served by another connection, after a pause of the given length. */
    void moved(MoveCause cause, long pauseMillis);

    /** Closes all connections after sending what is queued for the client. This is the last effect. */
    void close(CloseCause cause);
}
