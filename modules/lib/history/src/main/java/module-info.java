/** The change history of znodes, read from snapshots and transaction logs. */
module io.zookit.history {
    requires transitive io.zookit.spi;
    requires io.zookit.subtree;
    requires io.zookit.wire;
    requires static org.jspecify;

    exports io.zookit.history;
}
