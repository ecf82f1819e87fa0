/**
 * The service provider interfaces (SPI) that plugins implement, with one package for each kind of plugin and one for
 * shared types. A plugin depends on this module, the model and slf4j, and provides one of the provider interfaces.
 */
module io.zookit.spi {
    requires transitive io.zookit.model;
    requires static org.jspecify;

    exports io.zookit.spi;
    exports io.zookit.spi.auth;
    exports io.zookit.spi.authorization;
    exports io.zookit.spi.consensus;
    exports io.zookit.spi.management;
    exports io.zookit.spi.metrics;
    exports io.zookit.spi.protocol;
    exports io.zookit.spi.session;
    exports io.zookit.spi.storage;
    exports io.zookit.spi.transport;
}
