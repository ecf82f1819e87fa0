/**
 * The server configuration, in which every value records its origin. This is the only module that reads system
 * properties, which it does in {@link io.zookit.config.Config#processProperties()}.
 */
@SuppressWarnings("module") // The targets of the qualified export are compiled later.
module io.zookit.config {
    requires io.zookit.wire;
    requires static org.jspecify;

    exports io.zookit.config;
    exports io.zookit.config.internal to
            io.zookit.kernel,
            io.zookit.server,
            io.zookit.storagehost;
    exports io.zookit.config.keys to
            io.zookit.cli,
            io.zookit.gateway,
            io.zookit.kernel,
            io.zookit.server,
            io.zookit.storagehost;
}
