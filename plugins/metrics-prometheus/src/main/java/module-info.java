/** Serves metrics to Prometheus, and health checks to liveness and readiness probes. */
module io.zookit.metrics.prometheus {
    requires io.prometheus.metrics.instrumentation.jvm;
    requires io.prometheus.metrics.model;
    requires io.zookit.http;
    requires io.zookit.spi;
    requires jdk.management;
    requires org.slf4j;
    requires static org.jspecify;

    provides io.zookit.spi.metrics.MetricsExporterProvider with
            io.zookit.metrics.prometheus.PrometheusProvider;
}
