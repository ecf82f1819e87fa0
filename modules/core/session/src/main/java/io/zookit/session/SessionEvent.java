package io.zookit.session;

/** What can happen to a session at one server. {@code SessionTransitions} gives the effects. */
public enum SessionEvent {
    /** A connection gets its connect response. For a global session, its creation or move has been applied. */
    ATTACHED,
    /** The same on a standalone server, or under a leader without session fencing. Neither grants leases. */
    ATTACHED_UNFENCED,
    /** The attached connection has closed. */
    DISCONNECTED,
    /** The client has reconnected to this server, which is about to ask the leader for the session. */
    MOVE_REQUESTED,
    /** This leader has given the session to a new connection, at any server. */
    MOVE_PROPOSED,
    /** A move to any server has been applied. */
    MOVE_APPLIED,
    /** The leader has restarted the session's timeout, and a quorum has then confirmed its leadership. */
    LEASE_RENEWED,
    /** The client of a local session creates an ephemeral znode. */
    UPGRADE_REQUESTED,
    /** The createSession transaction of an upgrade has been applied. */
    UPGRADE_APPLIED,
    /** The same under a leader without session fencing. */
    UPGRADE_APPLIED_UNFENCED,
    /** A new role has started, and the log does not contain the upgrade. */
    UPGRADE_LOST,
    /** The close of the session has reached the server that decides it: the leader, unless the session is local. */
    CLOSE_REQUESTED,
    /** That server has found the session inactive for its whole timeout. */
    EXPIRED,
    /** This server has stopped leading, following or observing. */
    ROLE_ENDED,
    /** Clients are served again, and this server has applied every move since its last role. */
    ROLE_STARTED,
    /** Clients are served again, but a leader may have moved sessions without this server's knowledge. */
    ROLE_STARTED_AFTER_GAP
}
