package com.example.zookit.graphite;

import io.zookit.spi.PluginContext;
import io.zookit.spi.ServerClock;
import io.zookit.spi.metrics.MetricsExporter;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.spi.metrics.WatchedServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the server's metrics periodically from its own thread, over a new connection each time. */
final class GraphiteExporter implements MetricsExporter {
    private static final Logger LOG = LoggerFactory.getLogger(GraphiteExporter.class);
    private static final int CONNECT_MILLIS = 2_000;
    /** How long close() waits for the sender thread. The server itself waits at most five seconds for close(). */
    private static final long END_MILLIS = 4_000;

    private final Place place;
    private final long everyMillis;
    private final GraphiteText text;
    private final ServerClock clock;
    private final ThreadFactory threads;

    private final CountDownLatch ended = new CountDownLatch(1);
    /** The sender thread, once started, and its open connection. close() stops both. */
    private final List<Thread> started = new CopyOnWriteArrayList<>();

    private final List<Socket> open = new CopyOnWriteArrayList<>();
    /** Whether the last report failed. Accessed only by the sender thread. */
    private boolean fails;

    /** The destination. The host name is resolved for each report, because its address may change. */
    record Place(String host, int port) {}

    GraphiteExporter(Place place, long everyMillis, GraphiteText text, PluginContext context) {
        this.place = place;
        this.everyMillis = everyMillis;
        this.text = text;
        this.clock = context.clock();
        this.threads = context.threads("graphite");
    }

    /** Returns immediately, because server startup waits for this call. */
    @Override
    public void start(WatchedServer server) {
        Thread thread = threads.newThread(() -> report(server));
        started.add(thread);
        thread.start();
    }

    private void report(WatchedServer server) {
        try {
            while (!ended.await(everyMillis, TimeUnit.MILLISECONDS)) {
                try {
                    send(text.of(server.metrics(), clock.wallMillis()));
                    fails = false;
                } catch (ServerBusyException busy) {
                    LOG.debug("Skipping this metrics report: {}", busy.getMessage());
                } catch (IOException | RuntimeException failure) {
                    tell(failure);
                }
            }
        } catch (InterruptedException end) {
            LOG.debug("Interrupted; stopping the metrics reports");
        }
    }

    private void send(String lines) throws IOException {
        if (lines.isEmpty()) {
            return;
        }
        try (Socket socket = new Socket()) {
            open.add(socket);
            // Check for shutdown only after adding the socket to the list. Then either this thread sees the shutdown,
            // or close() finds the socket and closes it.
            if (ended.getCount() > 0) {
                socket.connect(new InetSocketAddress(place.host(), place.port()), CONNECT_MILLIS);
                socket.getOutputStream().write(lines.getBytes(StandardCharsets.UTF_8));
            }
        } finally {
            open.clear();
        }
    }

    /** Logs a failure. To avoid flooding the log, further failures are not logged until a report has succeeded. */
    private void tell(Exception failure) {
        if (!fails && ended.getCount() > 0) {
            fails = true;
            LOG.warn("Cannot send metrics to {}:{}; retrying: {}", place.host(), place.port(), failure.toString());
        }
    }

    @Override
    public void close() {
        ended.countDown();
        try {
            for (Socket socket : open) {
                // Closing the socket aborts a write to a peer that is not reading.
                socket.close();
            }
            for (Thread thread : started) {
                thread.join(END_MILLIS);
            }
        } catch (IOException nothingToLose) {
            LOG.debug("Could not close the connection", nothingToLose);
        } catch (InterruptedException hurry) {
            Thread.currentThread().interrupt();
        }
    }
}
