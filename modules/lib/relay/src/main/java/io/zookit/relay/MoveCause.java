package io.zookit.relay;

/** Why a relay gives up a member connection. */
public enum MoveCause {
    /** The connection was lost or could not be opened. */
    CONNECTION_LOST,
    /** The member did not respond in time. */
    UNRESPONSIVE,
    /** The member announced that it drains or shuts down. */
    MEMBER_LEAVING,
    /** The member cannot take over the session, but another one may. */
    REFUSED,
    /** {@link SessionRelay#move} was called. */
    REQUESTED
}
