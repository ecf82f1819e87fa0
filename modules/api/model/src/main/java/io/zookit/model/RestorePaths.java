package io.zookit.model;

/**
 * Reserved paths through which backup and restore reach state that the ZooKeeper protocol does not expose. The paths
 * are not znodes: a Zookit server interprets them only in the operations of a multi or multiRead. Any client library
 * can therefore send them. Other servers return {@code NO_NODE}, which lets the caller fall back to standard
 * operations.
 */
public final class RestorePaths {
    /** The common ancestor of the reserved paths. */
    public static final String ROOT = "/zookeeper/.ext";

    /**
     * The path prefix for a getData operation in a multiRead. The operation reads the znode whose path follows the
     * prefix. The returned stat contains the stored {@link EphemeralOwner} value, which identifies containers and TTL
     * znodes. Requires READ.
     */
    public static final String RAW = ROOT + "/raw";

    /**
     * The path prefix for a setData operation in a multi. The operation sets the data of the znode whose path follows
     * the prefix, and raises its data version to at least the version in the request. Requires WRITE and ADMIN.
     */
    public static final String VERSION = ROOT + "/version";

    /**
     * The path prefix for a create operation in a multi. The operation creates the znode whose path follows the prefix,
     * without data, and raises its parent's sequence counter to at least the 4-byte big-endian number in the request's
     * data. Requires CREATE and ADMIN on the parent.
     */
    public static final String COUNTER = ROOT + "/counter";

    /**
     * The path prefix for a check operation in a multi. The operation fails with {@code BAD_VERSION} unless the version
     * in the request equals the lower 32 bits of the czxid of the znode whose path follows the prefix. Requires READ.
     */
    public static final String CREATED = ROOT + "/created";

    /**
     * The path for a check operation in a multi that raises the epoch. The operation's version field holds the
     * requested epoch. Later transactions have at least that epoch, unless the leader fails first; in an ensemble,
     * starting the new epoch causes a leader election. Requires WRITE on {@link ZnodePath#CONFIG}, like reconfig, or
     * ADMIN on the root while the tree holds no application znodes.
     */
    public static final String EPOCH = ROOT + "/epoch";

    /** The highest epoch that {@link #EPOCH} accepts. Half of all epochs remain for elections. */
    public static final int EPOCH_MAX = 1 << 30;

    private RestorePaths() {}

    /** Returns whether a path is {@link #ROOT} or below it. Tools must not copy znodes to such a path. */
    public static boolean isReserved(String path) {
        return ZnodePath.isWithin(path, ROOT);
    }

    /** Returns the reserved path that addresses a znode under one of the prefixes. */
    public static String of(String prefix, String path) {
        return path.equals(ZnodePath.ROOT) ? prefix : prefix + path;
    }
}
