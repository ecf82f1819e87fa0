package io.zookit.pipeline.session;

import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.Closure;
import io.zookit.pipeline.connection.PendingTxn;
import io.zookit.pipeline.stage.propose.OutstandingProposals;
import io.zookit.pipeline.stage.propose.ProposeStage;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.session.Session;
import io.zookit.session.SessionEvent;
import io.zookit.session.SessionIds;
import io.zookit.wire.ConnectRequest;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The sessions of a standalone server. A transaction creates or closes a session, and a reconnect needs none.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class StandaloneSessions implements SessionRoute {
    private final ReplicaState state;
    private final ServerRole role;
    private final SessionIds ids;
    private final SessionTracker tracker;
    private final ConnectResponder responder;
    private final OutstandingProposals proposals;
    private final ProposeStage propose;
    private final ReplyStage replies;
    private final Set<Long> revoked = new HashSet<>();

    /** The reconnects that are refused once their session has ended. Refused earlier, a client would find its old znodes. */
    private final PendingConnects awaitingClose = new PendingConnects();

    public StandaloneSessions(
            ServerContext server,
            SessionIds ids,
            SessionTracker tracker,
            ConnectResponder responder,
            OutstandingProposals proposals,
            ProposeStage propose,
            ReplyStage replies) {
        this.state = server.state();
        this.role = server.role();
        this.ids = ids;
        this.tracker = tracker;
        this.responder = responder;
        this.proposals = proposals;
        this.propose = propose;
        this.replies = replies;
    }

    @Override
    public boolean accepts(ClientConnection connection, ConnectRequest request) {
        return role.serves();
    }

    @Override
    public void open(ClientConnection connection, int timeoutMillis) {
        propose.propose(propose.nextHeader(ids.next(), 0), new Txn.CreateSession(timeoutMillis), connection, null);
    }

    @Override
    public void resume(ClientConnection connection, ConnectRequest request, int timeoutMillis) {
        Session<ClientConnection> session = state.sessions().find(request.sessionId());
        if (!responder.hasValidPassword(request) || session == null) {
            responder.refuse(connection, request.sessionId());
        } else if (session.isClosing() || isRevoked(session.id())) {
            awaitingClose.add(session.id(), new PendingConnects.Connect(connection, timeoutMillis, 0));
        } else {
            session.timeoutMillis(timeoutMillis);
            attach(connection, session);
            responder.awaitEarlierWrites(connection);
        }
    }

    /** Handles an applied transaction, if it creates or closes a session. */
    public void applied(PendingTxn write) {
        switch (write.txn()) {
            case Txn.CreateSession(int timeoutMillis) -> created(write.header(), timeoutMillis, write.connection());
            case Txn.CloseSession _ -> closed(write.header().sessionId(), write.connection());
            case Txn.Create _, Txn.Delete _, Txn.SetData _, Txn.SetAcl _, Txn.Check _, Txn.Multi _, Txn.Rejected _ -> {}
        }
    }

    private void created(TxnHeader header, int timeoutMillis, @Nullable ClientConnection requester) {
        if (state.sessions().find(header.sessionId()) != null) {
            // The clock was set back across a restart, so an id repeats. The requester times out, and tries again.
            return;
        }
        Session<ClientConnection> session = state.sessions().add(header.sessionId(), timeoutMillis);
        session.created(header.timeMillis());
        tracker.track(session.id(), timeoutMillis);
        if (requester != null && !requester.isClosed()) {
            attach(requester, session);
            responder.countCreation(requester, session);
        }
    }

    private void closed(long sessionId, @Nullable ClientConnection requester) {
        revoked.remove(sessionId);
        tracker.closed(sessionId, requester);
        responder.refuseAll(awaitingClose, sessionId);
    }

    private void attach(ClientConnection connection, Session<ClientConnection> session) {
        fence(session.onAttached(connection, role.term(), false, connection.activity().lastNanos));
        responder.accept(connection, session);
    }

    private void fence(@Nullable ClientConnection earlier) {
        if (earlier != null) {
            replies.fence(earlier, Closure.FINAL);
        }
    }

    @Override
    public void detach(ClientConnection connection, Session<ClientConnection> session) {
        session.onDisconnected(connection);
    }

    @Override
    public boolean revoke(Session<ClientConnection> session) {
        if (!proposals.hasCreditForRemoval()) {
            return false;
        }
        if (!session.isClosing() && revoked.add(session.id())) {
            fence(session.on(SessionEvent.MOVE_PROPOSED));
        }
        return true;
    }

    @Override
    public boolean isRevoked(long sessionId) {
        return revoked.contains(sessionId);
    }

    @Override
    public SessionTracker tracker() {
        return tracker;
    }

    /** Returns the number of sessions for which a connect request waits. */
    public int pendingConnects() {
        return awaitingClose.size();
    }
}
