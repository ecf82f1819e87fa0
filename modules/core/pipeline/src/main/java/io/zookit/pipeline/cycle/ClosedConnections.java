package io.zookit.pipeline.cycle;

import io.zookit.pipeline.arrival.AcceptStage;
import io.zookit.pipeline.arrival.HandshakeTimeouts;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.OutboundBufferTracker;
import io.zookit.pipeline.connection.RunQueue;
import io.zookit.pipeline.limits.MemoryAccount;
import io.zookit.pipeline.prepare.StartConditions;
import io.zookit.pipeline.session.SessionLifecycle;
import io.zookit.pipeline.state.ServerContext;
import java.util.HashSet;
import java.util.Set;

/**
 * Cleans up after closed connections. One that still has queued requests keeps its session until they have started.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class ClosedConnections {
    private final ServerContext server;
    private final AcceptStage accept;
    private final HandshakeTimeouts handshakes;
    private final RunQueue runQueue;
    private final StartConditions conditions;
    private final SessionLifecycle sessions;
    private final OutboundBufferTracker unread;
    private final MemoryAccount memory;

    /** The closed connections that still have requests to start. */
    private final Set<ClientConnection> closing = new HashSet<>();

    public ClosedConnections(
            ServerContext server,
            AcceptStage accept,
            HandshakeTimeouts handshakes,
            RunQueue runQueue,
            StartConditions conditions,
            SessionLifecycle sessions,
            OutboundBufferTracker unread,
            MemoryAccount memory) {
        this.server = server;
        this.accept = accept;
        this.handshakes = handshakes;
        this.runQueue = runQueue;
        this.conditions = conditions;
        this.sessions = sessions;
        this.unread = unread;
        this.memory = memory;
    }

    void poll() {
        ClientConnection closed;
        while ((closed = accept.closedConnections().poll()) != null) {
            handshakes.remove(closed);
            unread.closed(closed);
            server.state().watches().removeAll(closed);
            server.statistics().countClosed(closed.input().receivedBytes(), closed.session() != null);
            if (closed.queue().isEmpty()) {
                remove(closed);
            } else {
                closing.add(closed);
                runQueue.wake(closed);
            }
        }
    }

    void removeIfClosing(ClientConnection connection) {
        if (closing.remove(connection)) {
            remove(connection);
        }
    }

    private void remove(ClientConnection closed) {
        conditions.remove(closed);
        closed.releaseIdentitiesIfUnused(memory);
        sessions.disconnected(closed);
    }
}
