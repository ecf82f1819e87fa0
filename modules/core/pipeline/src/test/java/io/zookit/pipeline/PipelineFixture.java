package io.zookit.pipeline;

import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.monitoring.LimitViolations;
import io.zookit.monitoring.Statistics;
import io.zookit.monitoring.audit.AuditLog;
import io.zookit.monitoring.audit.AuditedWrites;
import io.zookit.monitoring.usage.UsageSamples;
import io.zookit.operation.AccessControl;
import io.zookit.operation.DataLimit;
import io.zookit.operation.EventAccess;
import io.zookit.operation.Operation;
import io.zookit.operation.Operations;
import io.zookit.operation.Request;
import io.zookit.operation.RequestLimits;
import io.zookit.operation.UserNames;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.InFlight;
import io.zookit.pipeline.connection.RunQueue;
import io.zookit.pipeline.digest.DigestLog;
import io.zookit.pipeline.ensemble.RequestForwarder;
import io.zookit.pipeline.limits.ConnectRateLimiter;
import io.zookit.pipeline.limits.ConnectionRate;
import io.zookit.pipeline.limits.FreeSpaceFloor;
import io.zookit.pipeline.limits.Limits;
import io.zookit.pipeline.limits.RateLimits;
import io.zookit.pipeline.limits.RateReport;
import io.zookit.pipeline.limits.RateRules;
import io.zookit.pipeline.limits.TokenBucket;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.session.PendingConnects;
import io.zookit.pipeline.session.RelayHeartbeats;
import io.zookit.pipeline.session.RelayMoves;
import io.zookit.pipeline.session.SessionLeases;
import io.zookit.pipeline.session.SessionLifecycle;
import io.zookit.pipeline.session.SessionOwners;
import io.zookit.pipeline.session.SessionTracker;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.setup.SessionScope;
import io.zookit.pipeline.stage.apply.ApplyStage;
import io.zookit.pipeline.stage.decode.DecodeStageTest;
import io.zookit.pipeline.stage.log.DiskSpaceMonitor;
import io.zookit.pipeline.stage.log.LogGrowthCounter;
import io.zookit.pipeline.stage.log.RecordRing;
import io.zookit.pipeline.stage.prepare.AdmissionControl;
import io.zookit.pipeline.stage.prepare.ConnectHandler;
import io.zookit.pipeline.stage.prepare.LeaderRequestHandler;
import io.zookit.pipeline.stage.prepare.LearnerRequestQueue;
import io.zookit.pipeline.stage.prepare.RequestRouter;
import io.zookit.pipeline.stage.prepare.WriteAuthorization;
import io.zookit.pipeline.stage.prepare.WritePath;
import io.zookit.pipeline.stage.propose.OutstandingProposals;
import io.zookit.pipeline.stage.propose.ProposeStage;
import io.zookit.pipeline.stage.propose.TxnFactory;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.stage.reply.ResponseSequencer;
import io.zookit.pipeline.state.MemberChannel;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.session.SessionIds;
import io.zookit.session.SessionPasswords;
import io.zookit.session.SessionTable;
import io.zookit.spi.consensus.ForwardedRequest;
import io.zookit.tree.ChildListCache;
import io.zookit.tree.DataTree;
import io.zookit.tree.TreeOptions;
import io.zookit.wire.ConnectRequest;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.TxnCodec;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;

/** The pipeline components of ensemble member 1, driven by the test: without threads, and with a consensus that only records calls. */
public final class PipelineFixture {
    public static final int TIMEOUT_MILLIS = 500;

    public final ManualClock clock = new ManualClock(10_000);
    public final RecordingConsensus consensus = new RecordingConsensus();
    public final ServerRole role = new ServerRole(false);
    public final SessionPasswords passwords = SessionPasswords.compatible();
    public final ReplicaState state = new ReplicaState(
            new DataTree(new TreeOptions(false, false)), new SessionTable<>(), 0, new ChildListCache(0, 0));
    public final MemoryAccount memory = Accounts.of(10_000, 4 << 20);
    public final LimitViolations violations = new LimitViolations(clock);
    public final ServerContext server;
    public final ReplyStage replies;
    public final ResponseSequencer responses;
    public final RequestForwarder forwarder;
    public final LeaderRequestHandler leader;
    public final SessionTracker tracker;
    public final SessionLifecycle sessions;
    public final ConnectHandler connects;
    public final RunQueue runQueue = new RunQueue();
    public final OutstandingProposals proposals;
    public final WritePath writes;
    public final SessionOwners owners;
    public final MemberChannel channel;
    public final SessionLeases leases;
    public final PendingConnects pendingConnects;
    public final ApplyStage apply;
    public final ProposeStage propose;
    public final TxnFactory txnFactory;
    public final RequestRouter router;

