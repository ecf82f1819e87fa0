package io.zookit.subtree;

/** What happens to a znode, or would happen after a dry run. */
public enum Action {
    /** The znode is missing and is created. */
    CREATE,
    /** The znode's data or ACL differs and is replaced. */
    UPDATE,
    /** The znode needs no change. */
    KEEP,
    /** The znode exists with other data, with another ACL or as an ephemeral znode, and is left alone. */
    DIFFERENT,
    /** Another client has written or deleted the znode during the operation, so it is left alone. */
    CONFLICT,
    /** The znode is not in the source and is deleted. */
    DELETE,
    /** The znode is not in the source but is kept. */
    KEEP_NEWER,
    /** The znode cannot be created, because its parent is missing or ephemeral. */
    SKIP,
    /** An ACL denies a read or a write. */
    DENIED,
    /** The server rejects the write for another reason, such as a quota. */
    REJECTED;

    /** Returns whether the action changes the tree. */
    public boolean isChange() {
        return this == CREATE || this == UPDATE || this == DELETE;
    }
}
