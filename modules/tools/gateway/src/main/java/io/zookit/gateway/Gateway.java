package io.zookit.gateway;

import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.ConnectionHandler;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.spi.transport.Transport;
import io.zookit.wire.RetainedCredentials;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Accepts clients, and holds what their connections share: the members, the limits and the timers. */
final class Gateway implements ConnectionHandler {
    private static final Logger LOG = LoggerFactory.getLogger(Gateway.class);
    private static final int WARNING_INTERVAL_MILLIS = 10_000;
    /** The number of sessions that are rebalanced after one query of the members. */
    private static final int REBALANCED_MAX = 200;

    /** The longest time between ticks with clients, which limits the age of the gauges. */
    private static final int GAUGES_MILLIS = 1_000;

    /** Limits the time that the gauges take, because they visit every client. */
    private static final int COUNTED_PER_MILLISECOND = 4;
    /** The time between ticks without clients. They show the liveness probe that the event loop runs. */
    private static final int IDLE_MILLIS = 10_000;

    private final GatewayOptions options;
    private final Transport transport;
    private final LongSupplier clock;
    private final MemberTable members = new MemberTable();
    private final GatewayMetrics metrics = new GatewayMetrics();
    private final Set<ClientHandler> clients = new LinkedHashSet<>();
    private final Map<String, Long> nextWarningMillis = new HashMap<>();
    private final GatewayMemory memory;
    private final Ticker ticker;
    private final Executor tlsExecutor;
    private final DeadlineQueue<ClientHandler> deadlines = new DeadlineQueue<>();
    private long nextCensusMillis;
    private int nextNumber = new SplittableRandom().nextInt();

    /** The body of the auth packet with the shared token, or {@code null} for none. */
    private volatile byte @Nullable [] token;

    /**
     * @param tlsExecutor creates the TLS engines, which may block
     * @param clock the milliseconds since the start of the gateway
     */
    Gateway(
            GatewayOptions options,
            Transport transport,
            Executor tlsExecutor,
            Ticker.Timer timer,
            LongSupplier clock,
            long heapBytes) {
        this.options = options;
        this.transport = transport;
        this.clock = clock;
        this.tlsExecutor = tlsExecutor;
        this.memory = new GatewayMemory(clients, heapBytes);
        this.ticker = new Ticker(transport, timer, clock, this::tick);
    }

    GatewayOptions options() {
        return options;
    }

    Transport transport() {
        return transport;
    }

    Executor tlsExecutor() {
        return tlsExecutor;
    }

    DeadlineQueue<ClientHandler> deadlines() {
        return deadlines;
    }

    MemberTable members() {
        return members;
    }

    GatewayMetrics metrics() {
        return metrics;
    }

    GatewayMemory memory() {
        return memory;
    }

    /** Sets the token that sessions send from now on. Thread-safe. */
    void shareToken(String scheme, byte[] secret) {
        token = RetainedCredentials.body(scheme, secret);
    }

    /** Returns the body of the auth packet with the shared token; the same array until the token is renewed. */
    byte @Nullable [] token() {
        return token;
    }

    long responseBytesMax() {
        return memory.bytesMax() / 2;
    }

    long nowMillis() {
        return clock.getAsLong();
    }

    /** Returns the number of a new session, which determines its home member. */
    int nextNumber() {
        return nextNumber++;
    }

    @Override
    public ByteReceiver opened(Connection connection) {
        ClientHandler client = new ClientHandler(this, connection);
        clients.add(client);
        client.scheduleTick();
        tickBy(Ticker.POLL);
        if (clients.size() > options.connectionsMax()) {
            client.close("connection_limit", "--max-connections is reached");
        } else if (!client.admit()) {
            client.close(
                    "connection_limit",
                    "the heap has no free space for more than " + (clients.size() - 1)
                            + " connections. Increase the heap");
        }
        return client;
    }

    @Override
    public void batchEnded() {}

    void closed(ClientHandler client) {
        clients.remove(client);
        tickBy(Ticker.POLL);
    }

    /** Makes all sessions leave a member that is silent on all connections, or stay when it is back. */
    void sharedSilence(MemberTable.Member member, boolean silent) {
        transport.execute(() -> clients.forEach(client -> client.sharedSilence(member, silent)));
    }

    /** Ensures that the timers run for a deadline. */
    void tickBy(long deadlineMillis) {
        ticker.tickBy(deadlineMillis);
    }

    /** Counts a connection that the gateway closes, and logs a limited number of them. */
    void disconnected(PeerFacts peer, String cause, String reason) {
        metrics.disconnected(cause);
        long now = nowMillis();
        boolean warn = now >= nextWarningMillis.getOrDefault(cause, 0L);
        if (warn) {
            nextWarningMillis.put(cause, now + WARNING_INTERVAL_MILLIS);
        }
        LOG.atLevel(warn ? Level.WARN : Level.DEBUG)
                .log("Closing the connection from {}: {}", peer.remoteAddress(), reason);
    }

    /** Handles the deadlines up to a time, and returns the next one; see {@link Ticker}. */
    private long tick(long dueMillis) {
        deadlines.takeDue(dueMillis).forEach(client -> tick(client, dueMillis));
        if (clients.isEmpty() || nowMillis() >= nextCensusMillis) {
            publishMetrics(dueMillis);
        }
        return deadlineMillis();
    }

    private long deadlineMillis() {
        return Math.min(deadlines.nextMillis(), nowMillis() + (clients.isEmpty() ? IDLE_MILLIS : GAUGES_MILLIS));
    }

    /** Returns the number of usable members that serve, according to the last query. */
    long availableMembers() {
        return members.serving(false) + (options.allowPlainProxy() ? members.serving(true) : 0);
    }

    private void publishMetrics(long now) {
        nextCensusMillis = now + Math.min(GAUGES_MILLIS, clients.size() / COUNTED_PER_MILLISECOND);
        GatewayMetrics.Census census = new GatewayMetrics.Census();
        clients.forEach(client -> client.count(census, now));
        metrics.publish(clients.size(), memory, availableMembers(), members.all(), census);
    }

    private static void tick(ClientHandler client, long now) {
        try {
            client.tick(now);
        } catch (RuntimeException failure) {
            // The timers of the other connections must still run.
            LOG.warn("Closing a client connection after an unexpected failure", failure);
            client.close();
        }
    }

    /** Applies the result of a query, and rebalances. */
    void update(List<MemberMonitor.Report> reports) {
        members.update(reports);
        int moved = 0;
        for (ClientHandler client : clients) {
            if (client.rebalance() && ++moved == REBALANCED_MAX) {
                break;
            }
        }
        publishMetrics(nowMillis());
        tickBy(deadlineMillis());
    }
}