    public PipelineFixture() {
        this(SessionScope.GLOBAL);
    }

    /** The lines of the audit log. */
    public final WriteAuthorization authorization;

    public final List<String> audited = new ArrayList<>();

    public PipelineFixture(SessionScope scope) {
        Statistics statistics = new Statistics();
        ExactExpiry expiry = new ExactExpiry();
        SessionIds ids = new SessionIds(1, 1);
        server = new ServerContext(state, role, clock, statistics, consensus);
        AccessControl access = new AccessControl(Map.of(), true);
        RequestLimits limits = new RequestLimits(0, 0, false, violations);
        DataLimit dataLimit = new DataLimit(violations);
        replies = new ReplyStage(statistics, memory, violations, false);
        AuditedWrites audit = new AuditedWrites(AuditLog.to((failed, line) -> audited.add(line), "server"), access);
        authorization = new WriteAuthorization(access, violations, audit);
        responses = new ResponseSequencer(
                server,
                access,
                replies,
                memory,
                runQueue,
                limits,
                audit,
                new UsageSamples(new UserNames(access), state::tree, state.watches(), 0));
        proposals = new OutstandingProposals(server, memory, 100, new LogGrowthCounter(0, 0), 0);
        propose = new ProposeStage(server, consensus, proposals, false, new RecordRing(0));
        txnFactory = new TxnFactory(state, access, limits, dataLimit, false, 1 << 20, consensus::changeMembers);
        forwarder = new RequestForwarder(server, proposals, responses, ids);
        owners = new SessionOwners(server, scope, ids, expiry, proposals, propose, replies);
        leader = new LeaderRequestHandler(
                server,
                proposals,
                propose,
                txnFactory,
                owners,
                new Operations(),
                new LearnerRequestQueue(memory, violations));
        writes = new WritePath(role, txnFactory, propose, proposals, forwarder, responses, replies, () -> false);
        channel = new MemberChannel(server);
        leases = new SessionLeases(server, channel, owners, runQueue);
        tracker = new SessionTracker(server, expiry, leases, proposals, propose, replies);
        pendingConnects = new PendingConnects(replies, passwords);
        sessions = new SessionLifecycle(
                server,
                scope,
                ids,
                pendingConnects,
                tracker,
                owners,
                forwarder,
                replies,
                new RelayHeartbeats(server, replies, leases),
                new RelayMoves(server, pendingConnects, leases, replies, false));
        connects = new ConnectHandler(
                server,
                sessions,
                replies,
                new ConnectRateLimiter(new TokenBucket(ConnectionRate.UNLIMITED, new Random(1)), violations),
                dataLimit,
                options(DecodeStageTest.options()));
        apply = new ApplyStage(
                server,
                proposals,
                responses,
                sessions,
                new EventAccess(access, violations),
                new DigestLog(true, true),
                AuditLog.off());
        AdmissionControl admission = new AdmissionControl(
                Limits.none(),
                new DiskSpaceMonitor(new NearlyFullStorage(), new LogGrowthCounter(0, 0), FreeSpaceFloor.NONE, () -> 0),
                true,
                violations,
                new RateLimits(RateRules.NONE, new UserNames(access), new RateReport(violations)),
                replies);
        router = new RequestRouter(role, sessions, admission, authorization, writes, responses);
    }

    /** With a timeout that sessions can live with. */
    private static PipelineOptions options(PipelineOptions some) {
        return new PipelineOptions(
                some.requestRingSize(),
                some.logRingSize(),
                some.frameBytesMax(),
                some.bytesInFlightMax(),
                some.unreadBytesMax(),
                TIMEOUT_MILLIS,
                TIMEOUT_MILLIS,
                some.handshakeTimeoutMillis(),
                some.authTimeoutMillis(),
                some.connectionsPerAddressMax(),
                some.connectionsMax(),
                some.snapshots(),
                some.retention(),
                some.changesBytesMax(),
                some.skipAcl(),
                some.extendedTypes(),
                some.digest(),
                some.reconfigEnabled(),
                some.reaperPolicy(),
                some.ensemble(),
                some.limits(),
                some.words(),
                some.description());
    }

    /** A client's connection. */
    public static final class Client {
        public final SilentConnection transport = new SilentConnection();
        public final ClientConnection connection = new ClientConnection(1, transport, Accounts.replies(), List.of(), 0);

        /** It has not connected yet. */
        public Client() {}

