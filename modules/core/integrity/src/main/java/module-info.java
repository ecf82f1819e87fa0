/** Checks a server's stored data, and replaces the data of an ensemble member that cannot trust it. */
module io.zookit.integrity {
    requires transitive io.zookit.spi;
    requires transitive io.zookit.wire;
    requires org.slf4j;
    requires static org.jspecify;

    exports io.zookit.integrity;
}
