package io.zookit.pipeline.member.session;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.operation.Refusal;
import io.zookit.operation.Request;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.Closure;
import io.zookit.pipeline.member.forward.RequestForwarder;
import io.zookit.pipeline.member.state.EnsembleOptions;
import io.zookit.pipeline.member.state.MemberContext;
import io.zookit.pipeline.member.state.MemberRole;
import io.zookit.pipeline.member.state.MoveRecords;
import io.zookit.pipeline.member.state.SessionMove;
import io.zookit.pipeline.member.state.SessionScope;
import io.zookit.pipeline.session.ConnectResponder;
import io.zookit.pipeline.session.PendingConnects;
import io.zookit.pipeline.session.PendingConnects.Connect;
import io.zookit.pipeline.session.SessionRoute;
import io.zookit.pipeline.session.SessionTracker;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.session.Session;
import io.zookit.session.SessionEvent;
import io.zookit.session.SessionIds;
import io.zookit.session.SessionPasswords;
import io.zookit.session.SessionState;
import io.zookit.wire.ConnectRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens, resumes, upgrades and closes the sessions of a member. Turns requests and applied transactions into {@link SessionEvent}s,
 * and closes the connections that a session has fenced.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class MemberSessions implements SessionRoute {
    private static final Logger LOG = LoggerFactory.getLogger(MemberSessions.class);

    private final ReplicaState state;
    private final MemberRole role;
    private final MemberContext server;
    private final SessionIds ids;
    private final SessionPasswords passwords;
    private final EnsembleOptions options;
    private final ConnectResponder responder;
    private final SessionLeases leases;
    private final SessionTracker tracker;
    private final SessionOwners owners;
    private final RequestForwarder forwarder;
    private final ReplyStage replies;
    private int moveCounter;

    // The connect requests, by what they wait for.
    private final PendingConnects awaitingCreation = new PendingConnects();
    private final PendingConnects awaitingRevalidation = new PendingConnects();
    private final PendingConnects awaitingMove = new PendingConnects();
    private final PendingConnects awaitingClose = new PendingConnects();
    private final List<PendingConnects> allPending =
            List.of(awaitingCreation, awaitingRevalidation, awaitingMove, awaitingClose);

    public MemberSessions(
            MemberContext server,
            EnsembleOptions options,
            SessionIds ids,
            SessionPasswords passwords,
            ConnectResponder responder,
            SessionTracker tracker,
            SessionOwners owners,
            RequestForwarder forwarder,
            SessionLeases leases,
            ReplyStage replies) {
        this.state = server.state();
        this.role = server.role();
        this.server = server;
        this.options = options;
        this.ids = ids;
        this.passwords = passwords;
        this.responder = responder;
        this.tracker = tracker;
        this.owners = owners;
        this.forwarder = forwarder;
        this.replies = replies;
        this.leases = leases;
        // Tokens must differ across restarts, because an earlier move can still be queued at the leader.
        this.moveCounter = (int) server.clock().wallMillis();
    }

    /** Returns whether new sessions are local. In read-only mode they always are, since there is no leader. */
    public boolean opensLocal() {
        return role.readsOnly() || options.sessionScope() != SessionScope.GLOBAL;
    }

    /** Returns whether this server is a shadow, which passes no request on to the leader. */
    public boolean isShadow() {
        return options.sessionScope() == SessionScope.SHADOW;
    }

    // ---- requests of clients

    @Override
    public boolean accepts(ClientConnection connection, ConnectRequest request) {
        if (role.isDraining() && !connection.isAdministrative()) {
            return false;
        }
        if (!role.serves()) {
            return role.readsOnly() && request.readOnly();
        }
        return connection.isAdministrative() || !role.leads() || options.leaderServes();
    }

    @Override
    public void open(ClientConnection connection, int timeoutMillis) {
        long sessionId = ids.next(passwords.newTag());
        if (opensLocal()) {
            attachNew(connection, state.localSessions().add(Session.local(sessionId, timeoutMillis)));
        } else if (role.forwards()) {
            awaitCreation(sessionId, new Connect(connection, timeoutMillis, 0));
            forwarder.create(sessionId, timeoutMillis);
        } else {
            owners.create(sessionId, timeoutMillis, connection);
        }
    }

    @Override
    public void resume(ClientConnection connection, ConnectRequest request, int timeoutMillis) {
        long sessionId = request.sessionId();
        Session<ClientConnection> session = state.findSession(sessionId);
        boolean validPassword = responder.hasValidPassword(request);
        if (!passwords.canDecide(sessionId, validPassword, session != null)) {
            // A member that has the session secret may still accept the client.
            replies.close(connection);
            return;
        }
        Resumption resumption = new Resumption(
                session == null ? null : session.state(),
                session != null && session.isLocal(),
                session == null ? owners.isOpening(sessionId) : session.isUpgrading(),
                ids.isOurs(sessionId),
                validPassword,
                connection.protocol() instanceof ConditionalMove);
        boolean logsMoves = role.fencesSessions();
        Resumption.Action action = resumption.actionOn(
                new Resumption.Server(isShadow(), role.readsOnly(), logsMoves, role.forwards(), opensLocal()));
        Connect connect = new Connect(connection, timeoutMillis, 0);
        if (action == Resumption.Action.ATTACH && owners.isRevoked(sessionId)) {
            action = Resumption.Action.AWAIT_CLOSE;
        }
        switch (action) {
            case CLOSE -> replies.close(connection);
            case REFUSE -> responder.refuse(connection, sessionId);
            case CONDITIONAL_MOVE -> requestConditionalMove(request, connection, timeoutMillis);
            case ATTACH -> attachWithoutMove(connection, Objects.requireNonNull(session), timeoutMillis);
            case MOVE -> requestMove(sessionId, connect);
            case AWAIT_CREATION -> awaitCreation(sessionId, connect);
            case REVALIDATE -> requestRevalidation(sessionId, connect);
            case AWAIT_CLOSE -> awaitingClose.add(sessionId, connect);
        }
    }

    /** Lets a connection wait until its session is created. Only the newest connection waits. An earlier one is left to the handshake timeout. */
    private void awaitCreation(long sessionId, Connect connect) {
        awaitingCreation.poll(sessionId);
        awaitingCreation.add(sessionId, connect);
    }

    private void requestMove(long sessionId, Connect connect) {
        int token = MoveRecords.token(ids.serverByte(), moveCounter++);
        awaitMove(sessionId, connect, token);
        passToLeader(new SessionMove(sessionId, token, connect.timeoutMillis()));
    }

    private void passToLeader(SessionMove move) {
        if (role.leads()) {
            owners.move(SessionOwners.HERE, move);
        } else {
            forwarder.move(move);
        }
    }

    private void awaitMove(long sessionId, Connect connect, int token) {
        fence(sessionId, SessionEvent.MOVE_REQUESTED, MoveRecords.closureBy(token));
        Connect superseded = awaitingMove.poll(sessionId);
        if (superseded != null) {
            replies.close(superseded.connection());
        }
        awaitingMove.add(sessionId, new Connect(connect.connection(), connect.timeoutMillis(), token));
    }

    private void requestConditionalMove(ConnectRequest request, ClientConnection connection, int timeoutMillis) {
        ConditionalMove move = (ConditionalMove) connection.protocol();
        long sessionId = request.sessionId();
        int token = MoveRecords.conditionalToken(ids.serverByte(), move.attempt());
        Connect connect = new Connect(connection, timeoutMillis, token);
        if (move.admit(request, connect)) {
            awaitMove(sessionId, connect, token);
            long checkedZxid = Math.max(move.cursor(), state.tree().lastZxid());
            passToLeader(new SessionMove(sessionId, token, timeoutMillis, OptionalLong.of(checkedZxid)));
        }
    }

    /** Starts ZooKeeper's REVALIDATE exchange. Superseded requests stay listed, because each gets a response. */
    private void requestRevalidation(long sessionId, Connect connect) {
        fence(sessionId, SessionEvent.MOVE_REQUESTED, Closure.FINAL);
        awaitingRevalidation.find(sessionId).forEach(earlier -> replies.disconnect(earlier.connection()));
        awaitingRevalidation.add(sessionId, connect);
        forwarder.revalidate(sessionId, connect.timeoutMillis());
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
        if (options.sessionScope() == SessionScope.LOCAL_UNTIL_EPHEMERAL) {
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

    @Override
    public void detach(ClientConnection connection, Session<ClientConnection> session) {
        if (session.onDisconnected(connection) && session.state() == SessionState.LOCAL_CLOSED) {
            removeLocal(session);
        }
        forwarder.disconnected(connection);
    }

    @Override
    public SessionTracker tracker() {
        return tracker;
    }

    /** Returns the number of sessions for which a connect request waits. */
    public int pendingConnects() {
        return allPending.stream().mapToInt(PendingConnects::size).sum();
    }

    /** Returns whether a move that waits for the leader rules out the conditional move with the given token. */
    public boolean isContested(long sessionId, int token) {
        return awaitingMove.find(sessionId).stream().anyMatch(other -> MoveRecords.supersedes(other.token(), token));
    }

    @Override
    public boolean revoke(Session<ClientConnection> session) {
        if (!session.isLocal()) {
            return owners.revoke(session.id());
        }
        ClientConnection connection = session.connection();
        session.on(SessionEvent.EXPIRED);
        removeLocal(session);
        if (connection != null) {
            replies.close(connection);
        }
        return true;
    }

    @Override
    public boolean isRevoked(long sessionId) {
        return owners.isRevoked(sessionId);
    }

    // ---- decisions of the leader

    /** Handles an applied transaction, if it creates, moves or closes a session. */
    public void applied(TxnHeader header, Txn txn, @Nullable ClientConnection requester) {
        switch (txn) {
            case Txn.CreateSession(int timeoutMillis) -> onSessionCreated(header, timeoutMillis, requester);
            case Txn.CloseSession _ -> onSessionClosed(header.sessionId(), requester);
            case Txn.Rejected rejected when MoveRecords.hasToken(header) -> onMoveDecided(header, rejected);
            case Txn.Create _, Txn.Delete _, Txn.SetData _, Txn.SetAcl _, Txn.Check _, Txn.Multi _, Txn.Rejected _ -> {}
        }
    }

    private void onSessionCreated(TxnHeader header, int timeoutMillis, @Nullable ClientConnection requester) {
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
        // A leader gets the connection with the transaction. A learner finds it among the pending connects.
        Connect waiting = requester == null ? awaitingCreation.poll(sessionId) : null;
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

    /**
     * Handles the leader's decision on a move, and responds to the connection that awaits it here, if any. Both
     * outcomes are logged as a {@code Txn.Rejected} whose cxid is the token of the move; see {@link MoveRecords}.
     */
    private void onMoveDecided(TxnHeader header, Txn.Rejected decision) {
        boolean moved = MoveRecords.isMove(header, decision);
        long sessionId = header.sessionId();
        if (moved) {
            fence(sessionId, SessionEvent.MOVE_APPLIED, MoveRecords.closureBy(header.cxid()));
            forwarder.moveApplied(header);
        }
        boolean isAwaitedHere = awaitingMove.find(sessionId).stream().anyMatch(each -> each.token() == header.cxid());
        Connect connect = isAwaitedHere ? awaitingMove.poll(sessionId) : null;
        if (connect == null || connect.connection().isClosed()) {
            return;
        }
        Session<ClientConnection> session = state.sessions().find(sessionId);
        if (!moved && connect.connection().protocol() instanceof ConditionalMove move) {
            move.rejected(sessionId, decision);
        } else if (!moved || session == null) {
            responder.refuse(connect.connection(), sessionId);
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
        Connect connect = awaitingRevalidation.poll(sessionId);
        if (connect == null
                || connect.connection().isClosed()
                || connect.connection().isAbandoned()) {
            return;
        }
        Session<ClientConnection> session = state.sessions().find(sessionId);
        if (!valid) {
            responder.refuse(connect.connection(), sessionId);
        } else if (role.fencesSessions()) {
            requestMove(sessionId, connect);
        } else if (session == null) {
            awaitCreation(sessionId, connect);
        } else {
            attachWithoutMove(connect.connection(), session, connect.timeoutMillis());
        }
    }

    private void onSessionClosed(long sessionId, @Nullable ClientConnection requester) {
        owners.closed(sessionId);
        tracker.closed(sessionId, requester);
        responder.refuseAll(awaitingClose, sessionId);
        // The leader has ignored these moves if the session was revoked.
        responder.refuseAll(awaitingMove, sessionId);
    }

    // ---- attaching and fencing

    /**
     * Attaches a connection to an existing session. Without a move in the log, a barrier orders the new connection after the writes of the earlier
     * ones.
     */
    private void attachWithoutMove(ClientConnection connection, Session<ClientConnection> session, int timeoutMillis) {
        session.timeoutMillis(timeoutMillis);
        attach(connection, session);
        responder.awaitEarlierWrites(connection);
        forwarder.awaitOrphanedWrites(connection);
    }

    private void attachNew(ClientConnection connection, Session<ClientConnection> session) {
        attach(connection, session);
        responder.countCreation(connection, session);
    }

    private void attach(ClientConnection connection, Session<ClientConnection> session) {
        closeFenced(
                session.onAttached(connection, role.term(), role.fencesSessions(), connection.activity().lastNanos),
                connection.protocol() instanceof ConditionalMove ? Closure.TRY_ANOTHER_SERVER : Closure.FINAL);
        owners.markOwnedLocally(session);
        responder.accept(connection, session);
    }

    /** Applies a move event to a session, and closes the connection that thereby loses the session, if any. */
    private void fence(long sessionId, SessionEvent move, Closure closure) {
        Session<ClientConnection> session = state.findSession(sessionId);
        if (session != null) {
            closeFenced(session.on(move), closure);
        }
    }

    private void closeFenced(@Nullable ClientConnection fenced, Closure closure) {
        if (fenced != null) {
            // Its forwarded writes become orphans now, before the session's next connection forwards any.
            forwarder.disconnected(fenced);
            replies.fence(fenced, closure);
        }
    }

    // ---- elections

    /** Drops everything that waits for the leader. */
    public void roleEnded() {
        allPending.forEach(pending -> pending.clear(replies::close));
        owners.end();
        tracker.end();
        leases.end();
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
    void endLocalSessions(Predicate<Session<ClientConnection>> filter) {
        List<Session<ClientConnection>> sessions = new ArrayList<>();
        state.localSessions().forEach(sessions::add);
        sessions.stream().filter(filter).forEach(this::removeLocal);
    }

    private void removeLocal(Session<ClientConnection> session) {
        tracker.untrack(session.id());
        state.localSessions().remove(session.id());
    }
}
