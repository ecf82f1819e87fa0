/** The assembled server: its command line, and the API for embedding it in an application. */
@SuppressWarnings("module") // The tools are compiled later.
module io.zookit.server {
    requires transitive io.zookit.config;
    requires transitive io.zookit.kernel;
    requires io.zookit.integrity;
    requires transitive io.zookit.model;
    requires io.zookit.pipeline;
    requires io.zookit.session;
    requires io.zookit.spi;
    requires io.zookit.memberstatus;
    requires io.zookit.storagehost;
    requires io.zookit.wire;
    requires org.slf4j;
    requires java.management;
    requires jdk.management;
    requires static org.jspecify;

    uses io.zookit.memberstatus.EnsembleStatusSource.Provider;

    exports io.zookit.server;
    exports io.zookit.server.distribution to
            io.zookit.cli;
    exports io.zookit.server.local to
            io.zookit.cli;
    exports io.zookit.server.data to
            io.zookit.cli;
}
