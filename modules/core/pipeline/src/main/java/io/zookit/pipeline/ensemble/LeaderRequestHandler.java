package io.zookit.pipeline.ensemble;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.operation.Operation;
import io.zookit.operation.Operations;
import io.zookit.operation.Request;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.InFlight;
import io.zookit.pipeline.connection.ReplyStage;
import io.zookit.pipeline.propose.ProposeStage;
import io.zookit.pipeline.propose.TxnFactory;
import io.zookit.pipeline.setup.SessionScope;
import io.zookit.pipeline.state.OutstandingProposals;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.session.Session;
import io.zookit.session.SessionIds;
import io.zookit.session.SessionTable;
import io.zookit.spi.ServerClock;
import io.zookit.spi.consensus.EnsembleConsensus;
import io.zookit.spi.consensus.ForwardedRequest;
import io.zookit.spi.consensus.TouchedSession;
import io.zookit.spi.session.SessionExpiry;
import io.zookit.wire.JuteReader;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Handles the requests that learners send to the leader: turns each forwarded write into a transaction, restarts
 * session timeouts, and tracks which server owns each session.
 *
 * <p><em>Proposal credits</em> limit the number of outstanding writes: each write holds one credit until it is applied.
 * A <em>link</em> is the connection from one learner to this leader. A <em>move</em> transfers a session to the server
 * that its client has reconnected to (see {@code SessionMoves}).
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class LeaderRequestHandler {
    /** Used instead of a learner's link id when the session's client is connected to this server. */
    private static final long HERE = Long.MIN_VALUE;

    private static final int UNKNOWN_TIMEOUT = 0;

    private final ReplicaState state;
    private final ServerRole role;
    private final ServerClock clock;
    private final EnsembleConsensus consensus;
    private final OutstandingProposals proposals;
    private final ProposeStage propose;
    private final TxnFactory txnFactory;
    private final ReplyStage replies;
    private final SessionExpiry expiry;
    private final SessionIds ids;
    private final SessionScope sessionScope;
    private final Operations operations;

    private final LearnerRequestQueue waiting;
    /**
     * The link that owns each session. A session that has not moved in this epoch belongs to the first link that forwards one of its requests;
     * at most one member can do that (see {@code SessionMoves}).
     */
    private final Map<Long, Long> owners = new HashMap<>();

    /**
     * The sessions that have moved in this epoch, whose current timeout this leader therefore knows. The former server
     * of such a session may still report activity, with a timeout that is too short.
     */
    private final Set<Long> moved = new HashSet<>();

    /**
     * The sessions whose creation is proposed but not yet applied here: sessions of learners' clients, and upgraded
     * local sessions of this server. A learner may apply the creation before this server does, so the session's client
     * may already be sending writes.
     */
    private final SessionTable<ClientConnection> opening = new SessionTable<>();

    /**
     * The revalidations whose response has not been sent. They are completed in order of arrival, also across sessions,
     * because an Apache ZooKeeper observer master compares a response only with its oldest request.
     */
    private final ArrayDeque<Revalidation> pendingRevalidations = new ArrayDeque<>();

    private long revalidations;

    /**
     * Creates the handler.
     *
     * @param sessionScope whether new sessions are global or local; assumed to be the same on all members
     */
    public LeaderRequestHandler(
            ServerContext server,
            EnsembleConsensus consensus,
            OutstandingProposals proposals,
            ProposeStage propose,
            TxnFactory txnFactory,
            ReplyStage replies,
            SessionExpiry expiry,
            SessionIds ids,
            SessionScope sessionScope,
            Operations operations,
            LearnerRequestQueue waiting) {
        this.waiting = waiting;
        this.operations = operations;
        this.state = server.state();
        this.role = server.role();
        this.clock = server.clock();
        this.consensus = consensus;
        this.proposals = proposals;
        this.propose = propose;
        this.txnFactory = txnFactory;
        this.replies = replies;
        this.expiry = expiry;
        this.ids = ids;
        this.sessionScope = sessionScope;
    }

    /**
     * A revalidation whose response waits until {@code afterZxid} is applied. An observer receives a write
     * only when it is committed, and matches the write to a request by xid. Clients may restart their xids on each
     * connection, so the writes of the previous connection must reach the learner before the session resumes.
     */
    private record Revalidation(long learner, long sessionId, boolean accepted, long afterZxid) {}

    /** Queues a request that a learner has forwarded. */
    public void requested(long learner, ForwardedRequest request) {
        if (!role.leads()) {
            return;
        }
        long sessionId = request.sessionId();
        int cxid = request.cxid();
        if (request.opCode() == MoveRecords.OP_CODE) {
            // The session must not expire while its move waits for credits.
            Session<ClientConnection> session = find(sessionId);
            if (session != null) {
                restartTimeout(sessionId, session.timeoutMillis());
            }
        }
        if (request.opCode() == OpCode.SYNC.code()) {
            waiting.add(() -> consensus.syncFor(learner));
        } else if (request.opCode() == OpCode.CLOSE_SESSION.code()) {
            // Without the identities, which it does not need, a close always fits.
            ForwardedRequest close = new ForwardedRequest(sessionId, cxid, request.opCode(), new byte[0], null);
            waiting.add(() -> process(learner, close));
        } else if (!waiting.offer(request, () -> process(learner, request))) {
            waiting.add(() -> refuse(learner, sessionId, cxid));
        }
    }

    /** Proposes the error for a write that did not fit. A learner expects a transaction for each of its writes. */
    private void refuse(long learner, long sessionId, int cxid) {
        Session<ClientConnection> session = find(sessionId);
        boolean hasMoved = session != null && isElsewhere(session, learner);
        propose.propose(
                propose.nextHeader(sessionId, cxid),
                TxnFactory.rejected(hasMoved ? ErrorCode.SESSION_MOVED : txnFactory.capacityError()));
    }

    /** Sends the revalidation responses that are due, and processes as many queued requests as learners get credits. */
    public void processQueued() {
        confirm();
        for (int left = proposals.creditsForLearners();
                left > 0 && !waiting.isEmpty() && proposals.hasCredit();
                left--) {
            waiting.remove().run();
        }
    }

    /** Returns whether requests of learners are queued. */
    public boolean hasQueued() {
        return !waiting.isEmpty();
    }

    private void process(long learner, ForwardedRequest request) {
        if (request.opCode() == MoveRecords.OP_CODE && request.body().length == Integer.BYTES) {
            move(learner, request.sessionId(), JuteReader.of(request.body()).readInt(), request.cxid());
            return;
        }
        TxnHeader header = propose.nextHeader(request.sessionId(), request.cxid());
        propose.propose(header, transaction(learner, request, header));
    }

    private Txn transaction(long learner, ForwardedRequest request, TxnHeader header) {
        if (request.opCode() == OpCode.CREATE_SESSION.code()) {
            return open(learner, request);
        }
        Operation<?> operation = operations.find(request.opCode());
        if (operation == null
                || !(Request.decode(operation, request.cxid(), ByteBuffer.wrap(request.body()), 0, false)
                        instanceof WriteRequest<?> write)) {
            return TxnFactory.rejected(ErrorCode.UNIMPLEMENTED);
        }
        Session<ClientConnection> session = find(request.sessionId());
        if (session == null) {
            session = localElsewhere(request.sessionId());
        } else if (isElsewhere(session, learner)) {
            return TxnFactory.rejected(ErrorCode.SESSION_MOVED);
        }
        return txnFactory.prepare(session, write, header, request.ids() == null ? List.of() : request.ids());
    }

    private boolean isElsewhere(Session<ClientConnection> session, long learner) {
        Long owner = owners.putIfAbsent(session.id(), learner);
        return owner != null && owner != learner;
    }

    /**
     * Returns a placeholder for an unknown session that may be a local session of the learner. The learner is
     * responsible for validating such a session. Returns {@code null} if local sessions are disabled. Also returns
     * {@code null} if this server issued the id, because an unknown session with such an id has ended.
     */
    private @Nullable Session<ClientConnection> localElsewhere(long sessionId) {
        return sessionScope == SessionScope.GLOBAL || sessionId == 0 || ids.isOurs(sessionId)
                ? null
                : Session.local(sessionId, UNKNOWN_TIMEOUT);
    }

    private Txn open(long learner, ForwardedRequest request) {
        if (request.body().length < Integer.BYTES) {
            return TxnFactory.rejected(ErrorCode.MARSHALLING_ERROR);
        }
        int timeoutMillis = JuteReader.of(request.body()).readInt();
        owners.put(request.sessionId(), learner);
        opening.add(request.sessionId(), timeoutMillis);
        return new Txn.CreateSession(timeoutMillis);
    }

    private @Nullable Session<ClientConnection> find(long sessionId) {
        Session<ClientConnection> session = state.sessions().find(sessionId);
        return session == null ? opening.find(sessionId) : session;
    }

    /** Registers a local session of this server whose upgrade is being proposed. */
    public void opening(Session<ClientConnection> session) {
        opening.add(session);
        markOwnedLocally(session.id());
    }

    /** Returns whether the creation of a session is proposed but not yet applied. */
    public boolean isOpening(long sessionId) {
        return opening.find(sessionId) != null;
    }

    /**
     * Handles an applied session creation. The new session takes over a timeout or a close that was proposed in the
     * meantime.
     */
    public void opened(Session<ClientConnection> session) {
        Session<ClientConnection> proposed = opening.remove(session.id());
        if (proposed != null) {
            session.timeoutMillis(proposed.timeoutMillis());
            if (proposed.isClosing()) {
                session.markClosing();
            }
        }
    }

    /** Restarts the timeouts of sessions that were active at a learner. */
    public void touched(List<TouchedSession> sessions) {
        if (role.leads()) {
            restartTimeouts(sessions);
        }
    }

    /** Restarts the timeouts of sessions that were active at a learner, and confirms that to the learner. */
    public void leasesRequested(long learner, List<TouchedSession> sessions) {
        if (role.leads()) {
            consensus.confirmLeasesFor(learner, restartTimeouts(sessions));
        }
    }

    /** Restarts the timeouts of the given sessions, and returns the ids of those that are unknown or closing. */
    private List<Long> restartTimeouts(List<TouchedSession> sessions) {
        List<Long> refused = new ArrayList<>();
        for (TouchedSession touched : sessions) {
            Session<ClientConnection> known = moved.contains(touched.sessionId()) ? find(touched.sessionId()) : null;
            if (!restartTimeout(touched.sessionId(), known == null ? touched.timeoutMillis() : known.timeoutMillis())) {
                refused.add(touched.sessionId());
            }
        }
        return refused;
    }

    private boolean restartTimeout(long sessionId, int timeoutMillis) {
        Session<ClientConnection> session = find(sessionId);
        if (session == null || session.isClosing()) {
            return false;
        }
        expiry.touch(sessionId, timeoutMillis, clock.monotonicMillis());
        return true;
    }

    /** Proposes the move of a session to a client of this server. The caller has checked that a transaction may be proposed. */
    public void moveHere(long sessionId, int timeoutMillis, int token) {
        move(HERE, sessionId, timeoutMillis, token);
    }

    private void move(long link, long sessionId, int timeoutMillis, int token) {
        revalidations += link == HERE ? 0 : 1;
        if (transfer(link, sessionId, timeoutMillis)) {
            proposeMove(sessionId, timeoutMillis, token);
        } else {
            propose.propose(propose.nextHeader(sessionId, token), MoveRecords.EXPIRED);
        }
    }

    /**
     * Proposes a move. If the client has negotiated a longer timeout than the log records, first creates the session
     * again with that timeout, so that the next leader honors it. An additional move precedes that creation, because
     * earlier Zookit versions lose track of a session's connection when they apply a creation.
     */
    private void proposeMove(long sessionId, int timeoutMillis, int token) {
        if (timeoutMillis > Objects.requireNonNull(find(sessionId)).loggedTimeoutMillis()) {
            propose.propose(propose.nextHeader(sessionId, MoveRecords.NO_TOKEN), MoveRecords.MOVED);
            propose.propose(propose.nextHeader(sessionId, MoveRecords.NO_TOKEN), new Txn.CreateSession(timeoutMillis));
        }
        propose.propose(propose.nextHeader(sessionId, token), MoveRecords.MOVED);
    }

    /** Makes a link the owner of a session, so that later requests from other links are rejected. Returns false if the session has ended. */
    private boolean transfer(long link, long sessionId, int timeoutMillis) {
        Session<ClientConnection> session = find(sessionId);
        if (session == null || !restartTimeout(sessionId, timeoutMillis)) {
            return false;
        }
        owners.put(sessionId, link);
        moved.add(sessionId);
        session.timeoutMillis(timeoutMillis);
        disconnect(session);
        return true;
    }

    /**
     * Returns whether this leader's most recently proposed move of a session was to a client connected to this leader.
     */
    public boolean ownsLocally(long sessionId) {
        Long owner = owners.get(sessionId);
        return owner != null && owner == HERE;
    }

    /** Returns the number of session revalidations and moves that learners have requested since startup. */
    public long revalidations() {
        return revalidations;
    }

    /**
     * Moves a session to a learner by ZooKeeper's REVALIDATE exchange. The move stays in order with the learner's
     * earlier requests, and the response waits until everything proposed earlier than the move has been applied.
     */
    public void revalidate(long learner, long sessionId, int timeoutMillis) {
        if (role.leads()) {
            revalidations++;
            restartTimeout(sessionId, timeoutMillis);
            waiting.add(() -> takeRevalidation(learner, sessionId, timeoutMillis));
            processQueued();
        }
    }

    private void takeRevalidation(long learner, long sessionId, int timeoutMillis) {
        boolean accepted = transfer(learner, sessionId, timeoutMillis);
        if (accepted && role.fencesSessions()) {
            proposeMove(sessionId, timeoutMillis, MoveRecords.NO_TOKEN);
        }
        long afterZxid = accepted && !proposals.queue().isEmpty() ? proposals.lastZxid() : InFlight.AT_FRONT;
        pendingRevalidations.add(new Revalidation(learner, sessionId, accepted, afterZxid));
        confirm();
    }

    private void confirm() {
        Revalidation next;
        while ((next = pendingRevalidations.peek()) != null
                && next.afterZxid() <= state.tree().lastZxid()) {
            Session<ClientConnection> session = find(next.sessionId());
            if (session != null && session.isClosing()) {
                // The session has not ended until its proposed close is committed.
                return;
            }
            pendingRevalidations.remove();
            consensus.revalidated(next.learner(), next.sessionId(), next.accepted() && session != null);
        }
    }

    private void disconnect(Session<ClientConnection> session) {
        ClientConnection before = session.revoke();
        if (before != null) {
            replies.disconnect(before);
        }
    }

    /** Records that a session's client is connected to this server. */
    public void markOwnedLocally(long sessionId) {
        owners.put(sessionId, HERE);
    }

    /** Removes a closed session. */
    public void ended(long sessionId) {
        owners.remove(sessionId);
        moved.remove(sessionId);
        confirm();
    }

    /** Discards all state when the role ends. Learners send their requests to the next leader. */
    public void end() {
        waiting.clear();
        pendingRevalidations.clear();
        owners.clear();
        moved.clear();
        opening.clear();
    }
}
