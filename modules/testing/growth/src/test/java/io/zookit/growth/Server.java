package io.zookit.growth;

import io.zookit.fixtures.EmptyStorageLocation;
import io.zookit.fixtures.ManualClock;
import io.zookit.integrity.DataRepair;
import io.zookit.model.ReloadReport;
import io.zookit.monitoring.RuntimeInfo;
import io.zookit.monitoring.audit.AuditLog;
import io.zookit.pipeline.Additions;
import io.zookit.pipeline.GatewayTrust;
import io.zookit.pipeline.Node;
import io.zookit.pipeline.NodeOptions;
import io.zookit.pipeline.limits.Limits;
import io.zookit.pipeline.member.state.EnsembleOptions;
import io.zookit.pipeline.member.state.SessionScope;
import io.zookit.pipeline.operator.HistoryJobs;
import io.zookit.pipeline.operator.OperatorParts;
import io.zookit.pipeline.setup.ClientAddresses;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.setup.ReaperPolicy;
import io.zookit.session.SessionIds;
import io.zookit.session.SessionPasswords;
import io.zookit.snapshotting.RecoveryProgress;
import io.zookit.snapshotting.RetentionPolicy;
import io.zookit.snapshotting.SnapshotPolicy;
import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.ConnectionHandler;
import io.zookit.spi.transport.Transport;
import io.zookit.tree.DataTree;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** A leading ensemble member with session moves, diagnostics and a storage in memory. It has no threads or sockets, and time passes only on request. */
final class Server implements Transport {
    static final int SESSION_MILLIS_MIN = 4_000;
    static final int SESSION_MILLIS_MAX = 400_000;
    static final int ELECTION_HOLD_MILLIS = 1_000;
    static final int REAPER_INTERVAL_MILLIS = 60_000;

    private static final int CLOCK_STEP_MILLIS = 500;
    private static final int RING_SLOTS = 1_024;

    final SingleVoterConsensus consensus;
    final SessionPasswords passwords = SessionPasswords.compatible();

    private final ManualClock clock = new ManualClock(0);
    private final SteppedWorkers workers = new SteppedWorkers(clock);
    private final DataRepair repair = EmptyStorageLocation.open();
    private final Node node;
    private ConnectionHandler handler;

    Server() {
        consensus = new SingleVoterConsensus(workers);
        PipelineParts parts = new PipelineParts(
                this,
                consensus,
                repair.storage(),
                repair,
                DefaultExpiry.create(),
                List.of(new AnyIdAuthScheme()),
                List.of(),
                Map.of(),
                List.of(),
                clock,
                new Random(1),
                role -> task -> {
                    // A large recovery then applies its changes on the calling thread, where they are counted.
                    throw new OutOfMemoryError("unable to create a thread for " + role);
                },
                workers,
                new SessionIds(1, 1),
                passwords,
                new RecoveryProgress(),
                (where, cause) -> {
                    throw new AssertionError(where, cause);
                },
                AuditLog.off());
        OperatorParts operators = new OperatorParts(
                "test", "dump"::equals, (dryRun, sessionId) -> ReloadReport.failed("no file"), HistoryJobs.OMITTED);
        node = new Node(parts, operators, Additions.find(), options());
        node.start(new ClientAddresses(Optional.of(Client.ADDRESS), Optional.empty(), -1));
        consensus.lead();
        work();
    }

    private static NodeOptions options() {
        PipelineOptions pipeline = new PipelineOptions(
                RING_SLOTS,
                RING_SLOTS,
                /* frameBytesMax= */ 1 << 20,
                /* bytesInFlightMax= */ 64 << 20,
                /* unreadBytesMax= */ 64 << 20,
                SESSION_MILLIS_MIN,
                SESSION_MILLIS_MAX,
                SESSION_MILLIS_MIN,
                SESSION_MILLIS_MIN,
                /* connectionsPerAddressMax= */ 0,
                /* connectionsMax= */ 0,
                SnapshotPolicy.byTransactions(Integer.MAX_VALUE),
                RetentionPolicy.KEEP_ALL,
                /* changesBytesMax= */ 64 << 20,
                /* skipAcl= */ false,
                /* extendedTypes= */ true,
                /* digest= */ true,
                new ReaperPolicy(REAPER_INTERVAL_MILLIS, Integer.MAX_VALUE, 0),
                Limits.none(),
                RuntimeInfo.UNKNOWN);
        EnsembleOptions ensemble = new EnsembleOptions(
                true,
                ELECTION_HOLD_MILLIS,
                EnsembleOptions.NEVER,
                SessionScope.GLOBAL,
                false,
                RING_SLOTS,
                Map.of(),
                true);
        return new NodeOptions(pipeline, ensemble, false, GatewayTrust.NONE);
    }

    DataTree tree() {
        return node.view().tree();
    }

    long watches() {
        return node.view().watches();
    }

    List<Long> snapshotZxids() {
        return repair.storage().snapshots().zxids();
    }

    ByteReceiver accept(Client client) {
        return handler.opened(client);
    }

    void endBatch() {
        handler.batchEnded();
    }

    /** Processes what has arrived. */
    void work() {
        endBatch();
        workers.runUntilIdle();
    }

    void pass(int millis) {
        for (int passed = 0; passed < millis; passed += CLOCK_STEP_MILLIS) {
            clock.forward(CLOCK_STEP_MILLIS);
            work();
        }
    }

    @Override
    public InetSocketAddress start(InetSocketAddress address, int backlog, ConnectionHandler connections) {
        handler = connections;
        return address;
    }

    @Override
    public void execute(Runnable task) {
        workers.execute(task);
    }

    @Override
    public void close() {}
}
