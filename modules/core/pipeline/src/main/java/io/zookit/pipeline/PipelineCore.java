package io.zookit.pipeline;

import com.lmax.disruptor.RingBuffer;
import com.lmax.disruptor.YieldingWaitStrategy;
import io.zookit.monitoring.LimitViolations;
import io.zookit.monitoring.audit.AuditedWrites;
import io.zookit.monitoring.fourletter.ServerFacts.SnapshotAt;
import io.zookit.operation.DataLimit;
import io.zookit.operation.EventAccess;
import io.zookit.operation.Extensions;
import io.zookit.operation.RequestLimits;
import io.zookit.pipeline.auth.AccessPlugins;
import io.zookit.pipeline.connection.RequestEvent;
import io.zookit.pipeline.connection.RunQueue;
import io.zookit.pipeline.limits.ConnectRateLimiter;
import io.zookit.pipeline.limits.Limits;
import io.zookit.pipeline.limits.TokenBucket;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.memory.monitor.HeapMonitor;
import io.zookit.pipeline.session.ConnectResponder;
import io.zookit.pipeline.session.SessionTracker;
import io.zookit.pipeline.setup.ConsensusHooks;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.snapshot.SessionRecovery;
import io.zookit.pipeline.snapshot.SnapshotOptions;
import io.zookit.pipeline.snapshot.SnapshotStatistics;
import io.zookit.pipeline.snapshot.Snapshots;
import io.zookit.pipeline.stage.accept.ClientPort;
import io.zookit.pipeline.stage.apply.ApplyStage;
import io.zookit.pipeline.stage.apply.DigestLog;
import io.zookit.pipeline.stage.authenticate.AuthenticateStage;
import io.zookit.pipeline.stage.commit.CommitStage;
import io.zookit.pipeline.stage.log.DiskSpaceMonitor;
import io.zookit.pipeline.stage.log.LogEvent;
import io.zookit.pipeline.stage.log.LogGrowthCounter;
import io.zookit.pipeline.stage.log.LogQueue;
import io.zookit.pipeline.stage.log.LogStage;
import io.zookit.pipeline.stage.log.LogWaitStrategy;
import io.zookit.pipeline.stage.log.RecordRing;
import io.zookit.pipeline.stage.prepare.PrepareStage;
import io.zookit.pipeline.stage.propose.ContainerReaper;
import io.zookit.pipeline.stage.propose.OutstandingProposals;
import io.zookit.pipeline.stage.propose.ProposeStage;
import io.zookit.pipeline.stage.reply.ReadExecutor;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.stage.reply.RequestObserver;
import io.zookit.pipeline.stage.reply.ResponseRecorder;
import io.zookit.pipeline.stage.reply.ResponseSequencer;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.thread.BackgroundTasks;
import io.zookit.pipeline.thread.CycleClock;
import io.zookit.pipeline.thread.StateExecutor;
import io.zookit.pipeline.thread.StateTaskQueue;
import io.zookit.pipeline.thread.StateThread;
import io.zookit.snapshotting.Recovery;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the components that are the same on every server, each after those that it calls. A {@link Replication} is built on them, and a
 * {@link RequestPipeline} then adds the stages that take requests from clients.
 *
 * <p>Only the classes that wire a server may use this one. Every other class receives the components that it needs.
 */
public final class PipelineCore {
    private static final Logger LOG = LoggerFactory.getLogger(PipelineCore.class);

    public final PipelineParts parts;

    /** The options at startup. */
    public final PipelineOptions options;

    public final ServerContext server;
    public final AccessPlugins access;

    // Scheduling.
    public final StateThread stateThread;
    public final StateExecutor executor;
    public final StateTaskQueue tasks;
    public final CycleClock cycleClock = new CycleClock();
    public final RunQueue runQueue = new RunQueue();

    /** Runs small writes to the storage, which must not block the state thread. */
    public final BackgroundTasks bookkeeping;

