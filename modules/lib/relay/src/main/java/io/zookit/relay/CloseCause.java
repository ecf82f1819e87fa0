package io.zookit.relay;

/** Why a relay closes its client's connection. */
public enum CloseCause {
    /** The session was closed or has expired, or its client has disconnected. */
    SESSION_ENDED,
    /** A member closed the connection deliberately, or refused a move that no member can hide. */
    CLOSED_BY_MEMBER,
    /** No member accepted the session in time. */
    NO_MEMBER,
    /** The client could have noticed the move, for example because its session is local or an identity cannot be restored. */
    NOT_MOVABLE,
    /** The client or the member sent a malformed or unexpected frame. */
    PROTOCOL_ERROR
}
