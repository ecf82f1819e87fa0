package io.zookit.pipeline.member.state;

/** The scope of the sessions that an ensemble member creates.  */
public enum SessionScope {
    /** The session is replicated to all servers. It is created and closed by transactions. */
    GLOBAL,
    /** The session exists only on this server and can never own ephemeral znodes. */
    LOCAL,
    /** The session exists only on this server until it creates its first ephemeral znode, which makes it global. */
    LOCAL_UNTIL_EPHEMERAL,
    /** The session exists only on this server, and none of its requests reach the leader. */
    SHADOW
}
