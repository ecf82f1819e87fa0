package io.zookit.pipeline;

import com.lmax.disruptor.RingBuffer;
import com.lmax.disruptor.YieldingWaitStrategy;
import io.zookit.health.WaitMessage;
import io.zookit.integrity.DataState;
import io.zookit.jobs.RunningTask;
import io.zookit.pipeline.member.peer.LowerDataLimit;
import io.zookit.pipeline.member.peer.StatusAttributes;
import io.zookit.pipeline.member.state.EnsembleOptions;
import io.zookit.pipeline.member.state.MemberAttributes;
import io.zookit.monitoring.FourLetterCommandRunner;
import io.zookit.monitoring.Inspection;
import io.zookit.monitoring.LimitViolations;
import io.zookit.monitoring.Metrics;
import io.zookit.monitoring.RuntimeInfo;
import io.zookit.monitoring.audit.AuditedWrites;
import io.zookit.monitoring.fourletter.FourLetterCommands;
import io.zookit.monitoring.fourletter.ServerFacts.SnapshotAt;
import io.zookit.monitoring.metrics.Summary;
import io.zookit.operation.DataLimit;
import io.zookit.operation.EventAccess;
import io.zookit.operation.Extensions;
import io.zookit.operation.MemberControl;
import io.zookit.operation.Operations;
import io.zookit.operation.RequestLimits;
import io.zookit.pipeline.operator.Administration;
import io.zookit.pipeline.operator.Diagnostics;
import io.zookit.pipeline.operator.EnsembleMemberFacts;
import io.zookit.pipeline.operator.GrantReload;
import io.zookit.pipeline.operator.MemberJob;
import io.zookit.pipeline.operator.MemberJobs;
import io.zookit.pipeline.operator.MemberQueries;
import io.zookit.pipeline.operator.MemberStatusReport;
import io.zookit.pipeline.operator.OperatorParts;
import io.zookit.pipeline.operator.PipelineFacts;
import io.zookit.pipeline.operator.PurgeJob;
import io.zookit.pipeline.operator.QueryExecutor;
import io.zookit.pipeline.operator.ReloadRequests;
import io.zookit.pipeline.operator.SessionlessAuthenticator;
import io.zookit.pipeline.operator.SnapshotRestorer;
import io.zookit.pipeline.auth.AccessPlugins;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.RequestEvent;
import io.zookit.pipeline.connection.RunQueue;
import io.zookit.pipeline.cycle.ClosedConnections;
import io.zookit.pipeline.cycle.SlowClients;
import io.zookit.pipeline.limits.ConnectRateLimiter;
import io.zookit.pipeline.limits.Limits;
import io.zookit.pipeline.limits.RateLimits;
import io.zookit.pipeline.limits.RateReport;
import io.zookit.pipeline.limits.TokenBucket;
import io.zookit.pipeline.memory.HeapSettings;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.memory.monitor.HeapMonitor;
import io.zookit.pipeline.memory.monitor.MemoryShedder;
import io.zookit.pipeline.memory.monitor.PoolDemand;
import io.zookit.pipeline.memory.monitor.StoredDemand;
import io.zookit.pipeline.session.ConnectResponder;
import io.zookit.pipeline.session.SessionTracker;
import io.zookit.pipeline.setup.ClientAddresses;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.snapshot.SessionRecovery;
import io.zookit.pipeline.snapshot.SnapshotOptions;
import io.zookit.pipeline.snapshot.SnapshotStatistics;
import io.zookit.pipeline.snapshot.Snapshots;
import io.zookit.pipeline.snapshot.StateLoader;
import io.zookit.pipeline.stage.accept.AcceptStage;
import io.zookit.pipeline.stage.accept.ClientPort;
import io.zookit.pipeline.stage.accept.HandshakeTimeouts;
import io.zookit.pipeline.stage.apply.ApplyStage;
import io.zookit.pipeline.stage.apply.DigestLog;
import io.zookit.pipeline.stage.authenticate.AuthenticateStage;
import io.zookit.pipeline.stage.commit.CommitStage;
import io.zookit.pipeline.stage.decode.DecodeStage;
import io.zookit.pipeline.stage.log.DiskSpaceMonitor;
import io.zookit.pipeline.stage.log.LogEvent;
import io.zookit.pipeline.stage.log.LogGrowthCounter;
import io.zookit.pipeline.stage.log.LogQueue;
import io.zookit.pipeline.stage.log.LogStage;
import io.zookit.pipeline.stage.log.LogWaitStrategy;
import io.zookit.pipeline.stage.log.RecordRing;
import io.zookit.pipeline.stage.prepare.AdmissionControl;
import io.zookit.pipeline.stage.prepare.ConnectHandler;
import io.zookit.pipeline.stage.prepare.PrepareStage;
import io.zookit.pipeline.stage.prepare.StartConditions;
import io.zookit.pipeline.stage.prepare.WriteAuthorization;
import io.zookit.pipeline.stage.propose.ContainerReaper;
import io.zookit.pipeline.stage.propose.OutstandingProposals;
import io.zookit.pipeline.stage.propose.ProposeStage;
import io.zookit.pipeline.stage.reply.ReadExecutor;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.stage.reply.ResponseRecorder;
import io.zookit.pipeline.stage.reply.ResponseSequencer;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.pipeline.state.TxnHistory;
import io.zookit.pipeline.thread.BackgroundTasks;
import io.zookit.pipeline.thread.CycleClock;
import io.zookit.pipeline.thread.CycleTimer;
import io.zookit.pipeline.thread.StateExecutor;
import io.zookit.pipeline.thread.StateTaskQueue;
import io.zookit.pipeline.thread.StateThread;
import io.zookit.snapshotting.DigestComparison;
import io.zookit.snapshotting.Recovery;
import io.zookit.snapshotting.SnapshotPolicy;
import io.zookit.spi.consensus.EnsembleFacts;
import io.zookit.spi.consensus.MembershipAnswer;
import io.zookit.spi.consensus.MembershipRequest;
import io.zookit.spi.consensus.Role;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.wire.MemberQuery.Kind;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wires one server, for both a server process and the simulator. The constructor builds each component after those that it calls, and
 * {@link RequestPipeline} runs them. The two variants, {@link StandalonePipeline} and {@link MemberPipeline}, add what only they need.
 *
 * <p>Only this package sees the components. Every other class receives those that it needs. The public methods are thread-safe.
 */
