package io.zookit.pipeline.ensemble;

import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.monitoring.Statistics;
import io.zookit.operation.Request;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.InFlight;
import io.zookit.pipeline.connection.ReplyStage;
import io.zookit.pipeline.request.AnswerStep;
import io.zookit.pipeline.request.ProposeStage;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.session.Session;
import io.zookit.spi.ServerClock;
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
import org.jspecify.annotations.Nullable;

/**
 * What a learner has its leader do, and what comes back: writes go away as they are and return as transactions, a sync returns when
 * everything before it is here, and a session goes on when the leader says so. Runs on the owner of the state.
 */
public final class LearnerStep {
    /** Without leases, the activity of a session is reported at most once in this many milliseconds. */
    private static final int TOUCH_INTERVAL_MILLIS = 50;

    /** The body of a sync request for the root. */
    private static final byte[] SYNC_ROOT = {0, 0, 0, 1, '/'};

    private final ReplicaState state;
    private final EnsembleConsensus consensus;
    private final ProposeStage propose;
    private final AnswerStep answers;
    private final ServerRole role;
    private final ServerClock clock;
    private final Statistics statistics;
    private final LeftWrites left;
    private final ArrayDeque<InFlight> syncs = new ArrayDeque<>();
    /** Clients whose new session is not a transaction yet. */
    private final Map<Long, ClientConnection> opening = new HashMap<>();
    /** Clients who want to go on with a session. */
    private final Map<Long, ArrayDeque<Resuming>> resuming = new HashMap<>();

    public LearnerStep(ServerContext server, EnsembleConsensus consensus, ProposeStage propose, AnswerStep answers) {
        this.state = server.state();
        this.role = server.role();
        this.clock = server.clock();
        this.statistics = server.statistics();
        this.consensus = consensus;
        this.propose = propose;
        this.answers = answers;
        this.left = new LeftWrites(answers);
    }

    /** A client that wants to go on with a session, and the timeout it gets. */
    public record Resuming(ClientConnection connection, int timeoutMillis) {}

    // ---- writes

    /** Has the leader decide a write. */
    public void forward(ClientConnection connection, Request request) {
        InFlight write = InFlight.away(connection, request);
        connection.waiting().add(write);
        connection.away().add(write);
        propose.away(1);
        consensus.forward(forwarded(connection, request));
        if (Objects.requireNonNull(connection.session(), "session").connection() != connection) {
            // Its end overtook what it had asked for last.
            disconnected(connection);
        }
    }

    private static ForwardedRequest forwarded(ClientConnection connection, Request request) {
        return new ForwardedRequest(
                connection.sessionId(),
                request.xid(),
                request.code().code(),
                Objects.requireNonNull(request.undecoded(), "a learner keeps the bodies of what it forwards"),
                connection.identities());
    }

    /**
     * A transaction of the leader is on its way to the log.
     *
     * @throws io.zookit.wire.WireFormatException when it cannot be understood: this server cannot go on without it
     */
    public void logged(long zxid, byte[] record) {
        LoggedTxn logged = TxnCodec.read(new JuteReader(ByteBuffer.wrap(record)));
        InFlight write = inFlight(logged);
        write.recorded(logged.digest());
        statistics.proposed(clock.wallMillis() - logged.header().timeMillis());
        propose.proposedElsewhere(write, record.length);
    }

    /** The write of a client here that has become this transaction, or one that no client here waits for. */
    private InFlight inFlight(LoggedTxn logged) {
        TxnHeader header = logged.header();
        // That a session which was local until now begins is no request of its client.
        boolean begins = logged.txn() instanceof Txn.CreateSession;
        // First, since clients may count from the beginning on each connection.
        InFlight write = begins ? null : left.arrived(header);
        if (write != null) {
            write.arrived(header, logged.txn());
            return write;
        }
        Session<ClientConnection> session = begins ? null : state.findSession(header.sessionId());
        ClientConnection connection = session == null ? null : session.connection();
        InFlight oldest = connection == null ? null : connection.away().peek();
        if (connection == null || oldest == null || !isFor(header, oldest.request())) {
            return InFlight.write(null, null, header, logged.txn());
        }
        connection.away().remove();
        propose.away(-1);
        oldest.arrived(header, logged.txn());
        return oldest;
    }

    /** Whether a transaction of a request's session is that request's. */
    static boolean isFor(TxnHeader header, @Nullable Request request) {
        return request != null && request.xid() == header.cxid();
    }

    /** A connection has ended: what it had forwarded comes back to no client. */
    public void disconnected(ClientConnection connection) {
        left.leaves(connection);
        propose.away(-connection.forgetAway());
    }

    // ---- syncs

