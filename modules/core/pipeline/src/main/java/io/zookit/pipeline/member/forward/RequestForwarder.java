package io.zookit.pipeline.member.forward;

import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.monitoring.metrics.Counter;
import io.zookit.monitoring.metrics.Summary;
import io.zookit.operation.Request;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.InFlight;
import io.zookit.pipeline.connection.PendingTxn;
import io.zookit.pipeline.member.state.MemberContext;
import io.zookit.pipeline.member.state.MemberRole;
import io.zookit.pipeline.member.state.MoveRecords;
import io.zookit.pipeline.member.state.SessionMove;
import io.zookit.pipeline.stage.propose.OutstandingProposals;
import io.zookit.pipeline.stage.reply.ResponseSequencer;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.session.Session;
import io.zookit.session.SessionIds;
import io.zookit.spi.ServerClock;
import io.zookit.spi.consensus.ConsensusEvent;
import io.zookit.spi.consensus.EnsembleConsensus;
import io.zookit.spi.consensus.ForwardedRequest;
import io.zookit.wire.JuteReader;
import io.zookit.wire.LoggedTxn;
import io.zookit.wire.TxnCodec;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Forwards requests from a learner to its leader and matches each result to its request. A write comes back from the leader
 * as a transaction ({@link ForwardedCxids}). A sync completes when all earlier transactions have been applied here.
 *
 * <p>A forwarded write is <em>orphaned</em> if its connection closes before its transaction arrives.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class RequestForwarder {

    /** The body of a sync request for the root. */
    private static final byte[] SYNC_ROOT = {0, 0, 0, 1, '/'};

    private final ReplicaState state;
    private final MemberContext server;
    private final OutstandingProposals proposals;
    private final ResponseSequencer responses;
    private final MemberRole role;
    private final ServerClock clock;
    private final Counter resumedSessions;
    private final Summary proposalLatency;
    private final OrphanedWrites orphans;
    private final ForwardedCxids cxids;
    private final ArrayDeque<InFlight.Sync> syncs = new ArrayDeque<>();
    private boolean awaitsFirstSync;

    /** By session, the zxid of the newest move that is logged and not yet applied. */
    private final Map<Long, Long> loggedMoves = new HashMap<>();

    public RequestForwarder(
            MemberContext server, OutstandingProposals proposals, ResponseSequencer responses, SessionIds ids) {

        this.state = server.state();
        this.role = server.role();
        this.clock = server.clock();
        this.server = server;
        this.proposals = proposals;
        this.responses = responses;
        this.orphans = new OrphanedWrites(responses);
        this.cxids = new ForwardedCxids(role, ids.serverByte(), (int) clock.wallMillis());
        this.resumedSessions = server.metrics().counter("connection_revalidate_count");
        this.proposalLatency = server.metrics().summary("proposal_latency");
        server.metrics().gauge("learner_proposal_received_count", proposalLatency::count);
    }

    // ---- writes

    /** Forwards a write to the leader. */
    public void forward(ClientConnection connection, Request request) {
        InFlight.Write write = new InFlight.Write(
                connection, request, cxids.next(connection.protocol().cxid(request.xid())));
        connection.waiting().add(write);
        connection.forwardedWrites().add(write);
        proposals.addForwarded(1);
        server.ensemble().handle(new ConsensusEvent.Forward(forwarded(connection, request, write.cxid())));
        if (Objects.requireNonNull(connection.session(), "session").connection() != connection) {
            // The connection's close was processed before this request, so track the write as orphaned.
            disconnected(connection);
        }
    }

    private static ForwardedRequest forwarded(ClientConnection connection, Request request, int cxid) {
        return new ForwardedRequest(
                connection.sessionId(),
                cxid,
                request.number(),
                Objects.requireNonNull(request.undecoded(), "a learner keeps the bodies of what it forwards"),
                connection.identities());
    }

    /**
     * Registers a transaction from the leader that is being logged.
     *
     * @throws io.zookit.wire.WireFormatException if the record is malformed, which is fatal for this server
     */
    public void logged(long zxid, byte[] record) {
        LoggedTxn logged = TxnCodec.read(new JuteReader(ByteBuffer.wrap(record)));
        if (logged.txn() instanceof Txn.Rejected rejected && MoveRecords.isMove(logged.header(), rejected)) {
            loggedMoves.put(logged.header().sessionId(), zxid);
        }
        PendingTxn txn = matchToWrite(logged);
        txn.leaderDigest(logged.digest());
        proposalLatency.add(Math.max(0, clock.wallMillis() - logged.header().timeMillis()));
        proposals.addReceived(txn, record);
    }

    /** Connects a transaction to the write of a local client that has produced it, if there is one. */
    private PendingTxn matchToWrite(LoggedTxn logged) {
        TxnHeader header = logged.header();
        if (isMoving(header.sessionId()) || cxids.rejectsEarlierConnection(logged.txn())) {
            return new PendingTxn(header, logged.txn());
        }
        // A createSession transaction, even that of an upgraded local session, matches no client request.
        boolean createsSession = logged.txn() instanceof Txn.CreateSession;
        // Match the writes of closed connections first, because clients may restart their xids on each connection.
        InFlight.Write write = createsSession ? null : orphans.match(header, logged.txn());
        if (write != null) {
            return write.decide(header, logged.txn());
        }
        Session<ClientConnection> session = createsSession ? null : state.findSession(header.sessionId());
        ClientConnection connection = session == null ? null : session.connection();
        InFlight.Write oldest =
                connection == null ? null : connection.forwardedWrites().peek();
        if (connection == null || oldest == null || !ForwardedCxids.matches(oldest, header, logged.txn())) {
            return new PendingTxn(header, logged.txn());
        }
        connection.forwardedWrites().remove();
        proposals.addForwarded(-1);
        return oldest.decide(header, logged.txn());
    }

    /**
     * Returns whether the log holds an unapplied move of a session. A transaction logged after that move cannot be the
     * write of a connection to this server, even if the xids are equal: the earlier connections have lost the session,
     * and the next connection is not attached to it yet.
     */
    private boolean isMoving(long sessionId) {
        return !loggedMoves.isEmpty()
                && loggedMoves.getOrDefault(sessionId, 0L) > state.tree().lastZxid();
    }

    /**
     * Handles an applied session move. Discards the writes that the session's earlier connections forwarded, because
     * those writes can no longer be executed. Call after disconnecting those connections.
     */
    public void moveApplied(TxnHeader move) {
        loggedMoves.remove(move.sessionId(), move.zxid());
        orphans.forget(move.sessionId());
    }

    /** Discards the proposals that are not in the log. Their clients wait for the next role, as for a forwarded write. */
    public void discardProposalsAfter(long zxid) {
        responses.abandon(proposals.queue(), ClientConnection::isClosed);
        proposals.endEpoch(zxid, this::revertToForwarded);
        loggedMoves.values().removeIf(move -> move > zxid);
    }

    /** Releases the credits of a closed connection's forwarded writes, and keeps tracking those writes as orphaned. */
    public void disconnected(ClientConnection connection) {
        orphans.add(connection);
        proposals.addForwarded(-connection.clearForwardedWrites());
    }

    // ---- syncs

    /** Starts a sync, which completes when all earlier writes, through any server, have been applied here. */
    public void sync(ClientConnection connection, Request request) {
        int cxid = cxids.next(request.xid());
        InFlight.Sync sync = new InFlight.Sync(connection, request);
        connection.waiting().add(sync);
        syncs.add(sync);
        if (role.leads()) {
            server.ensemble().handle(new ConsensusEvent.Sync(EnsembleConsensus.LOCAL));
        } else {
            server.ensemble().handle(new ConsensusEvent.Forward(forwarded(connection, request, cxid)));
        }
    }

    /** Delays the responses of a new connection until the orphaned writes of its session have been applied. */
    public void awaitOrphanedWrites(ClientConnection connection) {
        if (role.forwards() && orphans.has(connection.sessionId())) {
            InFlight.Sync barrier = new InFlight.Sync(connection, null);
            connection.waiting().add(barrier);
            syncs.add(barrier);
            server.ensemble()
                    .handle(new ConsensusEvent.Forward(new ForwardedRequest(
                            connection.sessionId(), cxids.next(0), OpCode.SYNC.code(), SYNC_ROOT, List.of())));
        }
    }

    /** Starts the first sync of a learner's role, on behalf of this server. */
    public void syncFirst() {
        awaitsFirstSync = true;
        server.ensemble()
                .handle(new ConsensusEvent.Forward(
                        new ForwardedRequest(0, 0, OpCode.SYNC.code(), SYNC_ROOT, List.of())));
    }

    /** Returns whether a closed connection still has writes at the leader. */
    public boolean hasOrphans() {
        return !orphans.isEmpty();
    }

    /**
     * Completes the oldest sync. Everything committed before it has been applied.
     *
     * @return whether it was that of {@link #syncFirst}
     */
    public boolean synced() {
        if (awaitsFirstSync) {
            awaitsFirstSync = false;
            return true;
        }
        InFlight.Sync oldest = syncs.poll();
        if (oldest != null) {
            oldest.confirm();
            responses.release(Objects.requireNonNull(oldest.connection(), "connection"));
        }
        return false;
    }

    // ---- sessions

    /** Requests that the leader create a global session. */
    public void create(long sessionId, int timeoutMillis) {
        server.ensemble()
                .handle(new ConsensusEvent.Forward(
                        new ForwardedRequest(sessionId, 0, OpCode.CREATE_SESSION.code(), body(timeoutMillis), null)));
    }

    /** Requests that the leader confirm a resumed session, without logging a move. */
    public void revalidate(long sessionId, int timeoutMillis) {
        resumedSessions.increment();
        server.ensemble().handle(new ConsensusEvent.Revalidate(sessionId, timeoutMillis));
    }

    /** Requests that the leader log the move of a session to this server. */
    public void move(SessionMove move) {
        resumedSessions.increment();
        server.ensemble().handle(new ConsensusEvent.Forward(move.encode()));
    }

    private static byte[] body(int timeoutMillis) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(timeoutMillis).array();
    }

    /** Returns the number of clients that are waiting for a sync. */
    public int waiting() {
        return syncs.size();
    }

    /**
     * Stops tracking the orphaned writes and releases their resources, because the leader may never send back their
     * transactions.
     */
    public void clearOrphans() {
        // Also drop stale move entries. A move that was truncated from the log is never applied, so its entry would
        // otherwise remain.
        loggedMoves.values().removeIf(zxid -> zxid <= state.tree().lastZxid());
        orphans.end();
    }

    /** Discards the pending syncs when the role ends. */
    public void end() {
        syncs.clear();
        awaitsFirstSync = false;
    }

    /**
     * Turns a discarded proposal back into a write that awaits its transaction, as if it had been forwarded to a
     * leader.
     */
    private void revertToForwarded(PendingTxn discarded) {
        InFlight.Write write = discarded.write();
        if (write == null) {
            return;
        }
        write.undecide();
        ClientConnection connection = write.connection();
        if (connection != null) {
            connection.forwardedWrites().addFirst(write);
            proposals.addForwarded(1);
        }
    }
}
