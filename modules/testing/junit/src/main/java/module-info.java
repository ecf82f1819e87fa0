/**
 * JUnit 5 extensions that run a standalone server or an ensemble for application tests. They wrap the transport, session expiry and
 * consensus plugins under their original ids, so the server has no test hooks.
 */
module io.zookit.junit {
    requires transitive io.zookit.spi;
    requires transitive org.junit.jupiter.api;
    requires io.zookit.server;
    requires static org.jspecify;

    uses io.zookit.spi.auth.AuthSchemeProvider;
    uses io.zookit.spi.auth.IdentityGrantProvider;
    uses io.zookit.spi.authorization.AuthorizerProvider;
    uses io.zookit.spi.protocol.ProtocolExtensionProvider;
    uses io.zookit.spi.consensus.ConsensusProvider;
    uses io.zookit.spi.session.SessionExpiryProvider;
    uses io.zookit.spi.storage.StorageProvider;
    uses io.zookit.spi.transport.TransportProvider;

    exports io.zookit.junit;
}
