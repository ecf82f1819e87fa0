package io.zookit.server;

import io.zookit.memberstatus.EnsembleStatusSource;
import io.zookit.monitoring.Inspection;
import io.zookit.pipeline.Node;
import io.zookit.spi.metrics.CommandAnswer;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.wire.Endpoint;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The admin command {@code ensemble_status}, which probes the other members on the calling thread. Concurrent and frequent requests share one
 * result, so that callers cannot multiply the load on those members. Thread-safe.
 */
final class EnsembleStatusCommand {
    static final String NAME = "ensemble_status";

    private static final long REUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Node node;
    private final Inspection inspection;
    private final ThreadFactory threads;
    private final EnsembleStatusSource.Provider provider;
    private @Nullable EnsembleStatusSource source;
    private @Nullable CommandAnswer last;
    private long lastNanos;

    private EnsembleStatusCommand(EnsembleStatusSource.Provider provider, Node node, ThreadFactory threads) {
        this.provider = provider;
        this.node = node;
        this.inspection = node.inspection();
        this.threads = threads;
    }

    /** Creates the command, unless the distribution omits the module {@code health}. */
    static Optional<EnsembleStatusCommand> find(Node node, ThreadFactory threads) {
        return ServiceLoader.load(EnsembleStatusSource.Provider.class, EnsembleStatusCommand.class.getClassLoader())
                .findFirst()
                .map(provider -> new EnsembleStatusCommand(provider, node, threads));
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
        if (source == null) {
            source = provider.create(node.queries()::submit, threads);
        }
        InetSocketAddress clients = inspection.clientAddress();
        Endpoint self = new Endpoint(clients.getHostString(), clients.getPort());
        try {
            return new CommandAnswer(source.collect(self, inspection::memberStatus), null);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new ServerBusyException("the calling thread was interrupted");
        }
    }
}
