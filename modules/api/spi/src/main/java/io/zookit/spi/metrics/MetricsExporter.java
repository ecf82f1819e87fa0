package io.zookit.spi.metrics;

/**
 * Exports the server's metrics, either by responding to a monitoring system's requests or by pushing to it.
 *
 * <p>A faulty exporter does not stop the server. If a method throws or has not returned after five seconds, the server
 * logs the problem and continues.
 */
public interface MetricsExporter extends AutoCloseable {
    /**
     * Starts the exporter. Called once, before the server recovers its stored data, which may take a long time.
     *
     * @param server the server to monitor; usable until {@link #close} returns
     */
    void start(WatchedServer server);

    /** Stops the exporter's threads and releases its resources. Called once, near the end of shutdown. Idempotent. */
    @Override
    void close();
}
