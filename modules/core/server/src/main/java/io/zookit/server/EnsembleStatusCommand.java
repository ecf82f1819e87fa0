package io.zookit.server;

import io.zookit.health.EnsembleStatus;
import io.zookit.health.Fields;
import io.zookit.health.MemberStatus;
import io.zookit.health.MembershipLookup;
import io.zookit.health.PlanSource;
import io.zookit.health.SocketNetwork;
import io.zookit.health.StatusCollector;
import io.zookit.health.StatusQuery;
import io.zookit.monitoring.Inspection;
import io.zookit.pipeline.Node;
import io.zookit.spi.metrics.CommandAnswer;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.wire.Endpoint;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The admin command {@code ensemble_status}, which probes the other members on the calling thread. Concurrent and frequent requests share one
 * result, so that callers cannot multiply the load on those members. Without the module {@code planner}, it has no plans. Thread-safe.
 */
final class EnsembleStatusCommand {
    static final String NAME = "ensemble_status";

    private static final int PROBE_MILLIS = 2_000;
    private static final long REUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Node node;
    private final Inspection inspection;
    private final ThreadFactory threads;
    private Optional<PlanSource> planner = Optional.empty();
    private @Nullable StatusCollector collector;
    private @Nullable CommandAnswer last;
    private long lastNanos;

    EnsembleStatusCommand(Node node, ThreadFactory threads) {
        this.node = node;
        this.inspection = node.inspection();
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
            planner = ServiceLoader.load(PlanSource.class, getClass().getClassLoader())
                    .findFirst();
            collector = new StatusCollector(
                    new SocketNetwork(null, PROBE_MILLIS), new RelayedLookup(), threads, System::currentTimeMillis);
        }
        InetSocketAddress clients = inspection.clientAddress();
        Endpoint self = new Endpoint(clients.getHostString(), clients.getPort());
        try {
            EnsembleStatus status = collector.collect(self, inspection::memberStatus);
            return new CommandAnswer(
                    status.fields(planner.map(source -> source.plans(status)).orElse(List.of())), null);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new ServerBusyException("the calling thread was interrupted");
        }
    }

    /** The server has neither a TLS client nor credentials, so it queries a member that requires them through the leader. */
    private final class RelayedLookup implements MembershipLookup {
        @Override
        public Optional<Identity> identify(Endpoint server) {
            return Optional.empty();
        }

        @Override
        public Optional<MemberStatus> relayed(long serverId) {
            return node.queries()
                    .submit(serverId, StatusQuery.COMPLETE)
                    .thenApply(json -> StatusQuery.status(Fields.parse(json)))
                    .completeOnTimeout(Optional.empty(), PROBE_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
        }
    }
}
