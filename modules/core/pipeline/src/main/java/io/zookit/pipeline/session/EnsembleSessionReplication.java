package io.zookit.pipeline.session;

import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.ensemble.LeaderRequestHandler;
import io.zookit.pipeline.ensemble.RequestForwarder;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.session.Session;
import org.jspecify.annotations.Nullable;

/**
 * Passes session events, such as creation and activity, to the components that replicate them in an ensemble. These
 * components track which server owns a session (on the leader), the requests forwarded to the leader (on a learner),
 * and session leases.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class EnsembleSessionReplication implements SessionReplication {
    private final ServerRole role;
    private final LeaderRequestHandler leader;
    private final RequestForwarder forwarder;
    private final SessionLeases leases;

    public EnsembleSessionReplication(
            ServerRole role, LeaderRequestHandler leader, RequestForwarder forwarder, SessionLeases leases) {
        this.role = role;
        this.leader = leader;
        this.forwarder = forwarder;
        this.leases = leases;
    }

    @Override
    public void created(Session<ClientConnection> session) {
        if (role.leads()) {
            leader.opened(session);
        }
    }

    @Override
    public @Nullable ClientConnection takeWaitingConnection(long sessionId) {
        return forwarder.opened(sessionId);
    }

    @Override
    public void attached(ClientConnection connection, Session<ClientConnection> session) {
        leases.start(connection, session);
        if (!session.isLocal()) {
            leader.markOwnedLocally(session.id());
        }
    }

    @Override
    public void resumed(ClientConnection connection) {
        forwarder.awaitForwardedWrites(connection);
    }

    @Override
    public void retained(Session<ClientConnection> session) {
        if (role.leads()) {
            leader.markOwnedLocally(session.id());
        }
    }

    @Override
    public void active(ClientConnection connection, Session<ClientConnection> session, long nowNanos) {
        if (role.fencesSessions()) {
            leases.active(connection, session, nowNanos);
        } else if (role.forwards()) {
            forwarder.touched(session, connection);
        }
    }

    @Override
    public void disconnected(ClientConnection connection) {
        forwarder.disconnected(connection);
    }

    @Override
    public void closed(long sessionId) {
        leader.ended(sessionId);
    }

    @Override
    public void roleEnded() {
        leases.end();
    }
}
