package io.zookit.client;

/** The state of a client's session. */
public enum SessionState {
    /** The client has no connection and is trying to establish one. */
    CONNECTING,
    /** The client is connected to a server that accepts reads and writes. */
    CONNECTED,
    /** The client is connected to a server without a quorum, which accepts only reads. */
    CONNECTED_READ_ONLY,
    /**
     * The session has expired and its ephemeral znodes are deleted. The client also enters this state if no server has
     * accepted a connection for so long that the session must have expired, unless all servers were down. The client cannot be
     * used any more, unless it is {@linkplain Client#connectLongLived long-lived}.
     */
    EXPIRED,
    /** Authentication has failed. The client cannot be used any more. */
    AUTH_FAILED,
    /** The client was closed. */
    CLOSED;

    /** Returns whether this state ends a session, so that all further requests in it fail. */
    public boolean isFinal() {
        return this == EXPIRED || this == AUTH_FAILED || this == CLOSED;
    }
}