    // Limits.
    public final LimitViolations violations;
    public final DataLimit dataLimit;
    public final MemoryAccount memory;
    public final HeapMonitor heap;
    public final DiskSpaceMonitor diskSpace;
    public final ConnectRateLimiter connectRate;

    // From the client.
    public final ClientPort port;
    public final AuthenticateStage authenticate;

    // To the log.
    public final LogQueue logQueue;
    public final LogStage log;
    public final OutstandingProposals proposals;
    public final PrepareStage prepare;
    public final ProposeStage propose;

    public final ContainerReaper reaper;
    public final CommitStage commit;
    public final DigestLog digests;
    public final Snapshots snapshots;

    // To the client.
    public final ReplyStage replies;
    public final ReadExecutor reads;
    public final ResponseSequencer responses;
    public final AuditedWrites audit;

    final RingBuffer<RequestEvent> requestRing;
    final RingBuffer<LogEvent> logRing;
    final RequestObserver observer;
    final AtomicInteger openConnections = new AtomicInteger();

    public PipelineCore(
            PipelineParts parts,
            PipelineOptions options,
            ServerContext server,
            Recovery.Recovered<SessionRecovery> recovered,
            AccessPlugins access,
            ConsensusHooks consensus,
            RequestObserver observer) {
        this.parts = parts;
        this.options = options;
        this.server = server;
        this.access = access;
        this.observer = observer;
        ReplicaState state = server.state();
        Limits limits = options.limits();
        stateThread = new StateThread(parts.transport(), parts.workers(), this::failed);
        executor = stateThread.executor();
        tasks = stateThread.tasks();
        bookkeeping = new BackgroundTasks(parts.workers(), "bookkeeping");

        violations = new LimitViolations(parts.clock());
        dataLimit = new DataLimit(violations);
        dataLimit.error(limits.capacityError());
        memory = new MemoryAccount(options.memory());
        LogGrowthCounter growth = new LogGrowthCounter(recovered.replayed(), recovered.replayedBytes());
        diskSpace = new DiskSpaceMonitor(parts.storage(), growth, limits.freeSpace(), state::snapshotBytes);
        connectRate = new ConnectRateLimiter(new TokenBucket(limits.connections(), parts.random()), violations);

        LogWaitStrategy logWait = new LogWaitStrategy();
        // There is one producer at a time, but not always the same thread, so the ring is for many producers.
        logRing = RingBuffer.createMultiProducer(
                LogEvent::new, Math.max(options.logRingSize(), consensus.logSlotsMin()), logWait);
        // Records that are sent to other servers outlive their append, so each needs its own array.
        RecordRing records = new RecordRing(server.role().isStandalone() ? RecordRing.BYTES : 0);
        logQueue = new LogQueue(logRing, logWait, records, parts.workers()::pause);
        log = new LogStage(
                parts.storage().log(),
                parts.consensus(),
                server.clock(),
                server.statistics().logStalls(),
                server.metrics(),
                records);
        long snapshotZxid = recovered.snapshotZxid();
        // The time of the file may have been renewed.
        SnapshotAt loaded = new SnapshotAt(
                snapshotZxid,
                Math.min(parts.storage().snapshots().completedMillis(snapshotZxid), recovered.firstReplayedMillis()));
        snapshots = new Snapshots(
                server,
                diskSpace,
                parts.storage(),
                growth,
                new Snapshots.Hooks(
                        log::requestRoll,
                        log::zxidBeforeRoll,
                        parts.repair()::releaseLog,
                        log::syncedZxid,
                        executor::schedule,
                        consensus.snapshotTaken()),
                new SnapshotStatistics(server, loaded),
                parts.workers(),
                parts.random(),
                new SnapshotOptions(options.snapshots(), options.retention(), options.digest()));
        snapshots.recoveredBlocks(recovered.fromBlocks());
        heap = new HeapMonitor(limits.sizes().heap(), state, dataLimit, memory, snapshots::retainedBytesMax);
        RequestLimits requestLimits = limits.requests(heap::watchBytesMax, violations);

        replies = new ReplyStage(
                server.statistics(),
                memory,
                violations,
                limits.requiredSchemes().contains(AuthenticateStage.SASL));
        audit = new AuditedWrites(parts.audit(), access.control());
        ResponseRecorder recorder = new ResponseRecorder(server, cycleClock, observer);
        reads = new ReadExecutor(server, access.control(), replies, recorder, memory, requestLimits);
        responses = new ResponseSequencer(state, reads, replies, recorder, memory, runQueue, audit);

        int credits = options.logRingSize() - LogQueue.SPARE_SLOTS;
        proposals = new OutstandingProposals(server, memory, credits, growth, recovered.lastZxid());
        propose = new ProposeStage(server, parts.consensus(), proposals, options.digest(), records);
        prepare = new PrepareStage(
                state,
                propose,
                access.control(),
                requestLimits,
                dataLimit,
                options.extendedTypes(),
                options.frameBytesMax(),
                consensus.reconfig());

        reaper = new ContainerReaper(server, proposals, propose, options.reaperPolicy());
        commit = new CommitStage(executor::schedule, recovered.lastZxid());
        digests = new DigestLog(options.digest());

        port = new ClientPort(parts.transport(), parts.workers());
        // The default wait strategy would acquire a monitor for each request.
        requestRing = RingBuffer.createMultiProducer(
                RequestEvent::new, options.requestRingSize(), new YieldingWaitStrategy());
        authenticate = new AuthenticateStage(
                requestRing,
                executor,
                access.schemes(),
                access.grants(),
                parts.clock(),
                options.authTimeoutMillis(),
                parts.threads().apply("auth"));
        List.of(violations, memory, heap, diskSpace, connectRate, authenticate).forEach(server.metrics()::register);
    }

