package io.zookit.spi.auth;

import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One authentication attempt of one client, in one or more steps. Used by one thread at a time. The server discards the
 * exchange when it completes, when the client starts over with another scheme, or when the connection closes.
 */
public interface AuthExchange {
    /**
     * Processes one packet from the client.
     *
     * @param credentials the bytes that the client sent, or an empty array if it sent none
     * @return the outcome of this step
     * @throws AuthUnavailableException if the client should retry
     */
    AuthStep step(byte[] credentials);

    /**
     * Returns the token to send with the success response, for mechanisms in which the server sends the last message.
     * Called once, after {@link #step} has returned {@link AuthStep.Identities}.
     *
     * @return the token, or {@code null} for none
     */
    default byte @Nullable [] finalToken() {
        return null;
    }

    /**
     * Returns whether a denied client should retry on another server. If so, the server closes the connection without a
     * response, and the client library reconnects elsewhere with its session. A failure response would end the session.
     * Called once, after {@link #step} has returned {@link AuthStep.Denied}.
     */
    default boolean sendsElsewhere() {
        return false;
    }

    /**
     * Returns the condition under which these credentials must be verified again, because they may now grant identities
     * that the connection lacks. An example is a token whose signing key was unavailable. Once the condition holds, the
     * server closes the connection at its next request or ping, and the client resends its credentials with its
     * session. Called once, after {@link #step} has returned {@link AuthStep.Identities}.
     *
     * @return a condition that is fast and free of side effects and I/O, or {@code null} for never. The server keeps the
     *     latest eight conditions of a connection
     */
    default @Nullable BooleanSupplier reauthenticateWhen() {
        return null;
    }
}
