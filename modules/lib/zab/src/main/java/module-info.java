/** The Zab consensus protocol without I/O: election, discovery, synchronization and broadcast. */
module io.zookit.zab {
    requires transitive io.zookit.wire;
    requires static org.jspecify;

    exports io.zookit.zab;
    exports io.zookit.zab.driver;
    exports io.zookit.zab.membership;
    exports io.zookit.zab.storage;
}
