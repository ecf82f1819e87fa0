/**
 * The plugin kernel, which discovers, selects, configures and creates plugins, and closes them in order. Each plugin directory gets its own
 * module layer. The directory name {@code KIND-ID} is trusted, so that unselected plugins do not run. If a directory has another name, or a
 * selected plugin is missing, the kernel runs plugin code to learn the id.
 */
@SuppressWarnings("module") // The server and the gateway are compiled later.
module io.zookit.kernel {
    requires transitive io.zookit.spi;
    requires transitive io.zookit.config;
    requires io.zookit.jobs;
    requires io.zookit.storagehost;
    requires org.slf4j;
    requires java.management;
    requires jdk.management;
    requires static org.jspecify;

    uses io.zookit.spi.auth.AuthSchemeProvider;
    uses io.zookit.spi.auth.IdentityGrantProvider;
    uses io.zookit.spi.authorization.AuthorizerProvider;
    uses io.zookit.spi.consensus.ConsensusProvider;
    uses io.zookit.spi.management.ManagementProvider;
    uses io.zookit.spi.protocol.ProtocolExtensionProvider;
    uses io.zookit.spi.metrics.MetricsExporterProvider;
    uses io.zookit.spi.session.SessionExpiryProvider;
    uses io.zookit.spi.storage.StorageProvider;
    uses io.zookit.spi.transport.TransportProvider;

    exports io.zookit.kernel;
    exports io.zookit.kernel.stall to
            io.zookit.server;
    exports io.zookit.kernel.systemd to
            io.zookit.gateway,
            io.zookit.server;
}
