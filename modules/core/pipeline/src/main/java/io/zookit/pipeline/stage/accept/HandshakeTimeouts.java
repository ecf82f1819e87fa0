package io.zookit.pipeline.stage.accept;

import io.zookit.monitoring.metrics.Counter;
import io.zookit.monitoring.metrics.MetricRegistry;
import io.zookit.pipeline.connection.ClientConnection;
import java.util.LinkedHashSet;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enforces the handshake timeout: closes connections that neither establish a session nor send a four-letter command in
 * time. All connections have the same timeout, so the oldest always expires first.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class HandshakeTimeouts {
    private static final Logger LOG = LoggerFactory.getLogger(HandshakeTimeouts.class);

    private final Queue<ClientConnection> accepted;
    private final SequencedSet<ClientConnection> pending = new LinkedHashSet<>();
    private final int timeoutMillis;
    private final Predicate<ClientConnection> isResponding;
    private final Counter expired;

    /**
     * Creates the timeout check.
     *
     * @param accepted the connections in the order in which they were accepted
     * @param isResponding tests whether a connection has a four-letter command in progress, which exempts it
     */
    public HandshakeTimeouts(
            Queue<ClientConnection> accepted,
            int timeoutMillis,
            Predicate<ClientConnection> isResponding,
            MetricRegistry metrics) {
        this.accepted = accepted;
        this.timeoutMillis = timeoutMillis;
        this.isResponding = isResponding;
        this.expired = metrics.counter("sessionless_connections_expired");
    }

    public void run(long nowMillis) {
        ClientConnection oldest;
        while ((oldest = oldest()) != null) {
            boolean settled = oldest.isClosed() || oldest.session() != null;
            if (!settled && nowMillis < oldest.acceptedMillis() + timeoutMillis) {
                return;
            }
            settled |= isResponding.test(oldest);
            pending.remove(oldest);
            if (!settled) {
                LOG.debug("{} closed: no session after {} ms", oldest.peer().remoteAddress(), timeoutMillis);
                expired.increment();
                oldest.transport().close();
            }
        }
    }

    /** Returns when the oldest connection times out, or {@link Long#MAX_VALUE} if there is none. */
    public long nextDeadlineMillis(long nowMillis) {
        ClientConnection oldest = oldest();
        return oldest == null ? Long.MAX_VALUE : oldest.acceptedMillis() + timeoutMillis;
    }

    /** Removes a closed connection, which would otherwise stay in memory until all older ones have settled. */
    public void remove(ClientConnection closed) {
        takeAccepted();
        pending.remove(closed);
    }

    private @Nullable ClientConnection oldest() {
        takeAccepted();
        return pending.isEmpty() ? null : pending.getFirst();
    }

    private void takeAccepted() {
        ClientConnection next;
        while ((next = accepted.poll()) != null) {
            pending.add(next);
        }
    }
}
