/** Serves metrics to Prometheus, and health checks to liveness and readiness probes. */
module io.zookit.metrics.prometheus {
    requires io.zookit.http;
    requires io.zookit.spi;
    requires java.management;
    requires jdk.management;
    requires org.slf4j;
    requires static org.jspecify;

    provides io.zookit.spi.metrics.MetricsExporterProvider with
            io.zookit.metrics.prometheus.PrometheusProvider;
}
