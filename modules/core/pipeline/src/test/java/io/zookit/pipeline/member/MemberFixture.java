package io.zookit.pipeline.member;

import static io.zookit.fixtures.Requests.TIMEOUT_MILLIS;

import io.zookit.fixtures.EmptyStorageLocation;
import io.zookit.fixtures.ExactExpiry;
import io.zookit.fixtures.ManualClock;
import io.zookit.fixtures.QueuedTransport;
import io.zookit.fixtures.RecordingConsensus;
import io.zookit.fixtures.Requests;
import io.zookit.fixtures.SilentConnection;
import io.zookit.integrity.DataRepair;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.monitoring.RuntimeInfo;
import io.zookit.monitoring.audit.AuditLog;
import io.zookit.operation.Request;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.MemberPipeline;
import io.zookit.pipeline.NodeInternals;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.RunQueue;
import io.zookit.pipeline.limits.Limits;
import io.zookit.pipeline.member.forward.RequestForwarder;
import io.zookit.pipeline.member.session.MemberSessions;
import io.zookit.pipeline.member.session.SessionLeases;
import io.zookit.pipeline.member.session.SessionOwners;
import io.zookit.pipeline.member.state.EnsembleOptions;
import io.zookit.pipeline.member.state.MemberChannel;
import io.zookit.pipeline.member.state.MemberContext;
import io.zookit.pipeline.member.state.MemberRole;
import io.zookit.pipeline.member.state.MoveRecords;
import io.zookit.pipeline.member.state.SessionScope;
import io.zookit.pipeline.member.write.LeaderRequestHandler;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.session.SessionTracker;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.setup.ReaperPolicy;
import io.zookit.pipeline.stage.apply.ApplyStage;
import io.zookit.pipeline.stage.log.LogQueue;
import io.zookit.pipeline.stage.prepare.ConnectHandler;
import io.zookit.pipeline.stage.propose.OutstandingProposals;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.stage.reply.ResponseSequencer;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.thread.ThreadWorkers;
import io.zookit.session.Session;
import io.zookit.session.SessionIds;
import io.zookit.session.SessionPasswords;
import io.zookit.snapshotting.RecoveryProgress;
import io.zookit.snapshotting.RetentionPolicy;
import io.zookit.snapshotting.SnapshotPolicy;
import io.zookit.snapshotting.SnapshotPolicy.RestartRule;
import io.zookit.spi.consensus.ForwardedRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** An ensemble member that the test drives: without threads, and with a consensus that only records calls. */
public final class MemberFixture {
    private static final int LOG_SLOTS = 128;

    /** The log ring leaves 100 credits. */
    private static final PipelineOptions OPTIONS = new PipelineOptions(
            4,
            100 + LogQueue.SPARE_SLOTS,
            1 << 20,
            10_000,
            4 << 20,
            TIMEOUT_MILLIS,
            TIMEOUT_MILLIS,
            1_000,
            1_000,
            0,
            0,
            SnapshotPolicy.byTransactions(100).with(RestartRule.SNAPSHOT_AT_ONCE),
            RetentionPolicy.KEEP_ALL,
            0,
            true,
            false,
            true,
            new ReaperPolicy(60_000, 10_000, 0),
            Limits.none(),
            RuntimeInfo.UNKNOWN);

    public final ManualClock clock = new ManualClock(10_000);
    public final RecordingConsensus consensus = new RecordingConsensus();
    public final SessionPasswords passwords = SessionPasswords.compatible();

    /** The lines of the audit log. */
    public final List<String> audited = new ArrayList<>();

    public final NodeInternals core;
    public final ReplicaState state;
    public final MemoryAccount memory;
    public final RunQueue runQueue;
    public final OutstandingProposals proposals;
    public final ReplyStage replies;
    public final ResponseSequencer responses;
    public final ConnectHandler connects;

    public final MemberPipeline member;
    public final MemberContext server;
    public final MemberRole role;
    public final MemberChannel channel;
    public final RequestForwarder forwarder;
    public final LeaderRequestHandler leader;
    public final MemberSessions sessions;
    public final SessionTracker tracker;
    public final SessionOwners owners;
    public final SessionLeases leases;
    public final ApplyStage apply;

    public MemberFixture() {
        this(SessionScope.GLOBAL);
    }

