package io.zookit.pipeline.cycle;

import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.OutboundBufferTracker;
import io.zookit.pipeline.connection.RunQueue;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.session.SessionRoute;
import io.zookit.pipeline.stage.accept.AcceptStage;
import io.zookit.pipeline.stage.accept.HandshakeTimeouts;
import io.zookit.pipeline.stage.prepare.StartConditions;
import io.zookit.pipeline.stage.prepare.WriteRoute;
import io.zookit.pipeline.stage.reply.RequestObserver;
import io.zookit.pipeline.stage.reply.ResponseSequencer;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.session.Session;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;

/**
 * Releases everything that is charged to a closed connection. One that still has queued requests keeps its session
 * until they have started. Started requests stay charged until they complete, or until the {@link WriteRoute} interrupts them,
 * because the requests of a closed connection are not retried.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class ClosedConnections {
    private final ServerContext server;
    private final ReceivedBytes receivedBytes;
    private final AcceptStage accept;
    private final HandshakeTimeouts handshakes;
    private final RunQueue runQueue;
    private final StartConditions conditions;
    private final SessionRoute sessions;
    private final OutboundBufferTracker unread;
    private final MemoryAccount memory;
    private final ResponseSequencer responses;
    private final WriteRoute route;
    private final RequestObserver observer;

    /** The closed connections that still have requests to start, and whether each has been interrupted. */
    private final Map<ClientConnection, Boolean> closing = new HashMap<>();

    /** The closed connections whose started requests may not have completed, oldest first. */
    private final Queue<ClientConnection> completing = new ArrayDeque<>();

    public ClosedConnections(
            ServerContext server,
            AcceptStage accept,
            HandshakeTimeouts handshakes,
            RunQueue runQueue,
            StartConditions conditions,
            SessionRoute sessions,
            OutboundBufferTracker unread,
            MemoryAccount memory,
            ResponseSequencer responses,
            WriteRoute route,
            RequestObserver observer) {
        this.server = server;
        this.receivedBytes = server.metrics().register(new ReceivedBytes(this::bytesOfOpenConnections));
        this.accept = accept;
        this.handshakes = handshakes;
        this.runQueue = runQueue;
        this.conditions = conditions;
        this.sessions = sessions;
        this.unread = unread;
        this.memory = memory;
        this.responses = responses;
        this.route = route;
        this.observer = observer;
    }

    public void poll() {
        ClientConnection closed;
        while ((closed = accept.closedConnections().poll()) != null) {
            handshakes.remove(closed);
            unread.closed(closed);
            server.state().watches().removeAll(closed);
            receivedBytes.connectionClosed(closed.input().receivedBytes());
            if (closed.session() != null) {
                server.statistics().countDisconnected();
            }
            closed.abandonSlowLogin();
            if (closed.queue().isEmpty()) {
                remove(closed);
            } else {
                closing.put(closed, false);
                runQueue.wake(closed);
            }
        }
        if (route.pollInterruption()) {
            closing.replaceAll((connection, interrupted) -> true);
            completing.forEach(responses::abandon);
        }

        while (!completing.isEmpty() && completing.element().waitingCount() == 0) {
            completing.remove();
        }
    }

    public void removeIfClosing(ClientConnection connection) {
        Boolean interrupted = closing.remove(connection);
        if (interrupted != null) {
            remove(connection);
            if (interrupted) {
                responses.abandon(connection);
            }
        }
    }

    private void remove(ClientConnection closed) {
        conditions.remove(closed);
        Session<ClientConnection> session = closed.session();
        if (session != null) {
            // The observer needs the identities.
            observer.detached(closed);
        }
        closed.releaseIdentitiesIfUnused(memory);
        if (session != null) {
            sessions.detach(closed, session);
            closed.protocol().detached();
        }
        if (closed.waitingCount() > 0) {
            completing.add(closed);
        }
    }

    private long bytesOfOpenConnections() {
        return server.connections().stream()
                .mapToLong(connection -> connection.input().receivedBytes())
                .sum();
    }
}