    /** A client wants to read what every earlier write left, wherever that was asked for. */
    public void sync(ClientConnection connection, Request request) {
        InFlight sync = InFlight.away(connection, request);
        connection.waiting().add(sync);
        syncs.add(sync);
        if (role.leads()) {
            consensus.sync();
        } else {
            consensus.forward(forwarded(connection, request));
        }
    }

    /** Delays the responses of a new connection until the writes that earlier connections of its session have forwarded are applied here. */
    public void awaitForwardedWrites(ClientConnection connection) {
        if (role.forwards() && left.has(connection.sessionId())) {
            InFlight barrier = InFlight.barrier(connection);
            connection.waiting().add(barrier);
            syncs.add(barrier);
            consensus.forward(
                    new ForwardedRequest(connection.sessionId(), 0, OpCode.SYNC.code(), SYNC_ROOT, List.of()));
        }
    }

    /** The oldest sync is done: everything before it has been applied. */
    public void synced() {
        InFlight oldest = syncs.poll();
        if (oldest != null) {
            oldest.arrived();
            answers.release(Objects.requireNonNull(oldest.connection(), "connection"));
        }
    }

    // ---- sessions

    /** Has the leader open a session. */
    public void open(ClientConnection connection, long sessionId, int timeoutMillis) {
        awaitOpened(sessionId, connection);
        create(sessionId, timeoutMillis);
    }

    /** Has the leader make a session known to the whole ensemble. */
    public void create(long sessionId, int timeoutMillis) {
        consensus.forward(new ForwardedRequest(sessionId, 0, OpCode.CREATE_SESSION.code(), body(timeoutMillis), null));
    }

    /** Requests that the leader log the move of a session to this server. */
    public void move(long sessionId, int timeoutMillis, int token) {
        statistics.countResumed();
        consensus.forward(new ForwardedRequest(sessionId, token, MoveRecords.OP_CODE, body(timeoutMillis), null));
    }

    private static byte[] body(int timeoutMillis) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(timeoutMillis).array();
    }

    /** Closes the connections that are still trying to resume a session, because a newer one replaces them. */
    public void supersede(long sessionId, ReplyStage replies) {
        ArrayDeque<Resuming> clients = resuming.get(sessionId);
        if (clients != null) {
            for (Resuming client : clients) {
                client.connection().letGo();
                replies.close(client.connection());
            }
        }
    }

    /** The client that waits for a session that was opened now; {@code null} when it is not one of this server's. */
    @Nullable
    public ClientConnection opened(long sessionId) {
        return opening.remove(sessionId);
    }

    /** Asks the leader whether a client may go on with its session. */
    public void resume(ClientConnection connection, long sessionId, int timeoutMillis) {
        resuming.computeIfAbsent(sessionId, unused -> new ArrayDeque<>()).add(new Resuming(connection, timeoutMillis));
        statistics.countResumed();
        consensus.revalidate(sessionId, timeoutMillis);
    }

    /** The connection that the leader's oldest answer about a session is for; {@code null} when it has gone. */
    @Nullable
    public Resuming revalidated(long sessionId) {
        ArrayDeque<Resuming> clients = resuming.get(sessionId);
        Resuming oldest = clients == null ? null : clients.poll();
        if (clients != null && clients.isEmpty()) {
            resuming.remove(sessionId);
        }
        return oldest;
    }

    /** A client may go on with a session that is not known here yet: it is told when it is. */
    public void awaitOpened(long sessionId, ClientConnection connection) {
        opening.put(sessionId, connection);
    }

    /** A client showed itself: the leader hears of it, now and then. */
    public void touched(Session<ClientConnection> session, ClientConnection connection) {
        long nowMillis = clock.monotonicMillis();
        if (nowMillis >= connection.nextTouchMillis()) {
            connection.nextTouchMillis(nowMillis + TOUCH_INTERVAL_MILLIS);
            consensus.touched(session.id(), session.timeoutMillis());
        }
    }

    /** How many clients wait for a session, or for a sync. */
    public int waiting() {
        return opening.size() + resuming.size() + syncs.size();
    }

    /** Clients that have gone are waited for no more: gives back what their writes held, which may never come back. */
    public void forgetLeft() {
        left.end();
    }

    /** The role ends. Clients that wait for a session are let go. */
    public void end(ReplyStage replies) {
        for (ClientConnection connection : opening.values()) {
            replies.close(connection);
        }
        for (ArrayDeque<Resuming> clients : resuming.values()) {
            clients.forEach(client -> replies.close(client.connection()));
        }
        for (InFlight sync : syncs) {
            ClientConnection connection = sync.connection();
            if (connection != null && (connection.isClosed() || connection.isLetGo())) {
                answers.abandon(connection);
            }
        }
        opening.clear();
        resuming.clear();
        syncs.clear();
    }
}
