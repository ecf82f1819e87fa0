/** Exposes server metrics as JMX beans, under the names that Apache ZooKeeper uses. */
module io.zookit.jmx {
    requires io.zookit.spi;
    requires java.management;
    requires org.slf4j;
    requires static org.jspecify;

    provides io.zookit.spi.metrics.MetricsExporterProvider with
            io.zookit.jmx.JmxProvider;
}
