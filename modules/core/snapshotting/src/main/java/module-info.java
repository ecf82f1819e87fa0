/**
 * Writes snapshots, recovers the state from a storage, and purges old snapshots and logs. Nothing here runs on the request path. The
 * pipeline supplies the background jobs, so that a simulation can order them.
 */
module io.zookit.snapshotting {
    requires transitive io.zookit.spi;
    requires transitive io.zookit.jobs;
    requires transitive io.zookit.tree;
    requires transitive io.zookit.wire;
    requires io.zookit.integrity;
    requires org.slf4j;
    requires static org.jspecify;

    exports io.zookit.snapshotting;
}
