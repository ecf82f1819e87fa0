/** The web console, which shows the znodes, clients, members and metrics of a server. */
module io.zookit.console {
    requires io.zookit.model;
    requires io.zookit.spi;
    requires io.zookit.status;
    requires io.zookit.subtree;
    requires io.zookit.wire;
    requires org.slf4j;
    requires static org.jspecify;

    provides io.zookit.spi.management.ManagementProvider with
            io.zookit.console.ConsoleProvider;
}
