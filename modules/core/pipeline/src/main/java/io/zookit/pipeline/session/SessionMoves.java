package io.zookit.pipeline.session;

import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.ReplyStage;
import io.zookit.pipeline.ensemble.LeaderRequestHandler;
import io.zookit.pipeline.ensemble.MoveRecords;
import io.zookit.pipeline.ensemble.RequestForwarder;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.session.Session;
import io.zookit.session.SessionIds;
import java.util.HashMap;
import java.util.Map;

/**
 * Transfers a session to a new connection when its client reconnects. The transfer, called a <em>move</em>, is logged
 * as a transaction ({@link MoveRecords}), and the client receives its connect response once this server has applied
 * that transaction. This guarantees that a request from an old connection executes either before the move or not at
 * all.
 *
 * <p><b>While the leader stays the same:</b>
 *
 * <ol>
 *   <li>The server that the client reconnects to closes its own old connections of the session, and then requests the
 *       move. Messages to the leader are delivered in order, so requests from those connections arrive before the move.
 *   <li>When the leader proposes the move, it records the requesting server as the session's owner. From then on it
 *       rejects the session's requests from all other servers.
 *   <li>When the other servers apply the move, they close their connections of the session.
 * </ol>
 *
 * <p><b>After a leader election,</b> a server can keep its client connections and retry their pending requests. Before
 * the server serves clients again, it applies all transactions of earlier epochs, including any move that closes an old
 * connection. A move that was never committed does not matter, because its client received no connect response. Each
 * session is thus left with at most one connection in the ensemble.
 *
 * <p>Keeping a connection is safe only if every leader during the connection's lifetime has logged moves. Otherwise
 * {@code RoleTransitions} closes all connections.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class SessionMoves {
    private final ReplicaState state;
    private final ServerRole role;
    private final SessionLifecycle sessions;
    private final RequestForwarder forwarder;
    private final LeaderRequestHandler leader;
    private final ReplyStage replies;
    private final int serverByte;

    /** The newest connect request of each session whose move has not been applied. */
    private final Map<Long, Pending> pending = new HashMap<>();

    private int counter;

    private record Pending(ClientConnection connection, int timeoutMillis, int token) {}

    public SessionMoves(
            ServerContext server,
            SessionLifecycle sessions,
            RequestForwarder forwarder,
            LeaderRequestHandler leader,
            ReplyStage replies,
            SessionIds ids) {
        this.state = server.state();
        this.role = server.role();
        this.sessions = sessions;
        this.forwarder = forwarder;
        this.leader = leader;
        this.replies = replies;
        this.serverByte = ids.serverByte();
        // Start the counter from the clock so that the tokens that identify move requests differ across restarts. A
        // move that this server requested before a restart can still be queued at the leader.
        this.counter = (int) server.clock().wallMillis();
    }

    /** Requests the move of a session to a connection that has presented its password. */
    void request(ClientConnection connection, long sessionId, int timeoutMillis) {
        sessions.disconnectEarlier(sessionId);
        int token = MoveRecords.token(serverByte, counter++);
        Pending superseded = pending.put(sessionId, new Pending(connection, timeoutMillis, token));
        if (superseded != null) {
            replies.close(superseded.connection());
        }
        if (role.leads()) {
            leader.moveHere(sessionId, timeoutMillis, token);
        } else {
            forwarder.move(sessionId, timeoutMillis, token);
        }
    }

    /** Handles an error transaction that has been applied, if it is the result of a move. */
    public void applied(TxnHeader header, Txn.Rejected txn) {
        long sessionId = header.sessionId();
        boolean moved = MoveRecords.isMove(header, txn);
        if (moved) {
            sessions.disconnectEarlier(sessionId);
            forwarder.moveApplied(header);
        }
        Pending request = pending.get(sessionId);
        if (request == null || request.token() != header.cxid()) {
            return;
        }
        pending.remove(sessionId);
        ClientConnection connection = request.connection();
        Session<ClientConnection> session = state.sessions().find(sessionId);
        if (connection.isClosed()) {
            return;
        }
        if (!moved || session == null) {
            sessions.refuse(connection, sessionId);
        } else if (role.leads() && !leader.ownsLocally(sessionId)) {
            // Close the connection, because a later move to a learner has been proposed and this connection's writes
            // would be ordered after that move.
            replies.close(connection);
        } else {
            session.timeoutMillis(request.timeoutMillis());
            sessions.attach(connection, session);
        }
    }

    /** Closes the connections whose move is pending when a role ends. Their clients reconnect. */
    public void end() {
        pending.values().forEach(request -> replies.close(request.connection()));
        pending.clear();
    }

    /** Returns the number of connections that wait for a move. */
    public int waiting() {
        return pending.size();
    }
}
