package io.zookit.gateway;

import io.zookit.client.SecureSockets;
import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.Connection;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One connection to a member, from the attempt on. After {@link #close}, it makes no further callbacks. */
final class MemberLink implements ByteReceiver {
    private static final Logger LOG = LoggerFactory.getLogger(MemberLink.class);

    private final MemberTable.Member member;
    private final Gateway gateway;
    private final GatewayMemory memory;
    private final ClientHandler client;
    private @Nullable Upstream upstream;
    private @Nullable Connection connection;
    private boolean paused;

    /** Present with TLS, until the member's first response. */
    private HandshakeQueue.@Nullable Entry handshake;

    private boolean started;
    private volatile boolean cancelled;

    /** The result of {@link MemberHeartbeats#add}, or 0. */
    private int heartbeatFactor;

    /** When the attempt was queued, and then when it started. */
    private long phaseStartMillis;

    MemberLink(MemberTable.Member member, Gateway gateway, ClientHandler client, Upstream upstream) {
        this.member = member;
        this.gateway = gateway;
        this.memory = gateway.memory();
        this.client = client;
        this.upstream = upstream;
        member.addConnections(1);
    }

    /** Starts the attempt. The times at which the session expires and its client gives up order the TLS handshakes. */
    void connect(long expiryMillis, long giveUpMillis) {
        if (gateway.options().memberTls() == null) {
            start();
        } else {
            phaseStartMillis = gateway.nowMillis();
            handshake = member.handshakes().add(expiryMillis, giveUpMillis, this::start, gateway.transport());
        }
    }

    /** Returns whether the attempt waits for other TLS handshakes. */
    boolean isQueued() {
        return !started;
    }

    /** Returns the time from which the attempt's timeout counts. A queued attempt times out only if the member completes no other one. */
    long timeoutStartMillis() {
        HandshakeQueue queue = member.handshakes();
        long millis = started ? phaseStartMillis : Math.max(phaseStartMillis, queue.completedMillis());
        // A member without a leader still sends heartbeats.
        return handshake == null || member.isSuspected(gateway.nowMillis())
                ? millis
                : queue.withGrace(millis, member.heartbeats().receivedMillis());
    }

    private void start() {
        started = true;
        phaseStartMillis = gateway.nowMillis();
        SecureSockets tls = gateway.options().memberTls();
        MemberMonitor.Report target = member.report();
        if (tls == null || handshake == null) {
            open(target, null);
        } else {
            handshake.started(phaseStartMillis);
            int cacheKey = sessionCacheKey(handshake.slot());
            // Creating an engine reads the key files.
            gateway.tlsExecutor().execute(() -> openSecure(target, tls, cacheKey));
        }
    }

    /** Thread-safe. */
    private void openSecure(MemberMonitor.Report target, SecureSockets tls, int cacheKey) {
        try {
            if (!cancelled) {
                open(target, tls.engine(target.endpoint().host(), cacheKey));
            }
        } catch (RuntimeException failure) {
            LOG.warn("Cannot start a TLS connection to {}", target.endpoint(), failure);
            gateway.transport().execute(this::closed);
        }
    }

    /** Thread-safe. */
    private void open(MemberMonitor.Report target, @Nullable SSLEngine engine) {
        gateway.transport().connect(target.address(), engine, this::opened, failure -> {
            LOG.debug("Cannot connect to {}: {}", target.endpoint(), failure.toString());
            closed();
        });
    }

    /** Chooses the heartbeat interval of this connection. Call once. */
    int chooseHeartbeatMillis(int shortestMillis, int sessionTimeoutMillis) {
        heartbeatFactor = member.heartbeats().add(shortestMillis, sessionTimeoutMillis);
        return heartbeatFactor * shortestMillis;
    }

    /**
     * Returns the value for the engine's peer port, which only selects the cached TLS session. The JDK keeps at most ten single-use tickets for
     * each host and port, so with the real port, further concurrent handshakes would be full ones.
     */
    private int sessionCacheKey(int slot) {
        return (member.report().address().hashCode() * HandshakeQueue.CONCURRENT_MAX + slot) & Integer.MAX_VALUE;
    }

    private ByteReceiver opened(Connection opened) {
        if (upstream == null) {
            opened.abort();
        } else {
            connection = opened;
            upstream.memberConnected(this);
            client.updateFlow();
        }
        return this;
    }

    MemberTable.Member member() {
        return member;
    }

    boolean isOpen() {
        return upstream != null && connection != null;
    }

    boolean wasOpened() {
        return connection != null;
    }

    void send(ByteBuffer bytes) {
        if (upstream != null && connection != null) {
            connection.send(bytes);
        }
    }

    long pendingBytes() {
        return connection == null ? 0 : connection.pendingBytes();
    }

    @Override
    public boolean received(ByteBuffer bytes) {
        if (handshake != null) {
            handshake.complete(gateway.nowMillis());
            handshake = null;
        }
        if (upstream != null
                && bytes.remaining() > ClientHandler.LOW_MEMORY_WINDOW_BYTES
                && memory.isOutputFull()
                && upstream.pauseReading(this)) {
            // The transport keeps the bytes, and limits them.
            memory.awaitOutput(this);
            paused = true;
            return false;
        }
        if (upstream != null) {
            upstream.fromMember(this, bytes);
            client.updateFlow();
        }
        paused = upstream != null && !client.takesResponses() && upstream.pauseReading(this);
        return !paused;
    }

    void resumeReading() {
        if (paused && upstream != null && connection != null && !memory.awaitsOutput(this)) {
            paused = false;
            upstream.readingResumed(this);
            connection.resumeReading();
        }
    }

    @Override
    public void taken() {
        client.updateFlow();
    }

    @Override
    public void closed() {
        Upstream listener = upstream;
        if (listener != null) {
            close(false);
            listener.memberClosed(this);
            client.scheduleTick();
        }
    }

    /** @param flush whether pending output is still written */
    void close(boolean flush) {
        cancelled = true;
        if (handshake != null) {
            handshake.end();
            handshake = null;
        }
        if (upstream != null) {
            upstream = null;
            member.addConnections(-1);
            if (heartbeatFactor > 0) {
                member.heartbeats().remove(heartbeatFactor);
            }
        }
        if (connection != null && flush) {
            connection.close();
        } else if (connection != null) {
            connection.abort();
        }
    }
}
