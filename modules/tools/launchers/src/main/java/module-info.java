/** Launchers with Apache ZooKeeper's class names, for existing scripts, service units and monitoring. */
module io.zookit.launchers {
    requires static ch.qos.logback.classic;
    requires static ch.qos.logback.core;
    requires static io.zookit.cli;
    requires static io.zookit.client;
    requires io.zookit.config;
    requires io.zookit.server;
    requires static io.zookit.shell;
    requires io.zookit.status;
    requires static org.jspecify;
    requires org.slf4j;

    provides ch.qos.logback.classic.spi.Configurator with
            io.zookit.launchers.ShippedLogging;
}
