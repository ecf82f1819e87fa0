package io.zookit.moves;

import static io.zookit.fixtures.Requests.TIMEOUT_MILLIS;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.zookit.fixtures.EmptyStorageLocation;
import io.zookit.fixtures.ExactExpiry;
import io.zookit.fixtures.ManualClock;
import io.zookit.fixtures.QueuedTransport;
import io.zookit.fixtures.RecordingConsensus;
import io.zookit.fixtures.Requests;
import io.zookit.fixtures.SilentConnection;
import io.zookit.integrity.DataRepair;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.monitoring.RuntimeInfo;
import io.zookit.monitoring.audit.AuditLog;
import io.zookit.pipeline.MemberPipeline;
import io.zookit.pipeline.NodeInternals;
import io.zookit.pipeline.Relays;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.ProtocolSelector;
import io.zookit.pipeline.limits.Limits;
import io.zookit.pipeline.member.state.EnsembleOptions;
import io.zookit.pipeline.member.state.MoveLog;
import io.zookit.pipeline.member.state.MoveRecords;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.setup.ReaperPolicy;
import io.zookit.pipeline.stage.apply.ApplyStage;
import io.zookit.pipeline.stage.prepare.ConnectHandler;
import io.zookit.pipeline.thread.ThreadWorkers;
import io.zookit.session.SessionIds;
import io.zookit.session.SessionPasswords;
import io.zookit.snapshotting.RecoveryProgress;
import io.zookit.snapshotting.RetentionPolicy;
import io.zookit.snapshotting.SnapshotPolicy;
import io.zookit.spi.consensus.ForwardedRequest;
import io.zookit.wire.ConnectRequest;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.RelayConnect;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** An ensemble member with session moves that the test drives: without threads, and with a consensus that only records calls. */
final class RelayFixture {
    private static final PipelineOptions OPTIONS = new PipelineOptions(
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

    final RecordingConsensus consensus = new RecordingConsensus();

    /** The lines of the audit log. */
    final List<String> audited = new ArrayList<>();

    final MoveLog history;
    final NodeInternals core;
    final MemberPipeline member;

    private final Relays relays;
    private final ConnectHandler connects;
    private final ApplyStage apply;

    RelayFixture() {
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
                new ManualClock(10_000),
                new Random(1),
                name -> Thread::new,
                new ThreadWorkers(name -> Thread::new),
                new SessionIds(1, 1),
                SessionPasswords.compatible(),
                new RecoveryProgress(),
                (where, cause) -> {
                    throw new AssertionError(where, cause);
                },
                AuditLog.to((failed, line) -> audited.add(line), "server"));
        core = new NodeInternals(parts, OPTIONS, EnsembleOptions.DEFAULT);
        history = (MoveLog) core.server.state().history();
        member = core.member;
        relays = core.relays;
        connects = core.connects;
        apply = core.apply();
    }

    /** A relay's connection. */
    record Relay(SilentConnection transport, ClientConnection connection) {}

    /** Returns a relay that has requested a conditional move. */
    Relay move(long sessionId) {
        return move(
                sessionId,
                new RelayConnect.Move(
                        /* cursor= */ 0, /* attempt= */ 1, 0, /* hasWatches= */ false, /* hasWrites= */ false));
    }

    Relay move(long sessionId, RelayConnect.Move move) {
        SilentConnection transport = new SilentConnection();
        ClientConnection connection = new ClientConnection(1, transport, core.replies, List.of(), 0);
        ConnectRequest request =
                Requests.connect(sessionId, core.parts.passwords().password(sessionId));
        JuteWriter frame = new JuteWriter(128);
        new RelayConnect(request, 50, null, new byte[0], move).write(frame);

        JuteReader payload = new JuteReader(frame.toByteBuffer().position(Integer.BYTES));
        ProtocolSelector.Selection selection = relays.select(connection, ConnectRequest.read(payload), payload);
        assertNull(selection.refusal());
        connects.connect(connection, selection.request());
        return new Relay(transport, connection);
    }

    /** Runs the timers as if time had passed, after a relay has read its output. */
    void runTimers(long laterMillis, Relay relay) {
        relay.transport().take(relay.transport().pendingBytes());
        relays.run(core.server.clock().monotonicMillis() + laterMillis);
    }

    boolean owns(ClientConnection connection) {
        return connection.ownsSession(member.role.term());
    }

    /** Logs and applies a transaction of the leader at this learner. */
    void commitFromLeader(long sessionId, int cxid, Txn txn) {
        TxnHeader header = core.propose.nextHeader(sessionId, cxid);
        member.replica().log(header.zxid(), Requests.record(header, txn));
        core.tasks.drain();
        apply.applyUpTo(header.zxid());
    }

    /** Commits the move that this learner has just requested. */
    void commitMove() {
        ForwardedRequest move = consensus.lastForwarded();
        commitFromLeader(move.sessionId(), move.cxid(), MoveRecords.MOVED);
    }
}