        public long sessionId() {
            return connection.sessionId();
        }
    }

    /** A client with a new session, as far as this server gives one at once. */
    public Client open() {
        return connect(0, new byte[0]);
    }

    /** A client that wants to go on with a session and knows its password. */
    public Client resume(long sessionId) {
        return connect(sessionId, passwords.password(sessionId));
    }

    public Client connect(long sessionId, byte[] password) {
        return connect(new Client(), sessionId, password);
    }

    /** Returns a relay that has requested a conditional move. */
    public Client move(long sessionId) {
        Client relay = new Client();
        byte[] password = passwords.password(sessionId);
        ConnectRequest request = new ConnectRequest(0, 0, TIMEOUT_MILLIS, sessionId, password, false, true);
        relay.connection
                .input()
                .relay(new RelayConnect(request, 50, null, new byte[0], new RelayConnect.Move(0, 1, 0, false, false)));
        return connect(relay, sessionId, password);
    }

    private Client connect(Client client, long sessionId, byte[] password) {
        connects.connect(
                client.connection,
                new ConnectRequest(0, 0, TIMEOUT_MILLIS, sessionId, password, true, role.readsOnly()));
        return client;
    }

    public boolean owns(ClientConnection connection) {
        return connection.ownsSession(role.term());
    }

    /** The connection of a client is gone. */
    public void lose(Client client) {
        client.connection.markClosed();
        sessions.disconnected(client.connection);
    }

    /** Time passes, and no client sends anything. */
    public void pass(long millis) {
        clock.forward(millis);
        tracker.run(clock.monotonicMillis());
    }

    /** A client has shown itself. */
    public void touch(Client client) {
        tracker.markActive(client.connection);
        tracker.touchActive();
    }

    /** A request that may be forwarded. */
    public static Request request(OpCode code, int xid, byte[] body) {
        Operation<?> operation = Objects.requireNonNull(new Operations().find(code.code()));
        return Request.decode(operation, xid, ByteBuffer.wrap(body), 0, true);
    }

    /** Returns a request without a body, or with one that names the root, that is received now. */
    public Request receive(OpCode code) {
        Operation<?> operation = Objects.requireNonNull(new Operations().find(code.code()));
        byte[] root = {0, 0, 0, 1, '/', 0};
        return Request.decode(operation, 1, ByteBuffer.wrap(root), clock.monotonicNanos(), true);
    }

    /** The body of a request to create a znode. */
    public static byte[] create(String path, boolean ephemeral) {
        return create(path, ephemeral, 0);
    }

    public static byte[] create(String path, boolean ephemeral, int dataBytes) {
        JuteWriter body = new JuteWriter(64);
        body.writeString(path);
        body.writeBuffer(new byte[dataBytes]);
        body.writeAcls(Acl.OPEN_UNSAFE);
        body.writeInt(ephemeral ? 1 : 0);
        return body.toByteArray();
    }

    /** A client asks for a write; whether it was settled without another server. */
    public boolean write(Client client, OpCode code, byte[] body) {
        Request request = sessions.filter(client.connection, request(code, 1, body));
        if (!(request instanceof WriteRequest<?> write)) {
            responses.respondOrQueue(client.connection, request, InFlight.AT_FRONT);
            return true;
        }
        if (role.forwards()) {
            forwarder.forward(client.connection, write);
        } else {
            var header = propose.nextHeader(client.sessionId(), write.xid());
            Txn txn = txnFactory.prepare(client.connection.session(), write, header, List.of());
            propose.propose(header, txn, client.connection, write);
        }
        return false;
    }

    /** Everything that was proposed is committed. */
    public void commit() {
        apply.applyUpTo(proposals.lastZxid());
    }

    /** Logs a transaction of the leader at this learner, without applying it. */
    public void logFromLeader(long sessionId, int cxid, Txn txn) {
        TxnHeader header = propose.nextHeader(sessionId, cxid);
        JuteWriter record = new JuteWriter(64);
        TxnCodec.write(record, header, txn, null);
        forwarder.logged(header.zxid(), record.toByteArray());
    }

    /** Logs and applies a transaction of the leader at this learner. */
    public void commitFromLeader(long sessionId, int cxid, Txn txn) {
        logFromLeader(sessionId, cxid, txn);
        commit();
    }

    /** Commits the move that this learner has just requested. */
    public void commitMove() {
        ForwardedRequest move = consensus.lastForwarded();
        commitFromLeader(move.sessionId(), move.cxid(), new Txn.Rejected(ErrorCode.SESSION_MOVED.code()));
    }
}
