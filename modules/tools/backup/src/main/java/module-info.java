/** Backup and restore of a running ensemble. */
module io.zookit.backup {
    requires transitive io.zookit.client;
    requires io.zookit.spi;
    requires io.zookit.subtree;
    requires io.zookit.wire;
    requires transitive io.zookit.model;
    requires static org.jspecify;

    exports io.zookit.backup;
}
