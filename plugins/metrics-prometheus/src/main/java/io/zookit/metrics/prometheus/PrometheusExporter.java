package io.zookit.metrics.prometheus;

import io.zookit.http.HealthPages;
import io.zookit.http.HttpAnswer;
import io.zookit.http.HttpRequest;
import io.zookit.http.PluginPort;
import io.zookit.spi.metrics.Metric;
import io.zookit.spi.metrics.MetricsExporter;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.spi.metrics.WatchedServer;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The HTTP endpoint that Prometheus scrapes. Serves {@code /metrics}, {@code /livez} and {@code /readyz}. */
final class PrometheusExporter implements MetricsExporter {
    private static final PluginPort.Offer OFFER = new PluginPort.Offer(
            "metrics for Prometheus", "/metrics", "set metricsProvider.httpHost and metricsProvider.httpPort");
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    private static final int UNAVAILABLE = 503;

    private final List<PluginPort> ports;
    private final boolean withProcess;
    private final Naming naming;

    /**
     * Creates the exporter.
     *
     * @param ports one or two ports, which serve the same content
     * @param withProcess whether JVM and process metrics are also exported
     */
    PrometheusExporter(List<PluginPort> ports, boolean withProcess, Naming naming) {
        this.ports = List.copyOf(ports);
        this.withProcess = withProcess;
        this.naming = naming;
    }

    @Override
    public void start(WatchedServer server) {
        HealthPages health = new HealthPages(server);
        for (PluginPort port : ports) {
            port.open(OFFER, request -> answer(request, server, health));
        }
    }

    /** Returns the address of the first port, or {@code null} if it is not listening. */
    @Nullable
    InetSocketAddress address() {
        return ports.get(0).address();
    }

    private HttpAnswer answer(HttpRequest request, WatchedServer server, HealthPages health) {
        if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
            return HttpAnswer.methodNotAllowed("GET, HEAD");
        }
        return health.answer(request)
                .orElseGet(() -> request.path().equals("/metrics")
                        ? metrics(server, Set.copyOf(request.allParameters().getOrDefault("name[]", List.of())))
                        : HttpAnswer.text(NOT_FOUND, "available paths: /metrics, /livez and /readyz\n"));
    }

    /**
     * Responds to a scrape.
     *
     * @param names the names of the samples to return; empty for all
     */
    private HttpAnswer metrics(WatchedServer server, Set<String> names) {
        List<Metric> metrics = new ArrayList<>();
        try {
            metrics.addAll(server.metrics());
        } catch (ServerBusyException busy) {
            return HttpAnswer.text(UNAVAILABLE, busy.getMessage() + "\n");
        }
        if (withProcess) {
            metrics.addAll(ProcessMetrics.read());
        }
        PrometheusText text = new PrometheusText(names);
        metrics.forEach(metric -> naming.named(metric).forEach(text::add));
        return HttpAnswer.of(OK, PrometheusText.CONTENT_TYPE, text.toString());
    }

    @Override
    public void close() {
        ports.forEach(PluginPort::close);
    }
}
