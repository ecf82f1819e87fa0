/** Reads and writes the complete state of a server as a byte stream in Apache ZooKeeper's snapshot format. */
module io.zookit.snapshotformat {
    requires transitive io.zookit.spi;
    requires static org.jspecify;

    exports io.zookit.snapshotformat;
}
