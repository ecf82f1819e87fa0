package io.zookit.pipeline;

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
import io.zookit.monitoring.LimitViolations;
import io.zookit.monitoring.RuntimeInfo;
import io.zookit.monitoring.audit.AuditLog;
import io.zookit.operation.Request;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.RunQueue;
import io.zookit.pipeline.limits.Limits;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.session.SessionTracker;
import io.zookit.pipeline.session.StandaloneSessions;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.setup.ReaperPolicy;
import io.zookit.pipeline.stage.apply.ApplyStage;
import io.zookit.pipeline.stage.prepare.ConnectHandler;
import io.zookit.pipeline.stage.propose.OutstandingProposals;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.stage.reply.ResponseSequencer;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.pipeline.thread.ThreadWorkers;
import io.zookit.session.Session;
import io.zookit.session.SessionIds;
import io.zookit.session.SessionPasswords;
import io.zookit.snapshotting.RecoveryProgress;
import io.zookit.snapshotting.RetentionPolicy;
import io.zookit.snapshotting.SnapshotPolicy;
import io.zookit.spi.ServerClock;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.IdentityGrant;
import io.zookit.spi.consensus.Consensus;
import io.zookit.spi.transport.Transport;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** A standalone server that the test drives: without threads, and with a consensus that only records calls. */
public final class StandaloneFixture {
    public static final PipelineOptions OPTIONS = new PipelineOptions(
            4,
            128,
            1 << 20,
            10_000,
            4 << 20,
            TIMEOUT_MILLIS,
            TIMEOUT_MILLIS,
            1_000,
            1_000,
            0,
            0,
            SnapshotPolicy.byTransactions(100),
            RetentionPolicy.KEEP_ALL,
            0,
            true,
            false,
            false,
            new ReaperPolicy(60_000, 10_000, 0),
            Limits.none(),
            RuntimeInfo.UNKNOWN);

    public final ManualClock clock = new ManualClock(10_000);
    public final RecordingConsensus consensus = new RecordingConsensus();
    public final NodeInternals core = core(parts(new QueuedTransport(), consensus, clock, List.of(), List.of()));

    public final ServerContext server = core.server;
    public final ServerRole role = server.role();
    public final ReplicaState state = server.state();
    public final SessionPasswords passwords = core.parts.passwords();
    public final MemoryAccount memory = core.memory;
    public final LimitViolations violations = core.violations;
    public final RunQueue runQueue = core.runQueue;
    public final OutstandingProposals proposals = core.proposals;
    public final ReplyStage replies = core.replies;
    public final ResponseSequencer responses = core.responses;
    public final StandaloneSessions sessions = (StandaloneSessions) core.sessions();
    public final SessionTracker tracker = sessions.tracker();
    public final ConnectHandler connects = core.connects;
    private final ApplyStage apply = core.apply();

    public StandaloneFixture() {}

    /** Returns the parts of a server with an empty storage in memory. */
    public static PipelineParts parts(
            Transport transport,
            Consensus consensus,
            ServerClock clock,
            List<AuthScheme> schemes,
            List<IdentityGrant> grants) {
        DataRepair repair = EmptyStorageLocation.open();
        return new PipelineParts(
                transport,
                consensus,
                repair.storage(),
                repair,
                new ExactExpiry(),
                schemes,
                grants,
                Map.of(),
                List.of(),
                clock,
                new Random(1),
                name -> Thread::new,
                new ThreadWorkers(name -> Thread::new),
                new SessionIds(1, 1),
                SessionPasswords.compatible(),
                new RecoveryProgress(),
                (where, cause) -> {
                    throw new AssertionError(where, cause);
                },
                AuditLog.off());
    }

    /** Builds a standalone server. */
    public static NodeInternals core(PipelineParts parts) {
        return new NodeInternals(parts, OPTIONS, null);
    }

    /** A client's connection. */
    public static final class Client {
        public final SilentConnection transport = new SilentConnection();
        public final ClientConnection connection = new ClientConnection(1, transport, Accounts.replies(), List.of(), 0);

        /** Creates a client that has not sent a connect request. */
        public Client() {}

        public long sessionId() {
            return connection.sessionId();
        }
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
        Client client = new Client();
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

    /** Proposes a write of a client. */
    public void write(Client client, OpCode code, byte[] body) {
        core.write(client.connection, (WriteRequest<?>) Requests.request(code, 1, body));
    }

    /** Commits and applies all proposals. */
    public void commit() {
        apply.applyUpTo(proposals.lastZxid());
    }

    /** Proposes, commits and applies a transaction for which no client waits. */
    public void commit(Txn txn) {
        core.propose.propose(core.propose.nextHeader(1, 0), txn);
        commit();
    }
}
