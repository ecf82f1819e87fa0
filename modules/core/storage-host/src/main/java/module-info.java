/** What the server provides on top of any storage plugin: formats, codecs, and the ownership of the data directories. */
@SuppressWarnings("module") // The targets of the qualified export are compiled later.
module io.zookit.storagehost {
    requires transitive io.zookit.spi;
    requires transitive io.zookit.config;
    requires io.zookit.wire;
    requires org.slf4j;
    requires static org.jspecify;

    exports io.zookit.storagehost;
    exports io.zookit.storagehost.framed to
            io.zookit.tck;
    exports io.zookit.storagehost.layout to
            io.zookit.cli,
            io.zookit.kernel,
            io.zookit.server;
    exports io.zookit.storagehost.remote to
            io.zookit.kernel,
            io.zookit.server;
    exports io.zookit.storagehost.guard to
            io.zookit.kernel,
            io.zookit.server;
}
