package io.zookit.pipeline.member.session;

import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.operation.CloseSessionOperation;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.Closure;
import io.zookit.pipeline.connection.PendingTxn;
import io.zookit.pipeline.member.state.MemberContext;
import io.zookit.pipeline.member.state.MemberRole;
import io.zookit.pipeline.member.state.MoveLog;
import io.zookit.pipeline.member.state.MoveRecords;
import io.zookit.pipeline.member.state.SessionMove;
import io.zookit.pipeline.member.state.SessionScope;
import io.zookit.pipeline.stage.propose.OutstandingProposals;
import io.zookit.pipeline.stage.propose.ProposeStage;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.session.Session;
import io.zookit.session.SessionEvent;
import io.zookit.session.SessionIds;
import io.zookit.session.SessionTable;
import io.zookit.spi.consensus.ConsensusEvent;
import io.zookit.spi.consensus.TouchedSession;
import io.zookit.spi.session.SessionExpiry;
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
 * The leader's side of sessions: proposes their creations and moves, and records which server owns each, so that the
 * writes from all other servers are rejected. A <em>link</em> is the connection from one learner to this leader.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class SessionOwners {
    /** Used instead of a learner's link id when the session's client is connected to this server. */
    static final long HERE = Long.MIN_VALUE;

    /** The owner of a revoked session. */
    private static final long NOBODY = HERE + 1;

    private static final int UNKNOWN_TIMEOUT = 0;

    /**
     * A revalidation whose response waits until {@code afterZxid} is applied. An observer receives a write
     * only when it is committed, and matches the write to a request by xid. Clients may restart their xids on each
     * connection, so the writes of the previous connection must reach the learner before the session resumes.
     */
    private record Revalidation(long learner, long sessionId, boolean accepted, long afterZxid) {}

    private final ReplicaState state;
    private final MemberRole role;
    private final MemberContext server;
    private final SessionScope scope;
    private final SessionIds ids;
    private final SessionExpiry expiry;
    private final OutstandingProposals proposals;
    private final ProposeStage propose;
    private final ReplyStage replies;
    private final MoveLog moves;

    /**
     * The link that owns each session. A session that has not moved in this epoch belongs to the first link that forwards one of its requests;
     * at most one member can do that (see {@code SessionTransitions}).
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

    public SessionOwners(
            MemberContext server,
            SessionScope scope,
            SessionIds ids,
            SessionExpiry expiry,
            OutstandingProposals proposals,
            ProposeStage propose,
            ReplyStage replies,
            MoveLog moves) {
        this.state = server.state();
        this.role = server.role();
        this.server = server;
        this.scope = scope;
        this.ids = ids;
        this.expiry = expiry;
        this.proposals = proposals;
        this.propose = propose;
        this.replies = replies;
        this.moves = moves;
        server.metrics().gauge("revalidate_count", () -> revalidations);
    }

    private @Nullable Session<ClientConnection> find(long sessionId) {
        Session<ClientConnection> session = state.sessions().find(sessionId);
        return session == null ? opening.find(sessionId) : session;
    }

    /**
     * Returns the session of a forwarded write, or {@code null} if it has ended. With local sessions, an unknown id
     * that another server has issued is taken for one of them, which that server validates. As in ZooKeeper, a write of
     * an expired session may then still be executed, unless it creates an ephemeral znode.
     */
    public @Nullable Session<ClientConnection> writer(long sessionId) {
        Session<ClientConnection> session = find(sessionId);
        boolean mayBeLocalElsewhere =
                session == null && scope != SessionScope.GLOBAL && sessionId != 0 && !ids.isOurs(sessionId);
        return mayBeLocalElsewhere ? Session.local(sessionId, UNKNOWN_TIMEOUT) : session;
    }

    /** Returns whether a learner may write for a session. It becomes the owner if there is none. */
    public boolean claim(long learner, long sessionId) {
        Long owner = owners.get(sessionId);
        if (owner == null && find(sessionId) != null) {
            owners.put(sessionId, learner);
        }
        return owner == null || owner == learner;
    }

    /** Records that a session's client is connected to this server. */
    void markOwnedLocally(Session<ClientConnection> session) {
        if (role.leads() && !session.isLocal()) {
            owners.put(session.id(), HERE);
        }
    }

    /**
     * Returns whether this leader's most recently proposed move of a session was to a client connected to this leader.
     */
    boolean ownsLocally(long sessionId) {
        Long owner = owners.get(sessionId);
        return owner != null && owner == HERE;
    }

    // ---- creation

    /** Proposes a session for a client of this server. */
    void create(long sessionId, int timeoutMillis, @Nullable ClientConnection waiting) {
        propose.propose(propose.nextHeader(sessionId, 0), new Txn.CreateSession(timeoutMillis), waiting, null);
    }

    /** Proposes the upgrade of a local session of this server. */
    void upgrade(Session<ClientConnection> session) {
        markOwnedLocally(opening.add(session));
        create(session.id(), session.timeoutMillis(), null);
    }

    /** Returns the transaction that creates a session for a learner. The caller proposes it. */
    public Txn createFor(long learner, long sessionId, int timeoutMillis) {
        owners.put(sessionId, learner);
        opening.add(sessionId, timeoutMillis);
        return new Txn.CreateSession(timeoutMillis);
    }

    /** Returns whether the creation of a session is proposed but not yet applied. */
    boolean isOpening(long sessionId) {
        return opening.find(sessionId) != null;
    }

    /**
     * Handles an applied session creation. The new session takes over a timeout or a close that was proposed in the
     * meantime.
     */
    void created(Session<ClientConnection> session) {
        Session<ClientConnection> proposed = opening.remove(session.id());
        if (proposed != null) {
            session.timeoutMillis(proposed.timeoutMillis());
            if (proposed.isClosing()) {
                session.on(SessionEvent.CLOSE_REQUESTED);
            }
        }
    }

    // ---- timeouts

    /** Restarts the timeouts of sessions that were active at a learner. */
    public void touched(List<TouchedSession> sessions) {
        if (role.leads()) {
            restartTimeouts(sessions);
        }
    }

    /** Restarts the timeouts of the given sessions, and returns the ids of those that are unknown, closing or revoked. */
    List<Long> restartTimeouts(List<TouchedSession> sessions) {
        List<Long> refused = new ArrayList<>();
        for (TouchedSession touched : sessions) {
            Session<ClientConnection> known = moved.contains(touched.sessionId()) ? find(touched.sessionId()) : null;
            if (!restartTimeout(touched.sessionId(), known == null ? touched.timeoutMillis() : known.timeoutMillis())) {
                refused.add(touched.sessionId());
            }
        }
        return refused;
    }

    /** Returns false, and does nothing, if the session is unknown, closing or revoked. */
    private boolean restartTimeout(long sessionId, int timeoutMillis) {
        Session<ClientConnection> session = find(sessionId);
        if (session == null || session.isClosing() || isRevoked(sessionId)) {
            return false;
        }
        expiry.touch(sessionId, timeoutMillis, server.clock().monotonicMillis());
        return true;
    }

    // ---- moves

    /** Keeps a session from expiring while its move waits for a proposal credit. */
    public void moveQueued(long sessionId) {
        Session<ClientConnection> session = find(sessionId);
        if (session != null) {
            restartTimeout(sessionId, session.timeoutMillis());
        }
    }

    /** Keeps a session from expiring while its revalidation waits for a proposal credit. */
    public void revalidationQueued(long sessionId, int timeoutMillis) {
        revalidations++;
        restartTimeout(sessionId, timeoutMillis);
    }

    /** Proposes the move of a session, or its refusal. The caller has checked that a credit is available. */
    public void move(long link, SessionMove move) {
        long sessionId = move.sessionId();
        int token = move.token();
        int timeoutMillis = move.timeoutMillis();
        Txn refusal = move.cursor().isPresent()
                ? refusal(sessionId, token, move.cursor().getAsLong())
                : null;
        if (refusal != null) {
            propose.propose(propose.nextHeader(sessionId, token), refusal);
            return;
        }
        revalidations += link == HERE ? 0 : 1;
        if (awaitsExpiry(sessionId)) {
            // A client notified of the expiry now would find its old znodes with a new session. Its member responds
            // after the close.
            return;
        }
        if (transfer(link, sessionId, timeoutMillis, MoveRecords.closureBy(token))) {
            proposeMove(sessionId, timeoutMillis, token);
        } else {
            propose.propose(propose.nextHeader(sessionId, token), MoveRecords.EXPIRED);
        }
    }

    /** Returns the refusal of a conditional move, or {@code null} if no newer connection has resumed the session after its cursor. */
    private @Nullable Txn refusal(long sessionId, int token, long cursor) {
        Txn refusal = moves.refusal(sessionId, cursor, token);
        // The move log holds only applied moves, so check the proposed ones too.
        for (PendingTxn proposed : proposals.queue()) {
            TxnHeader header = proposed.header();
            if (header.sessionId() == sessionId
                    && header.zxid() > cursor
                    && MoveRecords.hasToken(header)
                    && proposed.txn().equals(MoveRecords.MOVED)
                    && MoveRecords.supersedes(header.cxid(), token)) {
                refusal = MoveRecords.SUPERSEDED;
            }
        }
        return refusal;
    }

    /**
     * Proposes a move. If the client has negotiated a longer timeout than the log records, first creates the session
     * again with that timeout, so that the next leader honors it.
     */
    private void proposeMove(long sessionId, int timeoutMillis, int token) {
        if (timeoutMillis > Objects.requireNonNull(find(sessionId)).loggedTimeoutMillis()) {
            propose.propose(propose.nextHeader(sessionId, MoveRecords.NO_TOKEN), new Txn.CreateSession(timeoutMillis));
        }
        propose.propose(propose.nextHeader(sessionId, token), MoveRecords.MOVED);
    }

    /** Makes a link the owner of a session, so that later requests from other links are rejected. Returns false if the session has ended. */
    private boolean transfer(long link, long sessionId, int timeoutMillis, Closure closure) {
        Session<ClientConnection> session = find(sessionId);
        if (session == null || !restartTimeout(sessionId, timeoutMillis)) {
            return false;
        }
        owners.put(sessionId, link);
        moved.add(sessionId);
        session.timeoutMillis(timeoutMillis);
        ClientConnection fenced = session.on(SessionEvent.MOVE_PROPOSED);
        if (fenced != null) {
            replies.fence(fenced, closure);
        }
        return true;
    }

    /** Moves a session by ZooKeeper's REVALIDATE exchange. The response waits for all earlier proposals. */
    public void revalidate(long learner, long sessionId, int timeoutMillis) {
        if (awaitsExpiry(sessionId)) {
            // This response cannot wait, because all later ones would. The client has noticed the disconnect.
            Objects.requireNonNull(find(sessionId)).on(SessionEvent.EXPIRED);
            propose.propose(propose.nextHeader(sessionId, 0), CloseSessionOperation.end(state.pending(), sessionId));
        }
        boolean accepted = transfer(learner, sessionId, timeoutMillis, Closure.FINAL);
        if (accepted && role.fencesSessions()) {
            proposeMove(sessionId, timeoutMillis, MoveRecords.NO_TOKEN);
        }
        long afterZxid = accepted && !proposals.queue().isEmpty() ? proposals.lastZxid() : 0;
        pendingRevalidations.add(new Revalidation(learner, sessionId, accepted, afterZxid));
        respondToRevalidations();
    }

    /** Sends the revalidation responses that are due. */
    public void respondToRevalidations() {
        Revalidation next;
        while ((next = pendingRevalidations.peek()) != null
                && next.afterZxid() <= state.tree().lastZxid()) {
            Session<ClientConnection> session = find(next.sessionId());
            if (session != null && session.isClosing()) {
                // The session has not ended until its proposed close is committed.
                return;
            }
            pendingRevalidations.remove();
            server.ensemble()
                    .handle(new ConsensusEvent.RevalidationResult(
                            next.learner(), next.sessionId(), next.accepted() && session != null));
        }
    }

    /**
     * Stops serving a session, by moving it to no server. Every member then closes its connection, and this leader refuses its writes
     * and lease renewals, and ignores its moves. Its timeout keeps running, so it expires after the last lease that it was granted. The next leader does not
     * know of the revocation.
     *
     * @return false if this server does not lead, does not know the session, or has no proposal credit
     */
    boolean revoke(long sessionId) {
        Session<ClientConnection> revoked = state.sessions().find(sessionId);
        if (revoked == null || !role.leads() || !proposals.hasCreditForRemoval()) {
            return false;
        }
        if (!isRevoked(sessionId) && !revoked.isClosing()) {
            owners.put(sessionId, NOBODY);
            ClientConnection connection = revoked.on(SessionEvent.MOVE_PROPOSED);
            if (connection != null) {
                replies.fence(connection, Closure.FINAL);
            }
            if (role.fencesSessions()) {
                proposeMove(sessionId, UNKNOWN_TIMEOUT, MoveRecords.NO_TOKEN);
            }
        }
        return true;
    }

    /** Returns whether a session is revoked and its close has not been proposed yet. */
    private boolean awaitsExpiry(long sessionId) {
        Session<ClientConnection> revoked = isRevoked(sessionId) ? find(sessionId) : null;
        return revoked != null && !revoked.isClosing();
    }

    boolean isRevoked(long sessionId) {
        Long link = owners.get(sessionId);
        return link != null && link == NOBODY;
    }

    /** Removes a closed session. */
    void closed(long sessionId) {
        owners.remove(sessionId);
        moved.remove(sessionId);
        respondToRevalidations();
    }

    /** Discards all state when the role ends. */
    void end() {
        pendingRevalidations.clear();
        owners.clear();
        moved.clear();
        opening.clear();
    }
}
