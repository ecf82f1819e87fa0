package io.zookit.server;

import io.zookit.monitoring.Inspection;
import io.zookit.spi.metrics.CommandAnswer;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.status.MembershipLookup;
import io.zookit.status.SocketNetwork;
import io.zookit.status.StatusCollector;
import io.zookit.wire.Endpoint;
import java.net.InetSocketAddress;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The admin command {@code ensemble_status}, which probes the other members on the calling thread. Concurrent and frequent requests share one
 * result, so that callers cannot multiply the load on those members. Thread-safe.
 */
final class EnsembleStatusCommand {
    static final String NAME = "ensemble_status";

    private static final int PROBE_MILLIS = 2_000;
    private static final long REUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Inspection inspection;
    private final ThreadFactory threads;
    private @Nullable StatusCollector collector;
    private @Nullable CommandAnswer last;
    private long lastNanos;

    EnsembleStatusCommand(Inspection inspection, ThreadFactory threads) {
        this.inspection = inspection;
        this.threads = threads;
    }

    CommandAnswer run() {
        return resultSince(System.nanoTime() - REUSE_NANOS);
    }

    private synchronized CommandAnswer resultSince(long oldestNanos) {
        if (last == null || lastNanos - oldestNanos < 0) {
            last = collect();
            lastNanos = System.nanoTime();
        }
        return last;
    }

    private CommandAnswer collect() {
        if (collector == null) {
            // The server has no TLS client, so it cannot probe a member that has only a TLS port. For such a member,
            // the collector uses the status that the leader reports.
            collector = new StatusCollector(
                    new SocketNetwork(null, PROBE_MILLIS), MembershipLookup.NONE, threads, System::currentTimeMillis);
        }
        InetSocketAddress clients = inspection.clientAddress();
        Endpoint self = new Endpoint(clients.getHostString(), clients.getPort());
        try {
            return new CommandAnswer(
                    collector.collect(self, inspection::memberStatus).fields(), null);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new ServerBusyException("the calling thread was interrupted");
        }
    }
}
