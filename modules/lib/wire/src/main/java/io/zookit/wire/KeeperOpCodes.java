package io.zookit.wire;

/** The opcodes that ClickHouse Keeper adds to ZooKeeper's protocol, and that the plugin {@code protocol-keeper} serves. */
public final class KeeperOpCodes {
    public static final int FILTERED_LIST = 500;
    public static final int CHECK_NOT_EXISTS = 501;
    public static final int CREATE_IF_NOT_EXISTS = 502;
    public static final int REMOVE_RECURSIVE = 503;
    public static final int CHECK_STAT = 504;
    public static final int TRY_REMOVE = 505;
    public static final int LIST_WITH_DATA = 506;
    public static final int LIST_RECURSIVE = 507;

    private KeeperOpCodes() {}
}
