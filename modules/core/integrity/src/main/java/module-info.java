/**
 * Checks a server's stored data, and replaces the data of an ensemble member that cannot trust it. Startup, the tools and the background
 * check share the rules of {@code StateReader}, so that they agree on what is corrupt. The module has no threads, clock or files of its
 * own, so that the simulator can run it.
 */
module io.zookit.integrity {
    requires transitive io.zookit.spi;
    requires transitive io.zookit.wire;
    requires org.slf4j;
    requires static org.jspecify;

    exports io.zookit.integrity;
}
