package io.zookit.pipeline.stage.accept;

import io.zookit.jobs.RunningTask;
import io.zookit.model.Id;
import io.zookit.operation.Limit;
import io.zookit.operation.LimitListener;
import io.zookit.pipeline.auth.AccessPlugins;
import io.zookit.pipeline.connection.Admission;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.ConnectionInput.Phase;
import io.zookit.pipeline.connection.ProtocolSelector;
import io.zookit.pipeline.limits.PerAddressConnectionLimiter;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.stage.decode.DecodeStage;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.thread.ConcurrentTaskTracker;
import io.zookit.pipeline.thread.StateExecutor;
import io.zookit.spi.ServerClock;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.IdentityGrant;
import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.ConnectionHandler;
import io.zookit.spi.transport.PeerFacts;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The ACCEPT stage. Accepts connections within the connection limits, and reports closed connections to the state
 * thread. The {@link io.zookit.spi.transport.Transport} plugin, by default {@code NettyTransport},
 * calls it on its own threads. The bytes of a connection arrive in {@link Receiver#received}, and continue in {@link DecodeStage}.
 */
public final class AcceptStage implements ConnectionHandler {
    private final DecodeStage decode;
    private final ReplyStage replies;
    private final StateExecutor executor;
    private final List<AuthScheme> schemes;
    private final List<IdentityGrant> grants;
    private final ServerClock clock;
    private volatile int connectionsMax;
    private final long descriptorsMax;
    private final MemoryAccount memory;
    private final LimitListener limits;

    private final ConcurrentTaskTracker pluginCalls = new ConcurrentTaskTracker("new connections");
    private final PerAddressConnectionLimiter perAddress;

    private final ProtocolSelector protocols;
    private final AtomicInteger total;
    private final Set<ClientConnection> connections;
    private final AtomicInteger connectionNumbers = new AtomicInteger();
    private final Queue<ClientConnection> accepted = new ConcurrentLinkedQueue<>();
    private final Queue<ClientConnection> closedConnections = new ConcurrentLinkedQueue<>();
    /**
     * The initial identities of the most recently accepted connection. The list is reused if the next connection has
     * the same identities, as connections from one host often do.
     */
    private volatile List<Id> lastIdentities = List.of();

    /** @param total counts the open connections, excluding those that the server has closed */
    public AcceptStage(
            ServerContext server,
            DecodeStage decode,
            ReplyStage replies,
            StateExecutor executor,
            AccessPlugins access,
            ProtocolSelector protocols,
            AtomicInteger total,
            PipelineOptions options,
            MemoryAccount memory,
            LimitListener limits) {
        this.clock = server.clock();
        this.connections = server.connections();
        this.decode = decode;
        this.replies = replies;
        this.executor = executor;
        this.schemes = List.copyOf(access.schemes().values());
        this.grants = access.grants();
        this.protocols = protocols;
        this.total = total;
        this.connectionsMax = options.connectionsMax();
        this.perAddress = new PerAddressConnectionLimiter(options.connectionsPerAddressMax());
        this.descriptorsMax = options.runtime().clientDescriptorsMax();
        this.memory = memory;
        this.limits = limits;
    }

    /** Replaces the connection limits. No connection is closed. */
    public void reload(PipelineOptions options) {
        connectionsMax = options.connectionsMax();
        perAddress.max(options.connectionsPerAddressMax());
    }

    /** Returns the queue of accepted connections that the state thread has not yet processed. */
    public Queue<ClientConnection> accepted() {
        return accepted;
    }

    /** Returns the queue of closed connections that the state thread has not yet processed. */
    public Queue<ClientConnection> closedConnections() {
        return closedConnections;
    }

    /** Returns the running plugin calls that determine the initial identities of connections, for stall detection. */
    public List<RunningTask> runningPluginCalls() {
        return pluginCalls.runningTasks();
    }

    @Override
    public ByteReceiver opened(Connection connection) {
        InetAddress address = connection.peer().remoteAddress().getAddress();
        boolean counted = perAddress.tryAcquire(address);
        // The connections of a proxy are counted when they have named their clients.
        Limit exceeded = counted || mayBeProxy(connection.peer()) ? countConnection() : Limit.CONNECTIONS_PER_ADDRESS;
        if (exceeded != null) {
            if (counted) {
                perAddress.release(address);
            }
            limits.exceeded(
                    exceeded,
                    () -> connection.peer().remoteAddress() + " refused: the number of connections "
                            + (exceeded == Limit.CONNECTIONS_PER_ADDRESS ? "from this address " : "")
                            + (exceeded == Limit.CONNECTION_RESOURCES
                                    ? "is at the limit that the heap and the file descriptors (ulimit -n) allow"
                                    : "is at the limit"));
            connection.close();
            return Refused.INSTANCE;
        }
        CountedConnection placed = new CountedConnection(connection, perAddress, counted ? address : null, total);
        ClientConnection client = new ClientConnection(
                connectionNumbers.incrementAndGet(),
                placed,
                replies,
                pluginCalls.during(() -> initialIdentities(connection.peer())),
                clock.monotonicMillis());
        Receiver receiver = new Receiver(client, placed, address);
        client.input().admission(receiver);
        // The transport may need more for a TLS handshake than for the established connection.
        receiver.chargeTransport();
        connections.add(client);
        accepted.add(client);
        // Schedule a cycle so that the state thread starts enforcing the handshake timeout. A client that sends nothing
        // would not trigger a cycle by itself.
        executor.schedule();
        return receiver;
    }

    /** Runs a cycle of the {@link io.zookit.pipeline.RequestPipeline} for the requests that this thread has decoded. */
    @Override
    public void batchEnded() {
        executor.runInline();
    }

    private boolean mayBeProxy(PeerFacts peer) {
        return pluginCalls.during(() -> protocols.mayBeProxy(peer, () -> initialIdentities(peer)));
    }

    /** Counts a new connection. Returns the limit that rejects it, or {@code null} if it is admitted. */
    private @Nullable Limit countConnection() {
        boolean tooMany = total.incrementAndGet() > connectionsMax && connectionsMax > 0;
        if (tooMany || !memory.openConnection(descriptorsMax)) {
            total.decrementAndGet();
            return tooMany ? Limit.CONNECTIONS : Limit.CONNECTION_RESOURCES;
        }
        return null;
    }

    private List<Id> initialIdentities(PeerFacts peer) {
        List<Id> identities = new ArrayList<>(1);
        for (AuthScheme scheme : schemes) {
            for (String id : scheme.initialIdentities(peer)) {
                identities.add(new Id(scheme.scheme(), id));
            }
        }
        List<Id> fromSchemes = List.copyOf(identities);
        for (IdentityGrant grant : grants) {
            identities.addAll(grant.grant(fromSchemes));
        }
        List<Id> last = lastIdentities;
        if (identities.equals(last)) {
            return last;
        }
        List<Id> distinct = List.copyOf(identities);
        lastIdentities = distinct;
        return distinct;
    }

    /** Receives the transport's callbacks for an accepted connection. */
    private final class Receiver implements ByteReceiver, Admission {
        private final ClientConnection client;

        /** The transport's connection, wrapped so that it counts against the connection limits. */
        private final CountedConnection placed;

        private final InetAddress address;
        private boolean hasReceived;
        private Runnable closeListener = () -> {};

        Receiver(ClientConnection client, CountedConnection placed, InetAddress address) {
            this.client = client;
            this.placed = placed;
            this.address = address;
        }

        /** Charges the transport's current state. Closes the connection, and returns false, if it does not fit. */
        boolean chargeTransport() {
            if (memory.chargeTransport(client.memory(), placed.extraHeapBytes())) {
                return true;
            }
            client.input().phase(Phase.ENDED);
            client.closeDeliberately(
                    refuse(Limit.CONNECTION_RESOURCES, "the heap has no free space for another TLS connection"));
            return false;
        }

        @Override
        public boolean received(ByteBuffer bytes) {
            if (!hasReceived) {
                hasReceived = true;
                if (!chargeTransport()) {
                    return false;
                }
                PeerFacts peer = placed.peer();
                if (!peer.certificates().isEmpty()) {
                    client.initialIdentities(pluginCalls.during(() -> initialIdentities(peer)));
                }
            }
            boolean continuesReading = decode.received(client, bytes);
            // A direct buffer is outside the heap. A buffer on the heap grows in steps, so it has spare capacity.
            memory.chargeInput(
                    client.memory(), bytes.isDirect() ? 0 : (int) Math.min(bytes.capacity(), 2L * bytes.remaining()));
            return continuesReading;
        }

        @Override
        public @Nullable String admit() {
            return countFor(address);
        }

        @Override
        public @Nullable String admitFor(PeerFacts peer, Runnable whenClosed) {
            String refusal = countFor(peer.remoteAddress().getAddress());
            if (refusal == null) {
                closeListener = whenClosed;
                placed.replacePeer(peer);
                client.initialIdentities(pluginCalls.during(() -> initialIdentities(peer)));
            }
            return refusal;
        }

        private @Nullable String countFor(InetAddress source) {
            return placed.countFor(source)
                    ? null
                    : refuse(
                            Limit.CONNECTIONS_PER_ADDRESS,
                            "the number of connections from " + source.getHostAddress() + " is at the limit");
        }

        private String refuse(Limit limit, String reason) {
            limits.exceeded(limit, () -> placed.peer().remoteAddress() + " refused: " + reason);
            return reason;
        }

        @Override
        public void taken() {
            replies.unread().markDrained(client);
            executor.schedule();
        }

        @Override
        public void closed() {
            client.markClosed();
            decode.paused().closed(client);
            memory.closeConnection();
            memory.chargeTransport(client.memory(), 0);
            memory.chargeInput(client.memory(), 0);
            placed.closed();
            closeListener.run();
            // In this order, a role change finds the connection in at least one of the two.
            closedConnections.add(client);
            connections.remove(client);
            executor.schedule();
        }
    }

    /** Ignores the transport's callbacks for a rejected connection. */
    private enum Refused implements ByteReceiver {
        INSTANCE;

        @Override
        public boolean received(ByteBuffer bytes) {
            return false;
        }

        @Override
        public void closed() {}
    }
}