    public MemberFixture(SessionScope scope) {
        DataRepair repair = EmptyStorageLocation.open();
        PipelineParts parts = new PipelineParts(
                new QueuedTransport(),
                consensus,
                repair.storage(),
                repair,
                new ExactExpiry(),
                List.of(),
                List.of(),
                Map.of(),
                List.of(),
                clock,
                new Random(1),
                name -> Thread::new,
                new ThreadWorkers(name -> Thread::new),
                new SessionIds(1, 1),
                passwords,
                new RecoveryProgress(),
                (where, cause) -> {
                    throw new AssertionError(where, cause);
                },
                AuditLog.to((failed, line) -> audited.add(line), "server"));
        EnsembleOptions ensemble =
                new EnsembleOptions(true, 1_000, EnsembleOptions.NEVER, scope, true, LOG_SLOTS, Map.of(), true);
        core = new NodeInternals(parts, OPTIONS, ensemble);
        member = core.member;

        state = core.server.state();
        memory = core.memory;
        runQueue = core.runQueue;
        proposals = core.proposals;
        replies = core.replies;
        responses = core.responses;
        role = member.role;
        server = new MemberContext(state, role, clock, core.server.metrics(), consensus);
        channel = core.channel();
        forwarder = core.forwarder();
        leader = core.leader();
        sessions = member.sessions();
        tracker = sessions.tracker();
        owners = core.owners();
        leases = member.leases;
        apply = core.apply();
        connects = core.connects;
    }

    /** A client's connection. */
    public static final class Client {
        public final SilentConnection transport = new SilentConnection();
        public final ClientConnection connection;

        private Client(ReplyStage replies) {
            connection = new ClientConnection(1, transport, replies, List.of(), 0);
        }

        public long sessionId() {
            return connection.sessionId();
        }
    }

    /** Returns a client that has not sent a connect request. */
    public Client newClient() {
        return new Client(replies);
    }

    /** Returns a client that has requested a new session. */
    public Client open() {
        return connect(0, new byte[0]);
    }

    /** Returns a client that has requested to resume a session, with the right password. */
    public Client resume(long sessionId) {
        return connect(sessionId, passwords.password(sessionId));
    }

    public Client connect(long sessionId, byte[] password) {
        Client client = newClient();
        connects.connect(client.connection, Requests.connect(sessionId, password));
        return client;
    }

    public boolean owns(ClientConnection connection) {
        return connection.ownsSession(role.term());
    }

    /** Closes the connection of a client. */
    public void lose(Client client) {
        client.connection.markClosed();
        Session<ClientConnection> session = client.connection.session();
        if (session != null) {
            sessions.detach(client.connection, session);
        }
    }

    /** Advances the time while no client sends anything. */
    public void pass(long millis) {
        clock.forward(millis);
        tracker.run(clock.monotonicMillis());
    }

    /** Records a heartbeat of a client. */
    public void touch(Client client) {
        tracker.markActive(client.connection);
        tracker.touchActive();
    }

    /** Returns a request on the root that is received now. */
    public Request receive(OpCode code) {
        return Requests.onRoot(code, clock.monotonicNanos());
    }

    /**
     * Submits a write of a client. Returns whether the rules for local sessions have handled it, so that it needs no
     * transaction.
     */
    public boolean write(Client client, OpCode code, byte[] body) {
        Request request = sessions.filter(client.connection, Requests.request(code, 1, body));
        if (!(request instanceof WriteRequest<?> write)) {
            responses.respondOrQueue(client.connection, request);
            return true;
        }
        if (role.forwards()) {
            forwarder.forward(client.connection, write);
        } else {
            core.prepare.prepare(client.connection, write, write.xid());
        }
        return false;
    }

    /** Commits and applies all proposals. */
    public void commit() {
        apply.applyUpTo(proposals.lastZxid());
    }

    /** Logs a transaction of the leader at this learner, without applying it. */
    public void logFromLeader(long sessionId, int cxid, Txn txn) {
        TxnHeader header = core.propose.nextHeader(sessionId, cxid);
        forwarder.logged(header.zxid(), Requests.record(header, txn));
    }

    /** Logs and applies a transaction of the leader at this learner. */
    public void commitFromLeader(long sessionId, int cxid, Txn txn) {
        logFromLeader(sessionId, cxid, txn);
        commit();
    }

    /** Commits the move that this learner has just requested. */
    public void commitMove() {
        ForwardedRequest move = consensus.lastForwarded();
        commitFromLeader(move.sessionId(), move.cxid(), MoveRecords.MOVED);
    }
}
