/** Contract tests: abstract classes that plugin authors extend to verify their plugins against the SPI. */
module io.zookit.tck {
    requires transitive io.zookit.disk;
    requires transitive io.zookit.spi;
    requires io.zookit.kernel;
    requires io.zookit.storagehost;
    requires io.zookit.wire;
    requires jdk.jdi;
    requires transitive org.junit.jupiter.api;
    requires static org.jspecify;

    exports io.zookit.tck;
    exports io.zookit.tck.internal;

    uses io.zookit.spi.storage.StorageProvider;
    uses io.zookit.spi.auth.AuthSchemeProvider;
    uses io.zookit.spi.auth.IdentityGrantProvider;
    uses io.zookit.spi.authorization.AuthorizerProvider;
    uses io.zookit.spi.protocol.ProtocolExtensionProvider;
}