public final class Node implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Node.class);

    final PipelineParts parts;

    /** The options at startup. */
    final PipelineOptions options;

    final ServerContext server;
    final AccessPlugins access;

    // Scheduling.
    final StateThread stateThread;
    final StateExecutor executor;
    final StateTaskQueue tasks;
    final CycleTimer timer;
    final CycleClock cycleClock = new CycleClock();
    final RunQueue runQueue = new RunQueue();

    /** Runs small writes to the storage, which must not block the state thread. */
    final BackgroundTasks bookkeeping;

    // Limits.
    final LimitViolations violations;
    final DataLimit dataLimit;
    final MemoryAccount memory;
    final HeapMonitor heap;
    final PoolDemand poolDemand;
    final MemoryShedder shedder;
    final DiskSpaceMonitor diskSpace;
    final ConnectRateLimiter connectRate;

    // From the client.
    final ClientPort port;
    final AcceptStage accept;
    final DecodeStage decode;
    final AuthenticateStage authenticate;
    final RingBuffer<RequestEvent> requestRing;
    final StartConditions conditions;
    final ConnectHandler connects;
    final AdmissionControl admission;
    final WriteAuthorization authorization;

    // To the log.
    final PrepareStage prepare;
    final ProposeStage propose;
    final OutstandingProposals proposals;
    final RingBuffer<LogEvent> logRing;
    final LogQueue logQueue;
    final LogStage log;
    final CommitStage commit;
    final ContainerReaper reaper;
    final Snapshots snapshots;

    // To the client.
    final ReplyStage replies;
    final ReadExecutor reads;
    final ResponseSequencer responses;
    final HandshakeTimeouts handshakes;
    final SlowClients slowClients;
    final ClosedConnections closed;

    // The variant, and the chain.
    final Replication replication;
    final @Nullable MemberPipeline member;
    final Relays relays;
    final RequestPipeline pipeline;

    // For operators.
    final FourLetterCommandRunner commandRunner;
    final MemberQueries queries;
    final MemberJobs jobs;
    private final Inspection inspection;
    private final Administration administration;
    private final PurgeJob purge;
    private final ReloadRequests reloads;
    private final DigestLog digests;
    private final String recoveryText;
    private final Summary pauseMillis;

    /**
     * Recovers the state and builds all components without starting them. The storage must be open.
     *
     * @throws io.zookit.spi.storage.StorageException if the state cannot be recovered
     */
    public Node(PipelineParts parts, OperatorParts operators, Additions additions, NodeOptions configured) {
        this.parts = parts;
        options = configured.pipeline();
        EnsembleOptions ensemble = configured.ensemble();
        Limits limits = options.limits();
        RuntimeInfo runtime = options.runtime();

        // The state.
        SessionMoves.Provider relaySupport = additions.sessionMoves().orElse(SessionMoves.Provider.OMITTED);
        SessionMoves moves = ensemble == null ? SessionMoves.NONE : relaySupport.forMember();
        StateLoader loader = new StateLoader(parts, options, ensemble == null ? TxnHistory.NONE : moves.log());
        Recovery.Recovered<SessionRecovery> recovered = parts.repair().recover(loader::load);
        recoveryText = recovered.text();
        server = loader.context(recovered, ensemble == null ? new ServerRole() : MemberPipeline.createRole());
        ReplicaState state = server.state();
        pauseMillis = server.metrics().summary("jvm_pause_time_ms");
        access = new AccessPlugins(parts, options.skipAcl());
        Diagnostics diagnostics = additions
                .diagnostics()
                .map(provider -> provider.create(server, access.users(), runtime.serverId()))
                .orElse(Diagnostics.OMITTED);

        // The state thread.
        stateThread = new StateThread(parts.transport(), parts.workers(), this::failed);
        executor = stateThread.executor();
        tasks = stateThread.tasks();
        bookkeeping = new BackgroundTasks(parts.workers(), "bookkeeping");

        // The limits.
        violations = new LimitViolations(parts.clock());
        dataLimit = new DataLimit(violations);
        dataLimit.error(limits.capacityError());
        memory = new MemoryAccount(options.memory());
        LogGrowthCounter growth = new LogGrowthCounter(recovered.replayed(), recovered.replayedBytes());
        diskSpace = new DiskSpaceMonitor(parts.storage(), growth, limits.freeSpace(), state::snapshotBytes);
        connectRate = new ConnectRateLimiter(new TokenBucket(limits.connections(), parts.random()), violations);

        // LOG, and the snapshots.
        int logSlotsMin = ensemble == null ? 1 : ensemble.logSlotsMin();
        LogWaitStrategy logWait = new LogWaitStrategy();
        // There is one producer at a time, but not always the same thread, so the ring is for many producers.
        logRing = RingBuffer.createMultiProducer(LogEvent::new, Math.max(options.logRingSize(), logSlotsMin), logWait);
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
        SnapshotPolicy policy = ensemble == null && parts.repair().holdsMemberData()
                ? options.snapshots().forMemberDataRunningStandalone()
                : options.snapshots();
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
                        this::snapshotTaken),
                new SnapshotStatistics(server, loaded),
                parts.workers(),
                parts.random(),
                new SnapshotOptions(policy, options.retention(), options.digest()));
        snapshots.recoveredBlocks(recovered.fromBlocks());
        heap = new HeapMonitor(limits.sizes().heap(), state, dataLimit, memory, snapshots::retainedBytesMax);
        RequestLimits requestLimits = limits.requests(heap::watchBytesMax, violations);

        // REPLY.
        replies = new ReplyStage(
                server.statistics(),
                memory,
                violations,
                limits.requiredSchemes().contains(AuthenticateStage.SASL));
        AuditedWrites audit = new AuditedWrites(parts.audit(), access.control());
        ResponseRecorder recorder = new ResponseRecorder(server, cycleClock, diagnostics);
        reads = new ReadExecutor(server, access.control(), replies, recorder, memory, requestLimits);
        responses = new ResponseSequencer(state, reads, replies, recorder, memory, runQueue, audit);

        // PREPARE, PROPOSE and COMMIT.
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
                this::changeMembers);

        reaper = new ContainerReaper(server, proposals, propose, options.reaperPolicy());
        commit = new CommitStage(executor::schedule, recovered.lastZxid());
        digests = new DigestLog(options.digest());

        // The request ring, and AUTHENTICATE.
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

        // The variant.
        RelayParts relayParts =
                new RelayParts(server, replies, reads, memory, audit, access, parts.passwords(), violations);
        if (ensemble == null) {
            member = null;
            replication = new StandalonePipeline(this, recovered, configured.reconfigEnabled());
            relays = relaySupport.forStandalone(relayParts, configured.gateways());
        } else {
            member = new MemberPipeline(this, ensemble, loader, recovered, moves.log());
            replication = member;
            relays = moves.createRelays(relayParts, member, configured.gateways());
        }

        // The commands, queries, jobs and reloads of operators.
        AtomicInteger openConnections = new AtomicInteger();
        EnsembleMemberFacts memberFacts = member == null ? null : member.facts;
        PipelineFacts facts = new PipelineFacts(
                server,
                parts,
                options,
                operators.version(),
                memberFacts,
                diagnostics,
                access.control(),
                new Metrics(server.statistics(), server.metrics()),
                new MemberStatusReport(
                        options,
                        parts.repair(),
                        diskSpace,
                        heap,
                        access.control(),
                        additions.sessionMoves().isPresent()),
                proposals,
                digests,
                snapshots.statistics(),
                openConnections::get,
                new PipelineFacts.Startup(
                        parts.clock().monotonicMillis(), parts.clock().wallMillis()));
        server.metrics().register(facts);
        Consumer<Consumer<@Nullable EnsembleFacts>> ensembleFacts =
                member == null ? callback -> callback.accept(null) : member.consensus::facts;
        FourLetterCommands commands = new FourLetterCommands(operators.isEnabled());
        commandRunner = new FourLetterCommandRunner(
                facts,
                runtime,
                ensembleFacts,
                executor::schedule,
                parts.clock(),
                parts.threads().apply("words"));
        inspection = new Inspection(
                facts,
                facts.metrics(),
                runtime,
                commands.traces(),
                query -> ensembleFacts.accept(status -> tasks.addAndSchedule(() -> query.accept(status))),
                member == null ? (reset, callback) -> callback.accept(List.of()) : member.consensus::observers,
                port::bound,
                port::secure);
        SessionlessAuthenticator authenticator = new SessionlessAuthenticator(
                access.schemes(),
                access.grants(),
                options.authTimeoutMillis(),
                access.log(),
                parts.threads().apply("auth"));
        SnapshotRestorer restorer =
                new SnapshotRestorer(inspection, facts, proposals, propose, heap, memory, diskSpace);
        administration = new Administration(
                inspection, facts, access.control(), authenticator, snapshots, restorer, diskSpace, memory);
        IntConsumer retain = count -> {
            snapshots.purge(count);
            operators.history().deleteOutdatedIndexes();
        };
        purge = new PurgeJob(retain, parts.storage(), () -> administration.takeSnapshotToReclaim(true));
        MemberJob settings =
                (query, output) -> output.write(runtime.currentConfiguration().getBytes(StandardCharsets.UTF_8));
        Map<Kind, MemberJob> kinds = Map.of(
                Kind.HISTORY, operators.history(), Kind.PURGE, purge, Kind.RECLAIM, purge, Kind.SETTINGS, settings);
        jobs = new MemberJobs(kinds, parts.clock(), parts.threads().apply("job"));
        queries = new MemberQueries(
                parts.clock(),
                runtime.serverId(),
                new QueryExecutor(facts, replication.sessions(), jobs)::execute,
                member == null ? null : member.mailbox,
                tasks,
                audit);
        reloads = new ReloadRequests(operators.reloader(), parts.threads().apply("reload"), parts.random());
        MemberControl control = memberFacts == null ? MemberControl.NONE : memberFacts.controller();
        Operations operations = new Operations(control, reloads, queries, replication.extensions());

        // DECODE, ACCEPT, and the checks before a request starts.
        replication.dataBudget().own(limits.sizes().heap());
        decode = new DecodeStage(
                requestRing,
                operations,
                commands,
                relays,
                replication.largeWrites(),
                authenticate,
                server.role(),
                server.clock(),
                options.frameBytesMax(),
                memory,
                violations);
        accept = new AcceptStage(
                server, decode, replies, executor, access, relays, openConnections, options, memory, violations);
        RateLimits rates = new RateLimits(limits.rates(), access.users(), new RateReport(violations));
        admission = new AdmissionControl(limits, diskSpace, !server.role().isStandalone(), violations, rates, replies);
        authorization = new WriteAuthorization(access.control(), violations, audit);
        conditions = new StartConditions(
                runQueue,
                proposals,
                replication.sessions().tracker(),
                reads,
                replies,
                memory,
                server.clock(),
                violations,
                replication);

        // The other duties of a cycle.
        handshakes = new HandshakeTimeouts(
                accept.accepted(), options.handshakeTimeoutMillis(), commandRunner::isResponding, server.metrics());
        closed = new ClosedConnections(
                server,
                accept,
                handshakes,
                runQueue,
                conditions,
                replication.sessions(),
                replies.unread(),
                memory,
                responses,
                replication,
                diagnostics);
        connects = new ConnectHandler(server, replication.sessions(), replies, connectRate, dataLimit, options);
        slowClients = new SlowClients(
                replies.unread(),
                decode.paused(),
                runQueue,
                conditions,
                replication.sessions().tracker(),
                violations);
        StoredDemand stored = new StoredDemand(parts.storage().values(), bookkeeping::add);
        poolDemand = new PoolDemand(server, memory, stored, options.sessionTimeoutMillisMax(), bytes -> {
            heap.demand(bytes);
            replication.dataBudget().demand(bytes);
        });
        shedder = new MemoryShedder(
                memory,
                server.connections(),
                server.state().watches(),
                replies.unread(),
                heap::usedBytes,
                options.runtime()::nearlyFullHeapBytes,
                violations);
        timer = new CycleTimer(server.clock(), executor::schedule, parts.workers());
        pipeline = new RequestPipeline(this);
    }

    // ---- the components that a variant completes

    /** Creates the tracker of session timeouts. */
    SessionTracker newTracker(SessionTracker.ActivityListener activity) {
        return new SessionTracker(server, parts.expiry(), activity, proposals, propose, replies);
    }

    /** Creates the writer of connect responses. */
    ConnectResponder newResponder(SessionTracker tracker) {
        return new ConnectResponder(server, parts.passwords(), tracker, proposals, responses, replies);
    }

    /** Creates the APPLY stage. */
    ApplyStage newApplyStage(ApplyStage.Listener listener) {
        EventAccess events = new EventAccess(access.control(), violations);
        return new ApplyStage(server, proposals, responses, listener, events, digests, parts.audit());
    }

    /**
     * Registers the operations of the extension plugins.
     *
     * @param announced whether clients may discover them
     */
    Extensions newExtensions(BooleanSupplier announced) {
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

    // ---- the calls of components that are built before their receivers

    private MembershipAnswer changeMembers(MembershipRequest request, long zxid) {
        return replication.changeMembers(request, zxid);
    }

    private void snapshotTaken() {
        replication.snapshotTaken();
    }

    /** Closes a connection, so that its client continues at another member. */
    void dismiss(ClientConnection connection) {
        if (!relays.dismiss(connection)) {
            replies.disconnect(connection);
        }
    }

    private void failed(String where, Throwable cause) {
        logQueue.end();
        parts.fatal().stop(where, cause);
    }

    // ---- the lifecycle, and what the server process calls

    /**
     * Starts the threads and the consensus, then accepts clients.
     *
     * @throws io.zookit.spi.transport.TransportException if an address cannot be bound
     */
    public void start(ClientAddresses addresses) {
        pipeline.logThread.start();
        diskSpace.start(
                parts.workers(),
                executor::schedule,
                failure -> stateThread.fail("the check of the free disk space", failure));
        snapshots.start();
        timer.start();
        parts.consensus().start(replication, commit.committedZxid());
        port.start(addresses, accept);
        if (member != null) {
            MemberAttributes attributes = member.attributes;
            tasks.addAndSchedule(() -> {
                InetSocketAddress secure = port.secure().orElse(null);
                InetSocketAddress plain = port.bound().equals(secure) ? null : port.bound();
                StatusAttributes.publish(
                        attributes, plain, secure, addresses.secure().map(InetSocketAddress::getHostString));
            });
        }
    }

    /** Returns a one-line summary of the recovered state and the recovery time, for the startup log. */
    public String recoveryText() {
        return recoveryText;
    }

    /** Returns the queries of monitoring systems. */
    public Inspection inspection() {
        return inspection;
    }

    /** Returns the operations that take and restore snapshots. */
    public Administration administration() {
        return administration;
    }

    public MemberQueries queries() {
        return queries;
    }

    public PurgeJob purge() {
        return purge;
    }

    /** Returns a view of the server's state, for a simulation that runs the node step by step. */
    public StateView view() {
        return new StateView(this);
    }

    /** Returns the server's current role, as clients see it. */
    public Role role() {
        return server.role().now();
    }

    public boolean isStandalone() {
        return member == null;
    }

    /** Returns why damaged or diverged data has not been repaired yet. */
    public String repairObstacle() {
        return WaitMessage.of(parts.repair().obstacle());
    }

    /** Returns whether the server can trust its data. */
    public DataState dataState() {
        return parts.repair().state().whileServing(role() != Role.LOOKING);
    }

    /**
     * Returns the client address with the port that is actually bound. A reconfiguration may change it at runtime. Returns the TLS address if
     * the server accepts only TLS, and an unresolved address before startup.
     */
    public InetSocketAddress clientAddress() {
        return port.bound();
    }

    /** Returns the bound TLS-only client address, if any. */
    public Optional<InetSocketAddress> secureClientAddress() {
        return port.secure();
    }

    /** Returns the number of changes of the role, the membership and the set of connected sessions. */
    public long changeCount() {
        return server.role().term()
                + (member == null ? 0 : member.configNode.changeCount())
                + server.statistics().connectionChangeCount();
    }

    /** Adds a value to the metric {@code jvm_pause_time_ms}. Only one thread may call this method. */
    public void recordPause(long millis) {
        pauseMillis.add(millis);
    }

    /** Returns the running tasks of the threads that serve clients, excluding workers. */
    public List<RunningTask> runningTasks() {
        List<RunningTask> running = new ArrayList<>(accept.runningPluginCalls());
        executor.runningTask().ifPresent(running::add);
        return running;
    }

    /**
     * Returns the results of comparing digests with the leader, or empty unless this is a synchronized member.
     *
     * @throws ServerBusyException if the state thread does not respond in time
     */
    public Optional<DigestComparison.Totals> digestTotals() {
        return inspection.callOnStateThread(() -> member == null || role() == Role.LOOKING
                ? Optional.empty()
                : Optional.of(member.digests.comparison().totals()));
    }

    /**
     * Returns the data limit of another voter that would override the one in the given options.
     *
     * @throws ServerBusyException if the state thread does not respond in time
     */
    public Optional<LowerDataLimit> lowerDataLimit(NodeOptions changed) {
        HeapSettings settings = changed.pipeline().limits().sizes().heap();
        return inspection.callOnStateThread(
                () -> member == null ? Optional.empty() : member.voters.lowerLimit(settings));
    }

    /**
     * Replaces the limits, the trusted gateways and the grants between two requests, and waits until that is done. See {@link
     * GrantReload#apply} for the parameters.
     *
     * @throws ServerBusyException if the state thread does not respond in time; nothing is changed
     */
    public void reload(NodeOptions changed, Runnable replaceGrants, long requesterId) {
        diskSpace.prepare(changed.pipeline().limits().freeSpace());
        AtomicBoolean decided = new AtomicBoolean();
        try {
            inspection.callOnStateThread(() -> {
                if (decided.compareAndSet(false, true)) {
                    replaceLimits(changed.pipeline());
                    relays.reload(changed.gateways());
                    new GrantReload(access.grants(), server.connections(), replies).apply(replaceGrants, requesterId);
                }
                return true;
            });
        } catch (ServerBusyException late) {
            // The task is still queued. Cancel it, unless the state thread has already started it.
            if (decided.compareAndSet(false, true)) {
                throw late;
            }
        }
    }

    void replaceLimits(PipelineOptions changed) {
        accept.reload(changed);
        Limits limits = changed.limits();
        memory.limits(changed.memory());
        dataLimit.error(limits.capacityError());
        heap.heap(limits.sizes().heap());
        connectRate.rate(limits.connections());
        RequestLimits requestLimits = limits.requests(heap::watchBytesMax, violations);
        reads.limits(requestLimits);
        prepare.limits(requestLimits);
        replication.dataBudget().own(limits.sizes().heap());
        admission.reload(limits);
    }

    /** Makes gateways and other relays move their sessions to other members, and waits briefly until they have left. */
    public void dismissRelays() {
        if (stateThread.isStopped() || member == null || relays.count() == 0) {
            return;
        }
        CountDownLatch left = new CountDownLatch(1);
        tasks.addAndSchedule(() -> {
            member.role.draining(true);
            relays.dismissAll(left::countDown);
        });
        try {
            // A relay that is late moves when its connection closes.
            left.await(Relays.LEAVE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Stops the consensus, early in a graceful shutdown. The other members can then elect a leader while this server closes its connections.
     * Idempotent.
     */
    public void leaveEnsemble() {
        parts.consensus().close();
    }

    /** Stops all components. Unacknowledged writes may be lost. The transport must already be closed. Idempotent. */
    @Override
    public void close() {
        // The operators' threads stop last, even after a failure, and in the reverse of this order.
        try (jobs;
                commandRunner;
                reloads;
                administration) {
            stateThread.stop();
            port.close();
            timer.close();
            authenticate.close();
            parts.consensus().close();
            pipeline.logThread.close();
            snapshots.close();
            diskSpace.close();
            bookkeeping.close();
        }
    }
}
