/**
 * Serves the commands of ZooKeeper's admin server over HTTP. It binds to loopback by default, because most commands need no credentials.
 */
module io.zookit.admin {
    requires io.zookit.http;
    requires io.zookit.json;
    requires io.zookit.model;
    requires io.zookit.snapshotformat;
    requires io.zookit.spi;
    requires org.slf4j;
    requires static org.jspecify;

    provides io.zookit.spi.management.ManagementProvider with
            io.zookit.admin.AdminProvider;
}