    /** Creates the tracker of session timeouts, for a {@link Replication}. */
    public SessionTracker newTracker(SessionTracker.ActivityListener activity) {
        return new SessionTracker(server, parts.expiry(), activity, proposals, propose, replies);
    }

    /** Creates the writer of connect responses, for a {@link Replication}. */
    public ConnectResponder newResponder(SessionTracker tracker) {
        return new ConnectResponder(server, parts.passwords(), tracker, proposals, responses, replies);
    }

    /** Creates the APPLY stage, for a {@link Replication}. */
    public ApplyStage newApplyStage(ApplyStage.Listener listener) {
        EventAccess events = new EventAccess(access.control(), violations);
        return new ApplyStage(server, proposals, responses, listener, events, digests, parts.audit());
    }

    /**
     * Registers the operations of the extension plugins, for a {@link Replication}.
     *
     * @param announced whether clients may discover them
     */
    public Extensions newExtensions(BooleanSupplier announced) {
        AtomicBoolean failedBefore = new AtomicBoolean();
        return new Extensions(parts.extensions(), options.frameBytesMax(), announced, (name, failure) -> {
            if (failedBefore.getAndSet(true)) {
                LOG.debug("Protocol extension {} failed", name, failure);
            } else {
                LOG.warn(
                        "Protocol extension {} failed; rejecting the request. Further failures are logged at DEBUG level",
                        name,
                        failure);
            }
        });
    }

    /** Returns the number of open connections, excluding those that the server has closed. Thread-safe. */
    public int connectionCount() {
        return openConnections.get();
    }

    void reload(PipelineOptions changed) {
        Limits limits = changed.limits();
        memory.limits(changed.memory());
        dataLimit.error(limits.capacityError());
        heap.heap(limits.sizes().heap());
        connectRate.rate(limits.connections());
        RequestLimits requestLimits = limits.requests(heap::watchBytesMax, violations);
        reads.limits(requestLimits);
        prepare.limits(requestLimits);
    }

    private void failed(String where, Throwable cause) {
        logQueue.end();
        parts.fatal().stop(where, cause);
    }
}
