/**
 * The server configuration, in which every value records its origin. This is the only module that reads system
 * properties, which it does in {@link io.zookit.config.Config#processProperties()}.
 */
module io.zookit.config {
    requires io.zookit.wire;
    requires static org.jspecify;

    exports io.zookit.config;
}
