package io.zookit.pipeline.session;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.operation.Refusal;
import io.zookit.operation.Request;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.ensemble.RequestForwarder;
import io.zookit.pipeline.session.PendingConnects.Awaited;
import io.zookit.pipeline.session.PendingConnects.Connect;
import io.zookit.pipeline.setup.SessionScope;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.state.MoveRecords;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.session.Session;
import io.zookit.session.SessionEvent;
import io.zookit.session.SessionIds;
import io.zookit.session.SessionState;
import io.zookit.wire.ConnectRequest;
import io.zookit.wire.RelayConnect;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens, resumes, upgrades and closes sessions. Turns requests and applied transactions into {@link SessionEvent}s,
 * and closes the connections that a session has fenced.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class SessionLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(SessionLifecycle.class);

    private final ReplicaState state;
    private final ServerRole role;
    private final ServerContext server;
    private final SessionScope scope;
    private final SessionIds ids;
    private final PendingConnects connects;
    private final SessionTracker tracker;
    private final SessionOwners owners;
    private final RequestForwarder forwarder;
    private final ReplyStage replies;
    private final RelayHeartbeats relays;
    private final RelayMoves moves;
    private int moveCounter;
    private Consumer<ClientConnection> disconnectListener = connection -> {};

    public SessionLifecycle(
            ServerContext server,
            SessionScope scope,
            SessionIds ids,
            PendingConnects connects,
            SessionTracker tracker,
            SessionOwners owners,
            RequestForwarder forwarder,
            ReplyStage replies,
            RelayHeartbeats relays,
            RelayMoves moves) {
        this.state = server.state();
        this.role = server.role();
        this.server = server;
        this.scope = scope;
        this.ids = ids;
        this.connects = connects;
        this.tracker = tracker;
        this.owners = owners;
        this.forwarder = forwarder;
        this.replies = replies;
        this.relays = relays;
        this.moves = moves;
        // Tokens must differ across restarts, because an earlier move can still be queued at the leader.
        this.moveCounter = (int) server.clock().wallMillis();
    }

    /** Returns whether new sessions are local. In read-only mode they always are, since there is no leader. */
    public boolean opensLocal() {
        return role.readsOnly() || (!role.isStandalone() && scope != SessionScope.GLOBAL);
    }

    /** Returns whether this server is a shadow, which passes no request on to the leader. */
    public boolean isShadow() {
        return scope == SessionScope.SHADOW;
    }

    // ---- requests of clients

    /** Opens a new session. */
    public void open(ClientConnection connection, int timeoutMillis) {
        long sessionId = ids.next();
        if (opensLocal()) {
            attachNew(connection, state.localSessions().add(Session.local(sessionId, timeoutMillis)));
        } else if (role.forwards()) {
            awaitCreation(sessionId, new Connect(connection, timeoutMillis, 0));
            forwarder.create(sessionId, timeoutMillis);
        } else {
            owners.create(sessionId, timeoutMillis, connection);
        }
    }

    /** Attaches a connection to an existing session, now or later, or refuses it. */
    public void resume(ClientConnection connection, ConnectRequest request, int timeoutMillis) {
        long sessionId = request.sessionId();
        Session<ClientConnection> session = state.findSession(sessionId);
        Resumption resumption = new Resumption(
                session == null ? null : session.state(),
                session != null && session.isLocal(),
                session == null ? owners.isOpening(sessionId) : session.isUpgrading(),
                ids.isOurs(sessionId),
                connects.hasValidPassword(request),
                connection.move() != null);
        boolean logsMoves = role.fencesSessions();
        Resumption.Action action = resumption.actionOn(
                new Resumption.Server(isShadow(), role.readsOnly(), logsMoves, role.forwards(), opensLocal()));
        Connect connect = new Connect(connection, timeoutMillis, 0);
        if (action == Resumption.Action.ATTACH && owners.isRevoked(sessionId)) {
            action = Resumption.Action.AWAIT_CLOSE;
        }
        switch (action) {
            case CLOSE -> replies.close(connection);
            case REFUSE -> connects.refuse(connection, sessionId);
            case CONDITIONAL_MOVE -> requestConditionalMove(request, connection, timeoutMillis);
            case ATTACH -> attachWithoutMove(connection, Objects.requireNonNull(session), timeoutMillis);
            case MOVE -> requestMove(sessionId, connect);
            case AWAIT_CREATION -> awaitCreation(sessionId, connect);
            case REVALIDATE -> requestRevalidation(sessionId, connect);
            case AWAIT_CLOSE -> connects.add(Awaited.CLOSE, sessionId, connect);
        }
    }

    /** Only the newest connection waits. An earlier one is left to the handshake timeout. */
    private void awaitCreation(long sessionId, Connect connect) {
        connects.poll(Awaited.CREATION, sessionId);
        connects.add(Awaited.CREATION, sessionId, connect);
    }

    private void requestMove(long sessionId, Connect connect) {
        int token = MoveRecords.token(ids.serverByte(), moveCounter++);
        awaitMove(sessionId, connect, token);
        if (role.leads()) {
            owners.move(SessionOwners.HERE, sessionId, connect.timeoutMillis(), token);
        } else {
            forwarder.move(sessionId, connect.timeoutMillis(), token);
        }
    }

    private void awaitMove(long sessionId, Connect connect, int token) {
        fence(sessionId, SessionEvent.MOVE_REQUESTED, MoveRecords.isConditional(token));
        Connect superseded = connects.poll(Awaited.MOVE, sessionId);
        if (superseded != null) {
            replies.close(superseded.connection());
        }
        connects.add(Awaited.MOVE, sessionId, new Connect(connect.connection(), connect.timeoutMillis(), token));
    }

    private void requestConditionalMove(ConnectRequest request, ClientConnection connection, int timeoutMillis) {
        RelayConnect.Move move = Objects.requireNonNull(connection.move());
        long sessionId = request.sessionId();
        int token = MoveRecords.conditionalToken(ids.serverByte(), move.attempt());
        Connect connect = new Connect(connection, timeoutMillis, token);
        if (moves.admit(request, connect, move)) {
            awaitMove(sessionId, connect, token);
            long checkedZxid = Math.max(move.cursor(), state.tree().lastZxid());
            if (role.leads()) {
                owners.moveIfLatest(SessionOwners.HERE, sessionId, timeoutMillis, token, checkedZxid);
            } else {
                forwarder.moveIfLatest(sessionId, timeoutMillis, token, checkedZxid);
            }
        }
    }

    /** Starts ZooKeeper's REVALIDATE exchange. Superseded requests stay listed, because each gets a response. */
    private void requestRevalidation(long sessionId, Connect connect) {
        fence(sessionId, SessionEvent.MOVE_REQUESTED, false);
        connects.find(Awaited.REVALIDATION, sessionId).forEach(earlier -> replies.disconnect(earlier.connection()));
        connects.add(Awaited.REVALIDATION, sessionId, connect);
        server.statistics().countResumed();
        server.ensemble().revalidate(sessionId, connect.timeoutMillis());
    }

    /**
     * Applies the rules for local sessions to a request before it is routed, and upgrades the session if necessary.
     *
     * @return the request, or a replacement that this server responds to without the leader
     */
    public Request filter(ClientConnection connection, Request request) {
        Session<ClientConnection> session = connection.session();
        if (session == null || !session.isLocal() || !(request instanceof WriteRequest<?> write)) {
            return request;
        }
        if (write.code() == OpCode.CLOSE_SESSION) {
            session.on(SessionEvent.CLOSE_REQUESTED);
            // Sending the response closes the connection, which removes the session.
            return write.refused(Refusal.andClose(OpCode.CLOSE_SESSION, ErrorCode.OK));
        }
        if (isShadow()) {
            return write.refused(ErrorCode.NOT_READ_ONLY);
        }
        if (role.readsOnly() || !write.makesEphemeral()) {
            return write;
        }
        if (scope == SessionScope.LOCAL_UNTIL_EPHEMERAL) {
            upgrade(session);
            return write;
        }
        return write.refusedFor(ErrorCode.EPHEMERAL_ON_LOCAL_SESSION);
    }

    /** Makes a session global ahead of its next write. Its id, password and connection do not change. */
    private void upgrade(Session<ClientConnection> session) {
        LOG.debug("Upgrading local session 0x{} to a global session", Long.toHexString(session.id()));
        session.on(SessionEvent.UPGRADE_REQUESTED);
        session.loggedTimeoutMillis(session.timeoutMillis());
        if (role.forwards()) {
            tracker.untrack(session.id());
            forwarder.create(session.id(), session.timeoutMillis());
        } else {
            owners.upgrade(session);
        }
    }

    /** Detaches a closed connection. Its session stays alive until it times out. */
    public void disconnected(ClientConnection connection) {
        Session<ClientConnection> session = connection.session();
        if (session != null) {
            if (session.onDisconnected(connection) && session.state() == SessionState.LOCAL_CLOSED) {
                removeLocal(session);
            }
            forwarder.disconnected(connection);
            relays.remove(connection);
            disconnectListener.accept(connection);
        }
    }

    /** Sets the listener for each closed connection that had a session. */
    public void onDisconnect(Consumer<ClientConnection> listener) {
        disconnectListener = listener;
    }

    // ---- requests of operators

    /**
     * Ends a local session, or {@linkplain SessionOwners#revoke revokes} a global one. Returns false if this server cannot do that now.
     *
     * @param now whether a global session expires at once, although its client may still rely on its lease
     */
    public boolean revoke(Session<ClientConnection> session, boolean now) {
        if (session.isLocal()) {
            ClientConnection connection = session.connection();
            session.on(SessionEvent.EXPIRED);
            removeLocal(session);
            if (connection != null) {
                replies.close(connection);
            }
        } else if (!owners.revoke(session.id())) {
            return false;
        } else if (now) {
            tracker.expireNow(session.id());
        } else {
            tracker.expireAfterLease(session);
        }
        return true;
    }

    /** Returns whether this server leads, and has revoked a session. */
    public boolean isRevoked(long sessionId) {
        return owners.isRevoked(sessionId);
    }

    // ---- decisions of the leader

    /** Handles an applied transaction, if it creates, moves or closes a session. */
    public void applied(TxnHeader header, Txn txn, @Nullable ClientConnection requester) {
        if (txn instanceof Txn.CreateSession create) {
            created(header, create.timeoutMillis(), requester);
        } else if (txn instanceof Txn.CloseSession) {
            closed(header.sessionId(), requester);
        } else if (txn instanceof Txn.Rejected rejected && MoveRecords.hasToken(header)) {
            moveDecided(header, rejected);
        }
    }

    private void created(TxnHeader header, int timeoutMillis, @Nullable ClientConnection requester) {
        long sessionId = header.sessionId();
        Session<ClientConnection> existing = state.sessions().find(sessionId);
        if (existing != null) {
            // The transaction only records a longer timeout.
            existing.loggedTimeoutMillis(timeoutMillis);
            return;
        }
        Session<ClientConnection> upgraded = state.localSessions().remove(sessionId);
        Session<ClientConnection> session = upgraded == null
                ? state.sessions().add(sessionId, timeoutMillis)
                : state.sessions().add(upgraded);
        session.created(header.timeMillis());
        session.loggedTimeoutMillis(timeoutMillis);
        if (upgraded != null) {
            boolean unfenced = role.serves() && !role.fencesSessions();
            session.on(unfenced ? SessionEvent.UPGRADE_APPLIED_UNFENCED : SessionEvent.UPGRADE_APPLIED);
        }
        if (role.leads()) {
            tracker.track(sessionId, timeoutMillis);
            owners.created(session);
        }
        Connect waiting = requester == null ? connects.poll(Awaited.CREATION, sessionId) : null;
        ClientConnection connection = waiting == null ? requester : waiting.connection();
        if (connection == null || connection.isClosed()) {
            return;
        }
        if (upgraded == null) {
            attachNew(connection, session);
        } else {
            attachWithoutMove(connection, session, session.timeoutMillis());
        }
    }

    private void moveDecided(TxnHeader header, Txn.Rejected decision) {
        boolean moved = MoveRecords.isMove(header, decision);
        long sessionId = header.sessionId();
        if (moved) {
            fence(sessionId, SessionEvent.MOVE_APPLIED, MoveRecords.isConditional(header.cxid()));
            forwarder.moveApplied(header);
        }
        boolean isOurs =
                connects.find(Awaited.MOVE, sessionId).stream().anyMatch(each -> each.token() == header.cxid());
        Connect connect = isOurs ? connects.poll(Awaited.MOVE, sessionId) : null;
        if (connect == null || connect.connection().isClosed()) {
            return;
        }
        Session<ClientConnection> session = state.sessions().find(sessionId);
        if (!moved && connect.connection().move() != null) {
            moves.refuse(connect.connection(), sessionId, decision);
        } else if (!moved || session == null) {
            connects.refuse(connect.connection(), sessionId);
        } else if (role.leads() && !owners.ownsLocally(sessionId)) {
            // A later move to a learner has been proposed, and this connection's writes would follow it.
            replies.close(connect.connection());
        } else {
            session.timeoutMillis(connect.timeoutMillis());
            attach(connect.connection(), session);
        }
    }

    /** Handles the leader's response to the oldest revalidation of a session. */
    public void revalidated(long sessionId, boolean valid) {
        Connect connect = connects.poll(Awaited.REVALIDATION, sessionId);
        if (connect == null
                || connect.connection().isClosed()
                || connect.connection().isAbandoned()) {
            return;
        }
        Session<ClientConnection> session = state.sessions().find(sessionId);
        if (!valid) {
            connects.refuse(connect.connection(), sessionId);
        } else if (role.fencesSessions()) {
            requestMove(sessionId, connect);
        } else if (session == null) {
            awaitCreation(sessionId, connect);
        } else {
            attachWithoutMove(connect.connection(), session, connect.timeoutMillis());
        }
    }

    private void closed(long sessionId, @Nullable ClientConnection requester) {
        tracker.untrack(sessionId);
        owners.closed(sessionId);
        Session<ClientConnection> session = state.sessions().remove(sessionId);
        ClientConnection connection = session == null ? null : session.connection();
        // The requester is closed after its response.
        if (connection != null && connection != requester) {
            replies.close(connection);
        }
        refuseWaiting(Awaited.CLOSE, sessionId);
        // The leader has ignored these moves if the session was revoked.
        refuseWaiting(Awaited.MOVE, sessionId);
    }

    private void refuseWaiting(Awaited awaited, long sessionId) {
        Connect late;
        while ((late = connects.poll(awaited, sessionId)) != null) {
            if (!late.connection().isClosed()) {
                connects.refuse(late.connection(), sessionId);
            }
        }
    }

    // ---- attaching and fencing

    private void attachNew(ClientConnection connection, Session<ClientConnection> session) {
        session.created(server.clock().wallMillis());
        attach(connection, session);
        server.statistics().countOperation(OpCode.CREATE_SESSION);
        long nowNanos = server.clock().monotonicNanos();
        connection.statistics().answered(OpCode.CREATE_SESSION, 0, state.tree().lastZxid(), nowNanos, 0);
    }

    /** Without a move in the log, a barrier orders the new connection after the writes of the earlier ones. */
    private void attachWithoutMove(ClientConnection connection, Session<ClientConnection> session, int timeoutMillis) {
        session.timeoutMillis(timeoutMillis);
        attach(connection, session);
        forwarder.awaitEarlierWrites(connection);
    }

    private void attach(ClientConnection connection, Session<ClientConnection> session) {
        closeFenced(
                session.onAttached(connection, role.term(), role.fencesSessions(), connection.activity().lastNanos),
                connection.move() != null);
        connection.session(session);
        owners.markOwnedLocally(session);
        tracker.touch(connection, server.clock().monotonicNanos());
        connects.accept(connection, session, role.readsOnly());
        if (connection.isRelayed()) {
            relays.add(connection);
        }
    }

    private void fence(long sessionId, SessionEvent move, boolean conditional) {
        Session<ClientConnection> session = state.findSession(sessionId);
        if (session != null) {
            closeFenced(session.on(move), conditional);
        }
    }

    private void closeFenced(@Nullable ClientConnection fenced, boolean conditional) {
        if (fenced != null) {
            // Its forwarded writes become orphans now, before the session's next connection forwards any.
            forwarder.disconnected(fenced);
            replies.fence(fenced, conditional);
        }
    }

    // ---- elections

    /** Starts expiring global sessions, because this server has begun to lead. */
    public void lead(long nowMillis) {
        tracker.begin(nowMillis);
    }

    /** Drops everything that waits for the leader. */
    public void roleEnded() {
        connects.closeAll();
        owners.end();
        tracker.end();
        state.sessions().forEach(session -> session.on(SessionEvent.ROLE_ENDED));
        state.localSessions().forEach(session -> session.on(SessionEvent.ROLE_ENDED));
    }

    /** Gives each local session its full timeout, and reverts the upgrades that will never be committed. */
    void continueLocalSessions() {
        for (Session<ClientConnection> session : state.localSessions()) {
            session.on(SessionEvent.UPGRADE_LOST);
            tracker.track(session.id(), session.timeoutMillis());
        }
    }

    /** Returns whether a connection is attached to a session that still exists. */
    boolean isAttached(ClientConnection connection) {
        Session<ClientConnection> session = state.findSession(connection.sessionId());
        return session != null && session.connection() == connection;
    }

    /** Keeps a connection in the new role. Returns false if it must be closed instead. */
    public boolean retain(ClientConnection connection, boolean knowsAllMoves) {
        Session<ClientConnection> session = state.findSession(connection.sessionId());
        if (session == null || !session.onRoleStarted(connection, role.term(), knowsAllMoves)) {
            return false;
        }
        owners.markOwnedLocally(session);
        if (!session.hasLeaseAt(connection.activity().lastNanos)) {
            tracker.touch(connection, server.clock().monotonicNanos());
        }
        return true;
    }

    /** Removes local and upgrading sessions. The caller closes their connections. */
    void endLocalSessions(Predicate<Session<ClientConnection>> chosen) {
        List<Session<ClientConnection>> sessions = new ArrayList<>();
        state.localSessions().forEach(sessions::add);
        sessions.stream().filter(chosen).forEach(this::removeLocal);
    }

    private void removeLocal(Session<ClientConnection> session) {
        tracker.untrack(session.id());
        state.localSessions().remove(session.id());
    }
}
