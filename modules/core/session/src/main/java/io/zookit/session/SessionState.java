package io.zookit.session;

/** The state of a session at one server. A global session is removed when its closeSession transaction is applied. */
public enum SessionState {
    /** Exists on this server only, has no transaction, and owns no ephemeral znodes. */
    LOCAL,
    /** Was local, and has been closed or has expired. */
    LOCAL_CLOSED,
    /** Was local. Its createSession transaction has been requested, but not applied. */
    UPGRADING,
    /** Is upgrading, and its closeSession transaction has been proposed too. */
    UPGRADING_CLOSING,
    /** Is replicated to all servers. */
    GLOBAL,
    /** Is global, and this leader has proposed its closeSession transaction, which may never be committed. */
    CLOSING
}
