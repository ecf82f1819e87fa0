/**
 * Launchers with Apache ZooKeeper's class names, for existing scripts, service units and monitoring. On the class path, a launcher creates
 * a module layer from {@code lib/}, because plugins depend on the server's modules. An unmodified {@code logback.xml} is applied in code,
 * because parsing it slows the startup. No package is exported, so that Apache's client in a plugin causes no conflict.
 */
module io.zookit.launchers {
    requires static ch.qos.logback.classic;
    requires static ch.qos.logback.core;
    requires static io.zookit.cli;
    requires static io.zookit.client;
    requires io.zookit.config;
    requires io.zookit.json;
    requires io.zookit.server;
    requires static io.zookit.shell;
    requires io.zookit.memberstatus;
    requires static org.jspecify;
    requires org.slf4j;

    provides ch.qos.logback.classic.spi.Configurator with
            io.zookit.launchers.ShippedLogging;
}
