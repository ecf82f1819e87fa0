package io.zookit.pipeline.session;

import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.session.Session;
import io.zookit.wire.ConnectRequest;

/** Opens, resumes and revokes sessions. On a standalone server this is {@link StandaloneSessions}. Called on the state thread. */
public interface SessionRoute {
    /** Returns whether the server accepts this kind of client now. */
    boolean accepts(ClientConnection connection, ConnectRequest request);

    /** Opens a new session. The connect response follows when the session exists. */
    void open(ClientConnection connection, int timeoutMillis);

    /** Attaches a connection to an existing session, now or later, or refuses it. */
    void resume(ClientConnection connection, ConnectRequest request, int timeoutMillis);

    /** Detaches a closed connection. Its session stays alive until it times out. */
    void detach(ClientConnection connection, Session<ClientConnection> session);

    /**
     * Stops serving a session. A local one ends, and the timeout of a global one keeps running.
     *
     * @return false if this server cannot do that now
     */
    boolean revoke(Session<ClientConnection> session);

    /** Returns whether this server has revoked a session that has not ended yet. */
    boolean isRevoked(long sessionId);

    /** Returns the timeouts of the sessions. */
    SessionTracker tracker();
}
