package io.zookit.pipeline;

import io.zookit.model.ErrorCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.monitoring.FourLetterCommandRunner;
import io.zookit.monitoring.LimitViolations;
import io.zookit.monitoring.Metrics;
import io.zookit.monitoring.Statistics;
import io.zookit.monitoring.audit.AuditedWrites;
import io.zookit.monitoring.usage.UsageSamples;
import io.zookit.monitoring.words.FourLetterCommands;
import io.zookit.monitoring.words.TraceMask;
import io.zookit.operation.AccessControl;
import io.zookit.operation.DataLimit;
import io.zookit.operation.EventAccess;
import io.zookit.operation.MemberChange;
import io.zookit.operation.MemberControl;
import io.zookit.operation.MultiReadLimits;
import io.zookit.operation.Operations;
import io.zookit.operation.RequestLimits;
import io.zookit.operation.UserNames;
import io.zookit.operation.WatchLimits;
import io.zookit.pipeline.apply.ApplyStage;
import io.zookit.pipeline.arrival.AcceptStage;
import io.zookit.pipeline.arrival.AuthenticateStage;
import io.zookit.pipeline.arrival.ClientPort;
import io.zookit.pipeline.arrival.DecodeStage;
import io.zookit.pipeline.arrival.HandshakeTimeouts;
import io.zookit.pipeline.arrival.RequestRing;
import io.zookit.pipeline.auth.AuthLog;
import io.zookit.pipeline.auth.GuardedGrant;
import io.zookit.pipeline.auth.GuardedScheme;
import io.zookit.pipeline.commit.CommitStage;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.ReplyStage;
import io.zookit.pipeline.connection.RunQueue;
import io.zookit.pipeline.cycle.DutyCycle;
import io.zookit.pipeline.cycle.RequestIntake;
import io.zookit.pipeline.cycle.RequestScheduler;
import io.zookit.pipeline.cycle.SlowClients;
import io.zookit.pipeline.ensemble.DigestReports;
import io.zookit.pipeline.ensemble.ExtensionSupport;
import io.zookit.pipeline.ensemble.ForwardedWrites;
import io.zookit.pipeline.ensemble.LeaderRequestHandler;
import io.zookit.pipeline.ensemble.LeaderWrites;
import io.zookit.pipeline.ensemble.LearnerRequestQueue;
import io.zookit.pipeline.ensemble.MemberAttributes;
import io.zookit.pipeline.ensemble.RequestForwarder;
import io.zookit.pipeline.inspection.EnsembleMemberFacts;
import io.zookit.pipeline.inspection.PipelineFacts;
import io.zookit.pipeline.limits.ConnectRateLimiter;
import io.zookit.pipeline.limits.Limits;
import io.zookit.pipeline.limits.MemoryAccount;
import io.zookit.pipeline.limits.RateLimits;
import io.zookit.pipeline.limits.RateReport;
import io.zookit.pipeline.limits.SizeLimits;
import io.zookit.pipeline.limits.TokenBucket;
import io.zookit.pipeline.log.DiskSpaceMonitor;
import io.zookit.pipeline.log.LogGrowthCounter;
import io.zookit.pipeline.log.LogQueue;
import io.zookit.pipeline.log.LogStage;
import io.zookit.pipeline.log.RecordRing;
import io.zookit.pipeline.memory.HeapMonitor;
import io.zookit.pipeline.memory.MemoryShedder;
import io.zookit.pipeline.memory.VoterBudgets;
import io.zookit.pipeline.prepare.AdmissionControl;
import io.zookit.pipeline.prepare.PrepareStage;
import io.zookit.pipeline.prepare.RequestRouter;
import io.zookit.pipeline.prepare.StartConditions;
import io.zookit.pipeline.propose.LocalWrites;
import io.zookit.pipeline.propose.ProposeStage;
import io.zookit.pipeline.propose.TxnFactory;
import io.zookit.pipeline.propose.WritePath;
import io.zookit.pipeline.reload.LiveSettings;
import io.zookit.pipeline.reload.ReloadRequests;
import io.zookit.pipeline.reply.ResponseSequencer;
import io.zookit.pipeline.role.ConfigNodeUpdater;
import io.zookit.pipeline.role.ContainerReaper;
import io.zookit.pipeline.role.ElectionHistory;
import io.zookit.pipeline.role.MemberController;
import io.zookit.pipeline.role.ReadOnlyMode;
import io.zookit.pipeline.role.RoleTransitions;
import io.zookit.pipeline.role.StateReloader;
import io.zookit.pipeline.schedule.CycleTimer;
import io.zookit.pipeline.schedule.StateExecutor;
import io.zookit.pipeline.schedule.StateTaskQueue;
import io.zookit.pipeline.schedule.TimedTask;
import io.zookit.pipeline.session.ConnectHandler;
import io.zookit.pipeline.session.EnsembleSessionReplication;
import io.zookit.pipeline.session.EnsembleSessionResumer;
import io.zookit.pipeline.session.LocalSessions;
import io.zookit.pipeline.session.SessionLeases;
import io.zookit.pipeline.session.SessionLifecycle;
import io.zookit.pipeline.session.SessionMoves;
import io.zookit.pipeline.session.SessionReplication;
import io.zookit.pipeline.session.SessionResumer;
import io.zookit.pipeline.setup.FatalErrorHandler;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.snapshot.DigestLog;
import io.zookit.pipeline.snapshot.Recovery;
import io.zookit.pipeline.snapshot.SnapshotOptions;
import io.zookit.pipeline.snapshot.Snapshots;
import io.zookit.pipeline.state.OutstandingProposals;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.spi.ServerClock;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.IdentityGrant;
import io.zookit.spi.consensus.EnsembleConsensus;
import io.zookit.spi.consensus.MembershipAnswer;
import io.zookit.spi.consensus.Replica;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Builds and wires the stages of a pipeline and their helper components. Each component receives only what it uses, and
 * is built after the components that it calls.
 *
 * <p>The constructor builds the components that are the same on every server. {@link #standalone} or {@link #ensemble}
 * then adds the others.
 */
final class StagesBuilder {
    // The components that Pipeline starts, queries or closes.
    final AcceptStage accept;
    final AuthenticateStage authenticate;
    final ProposeStage propose;
    final LogStage log;
    final Snapshots snapshots;
    final FourLetterCommandRunner commandRunner;
    final MemberAttributes attributes;
    final ReloadRequests reloads;
    final LiveSettings live;

    private final PipelineParts parts;
    private final PipelineOptions options;
    private final ServerContext server;
    private final StateTaskQueue tasks;
    private final StateExecutor executor;
    private final RequestRing ring;
    private final LogQueue logQueue;

    private final LimitViolations violations;
    private final AccessControl access;
    private final UserNames users;
    private final MemoryAccount memory;
    private final DiskSpaceMonitor diskSpace;
    private final @Nullable MemberController controller;
    private final ExtensionSupport extensions;
    private final DataLimit dataLimit;
    private final ConfigNodeUpdater configNode;
    private final VoterBudgets voterBudgets;
    private final HeapMonitor heap;
    private final DecodeStage decode;
    private final HandshakeTimeouts handshakes;
    private final OutstandingProposals proposals;
    private final TxnFactory txnFactory;
    private final LocalWrites localWrites;
    private final CommitStage commit;
    private final DigestLog digests;
    private final ResponseSequencer responses;
    private final RunQueue runQueue = new RunQueue();
    private final ReplyStage replies;
    private final ContainerReaper reaper;
    private final PipelineFacts.StartFacts start;

    /**
     * The entry points of a complete pipeline.
     *
     * @param replica is called by the consensus
     * @param cycle is run by the state thread
     * @param facts is read by monitoring
     * @param view is read by simulations
     */
    record Result(Replica replica, DutyCycle cycle, PipelineFacts facts, StateView view) {}

    /**
     * Builds the components that are the same on every server.
     *
     * @param ring the request ring, from the transport threads to the state thread
     * @param records buffers the records that the log thread has not yet appended
     * @param recovered the result of the recovery
     */
    StagesBuilder(
            PipelineParts parts,
            PipelineOptions options,
            ServerContext server,
            StateExecutor executor,
            StateTaskQueue tasks,
            RequestRing ring,
            LogQueue logQueue,
            RecordRing records,
            Recovery.Recovered recovered) {
        this.parts = parts;
        this.options = options;
        this.server = server;
        this.executor = executor;
        this.tasks = tasks;
        this.ring = ring;
        this.logQueue = logQueue;
        ServerClock clock = parts.clock();
        ReplicaState state = server.state();
        Statistics statistics = server.statistics();
        EnsembleConsensus ensemble = parts.consensus() instanceof EnsembleConsensus member ? member : null;
        start = new PipelineFacts.StartFacts(
                clock.monotonicMillis(),
                clock.wallMillis() - clock.monotonicMillis(),
                recovered.replayed(),
                recovered.snapshotMillis(),
                recovered.tookMillis());

        // Access control and limits.
        AuthLog authLog = new AuthLog(clock);
        Map<String, AuthScheme> schemes = new LinkedHashMap<>();
        parts.schemes().forEach(scheme -> schemes.put(scheme.scheme(), new GuardedScheme(scheme, authLog)));
        List<IdentityGrant> grants = parts.grants().stream()
                .<IdentityGrant>map(grant -> new GuardedGrant(grant, authLog))
                .toList();
        access = new AccessControl(schemes, options.skipAcl());
        users = new UserNames(access);
        violations = new LimitViolations(clock);
        Limits limits = options.limits();
        RequestLimits requestLimits = requestLimits(limits, violations);
        attributes = new MemberAttributes(ensemble == null ? own -> {} : ensemble::publishAttributes);
        extensions = new ExtensionSupport(parts.extensions(), options.frameBytesMax(), server.role(), attributes);
        dataLimit = new DataLimit(violations);
        dataLimit.error(limits.capacityError());
        memory = new MemoryAccount(options.memory());
        LogGrowthCounter logGrowth = new LogGrowthCounter(recovered.replayed(), recovered.replayedBytes());
        diskSpace =
                new DiskSpaceMonitor(parts.storage(), logGrowth, limits.freeSpace(), () -> Snapshots.dataBytes(state));

        // REPLY.
        proposals = new OutstandingProposals(
                server, memory, options.logRingSize() - LogQueue.SPARE_SLOTS, logGrowth, recovered.lastZxid());
        replies = new ReplyStage(
                statistics, memory, violations, limits.requiredSchemes().contains(AuthenticateStage.SASL));
        responses = new ResponseSequencer(
                server,
                access,
                replies,
                memory,
                runQueue,
                requestLimits,
                new AuditedWrites(parts.audit(), access),
                new UsageSamples(users, state::tree, state.watches(), clock.monotonicNanos()));

        commandRunner = new FourLetterCommandRunner(
                options.description().machine(),
                ensemble == null ? callback -> callback.accept(null) : ensemble::facts,
                executor::schedule,
                clock,
                parts.threads().apply("words"));

        // ACCEPT, DECODE and AUTHENTICATE.
        authenticate = new AuthenticateStage(
                ring.ring(),
                executor,
                schemes,
                grants,
                clock,
                options.authTimeoutMillis(),
                parts.threads().apply("auth"));
        controller = ensemble == null
                ? null
                : new MemberController(server.role(), ensemble, this::connections, replies, tasks, attributes);
        reloads = new ReloadRequests(parts.threads().apply("reload"), parts.random());
        decode = new DecodeStage(
                ring.ring(),
                new Operations(controller == null ? MemberControl.NONE : controller, reloads, extensions.extensions()),
                new FourLetterCommands(options.words()),
                authenticate,
                server.role(),
                clock,
                options.frameBytesMax(),
                memory,
                violations);
        accept = new AcceptStage(
                decode, replies, executor, List.copyOf(schemes.values()), grants, clock, options, memory, violations);
        handshakes = new HandshakeTimeouts(
                accept.accepted(), options.handshakeTimeoutMillis(), commandRunner::isResponding, statistics);

        // PROPOSE.
        configNode = new ConfigNodeUpdater(state, proposals, clock);
        voterBudgets = new VoterBudgets(
                server, options.description().machine().serverId(), attributes, dataLimit, configNode::text);
        voterBudgets.own(limits.sizes().heap());
        txnFactory = new TxnFactory(
                state,
                access,
                requestLimits,
                dataLimit,
                options.extendedTypes(),
                options.frameBytesMax(),
                ensemble == null ? rejectReconfig(options.reconfigEnabled()) : ensemble::changeMembers);
        propose = new ProposeStage(server, parts.consensus(), proposals, options.digest(), records);
        localWrites = new LocalWrites(txnFactory, propose, proposals, responses);
        reaper = new ContainerReaper(server, proposals, propose, options.reaperPolicy());

        // LOG and COMMIT, and the digests and snapshots of the applied state.
        log = new LogStage(parts.storage().log(), parts.consensus(), clock, statistics, records);
        commit = new CommitStage(executor::schedule, recovered.lastZxid());
        digests = new DigestLog(options.digest(), recovered.inStep());
        digests.onDifference(difference -> DigestReports.publish(attributes, difference));
        snapshots = new Snapshots(
                server,
                diskSpace,
                parts.storage(),
                logGrowth,
                log::requestRoll,
                log::syncedZxid,
                executor::schedule,
                ensemble == null ? () -> {} : ensemble::snapshotTaken,
                parts.workers(),
                parts.random(),
                new SnapshotOptions(options.snapshots(), options.retention(), options.digest()));
        heap = new HeapMonitor(limits.sizes().heap(), state, dataLimit, memory, snapshots::retainedBytesMax);
        live = new LiveSettings(grants, accept.connections(), replies);
        live.onReload(this::reload);
    }

    private void reload(PipelineOptions changed) {
        Limits limits = changed.limits();
        accept.reload(changed);
        memory.limits(changed.memory());
        voterBudgets.own(limits.sizes().heap());
        heap.heap(limits.sizes().heap());
        dataLimit.error(limits.capacityError());
        RequestLimits requestLimits = requestLimits(limits, violations);
        responses.limits(requestLimits);
        txnFactory.limits(requestLimits);
    }

    private Collection<ClientConnection> connections() {
        return accept.connections();
    }

    private static RequestLimits requestLimits(Limits limits, LimitViolations violations) {
        SizeLimits sizes = limits.sizes();
        return new RequestLimits(
                limits.watchesPerConnection(),
                limits.ephemeralsPerSession(),
                limits.enforceQuota(),
                new WatchLimits(sizes.watchBytesPerConnection(), sizes.watchBytes()),
                new MultiReadLimits(sizes.multiReadOps(), sizes.multiReadBytes()),
                violations);
    }

    /** Returns the reconfiguration handler of a standalone server, which rejects every request. */
    private static MemberChange rejectReconfig(boolean reconfigEnabled) {
        ErrorCode error = reconfigEnabled ? ErrorCode.UNIMPLEMENTED : ErrorCode.RECONFIG_DISABLED;
        MembershipAnswer refusal = new MembershipAnswer.Refused(error, "this server has no ensemble");
        return (request, zxid) -> refusal;
    }

    /** Returns the trace mask of the four-letter commands. */
    TraceMask traceMask() {
        return decode.commands().traces();
    }

    /** Completes the pipeline of a standalone server. */
    Result standalone(CycleTimer timer) {
        Supplier<WritePath> writes = () -> localWrites;
        LocalSessions localSessions = localSessions(writes);
        SessionLifecycle sessions = sessions(localSessions, SessionReplication.standalone());
        ConnectHandler connects = connects(sessions, localSessions, sessions::resumeAtLeader, writes);
        RequestRouter router = router(sessions, localSessions, writes);
        ApplyStage apply = apply(sessions, (header, rejection) -> {});

        StartConditions conditions = conditions(sessions, connection -> false);
        List<TimedTask> backlog = List.of(slowClients(conditions, sessions));
        List<TimedTask> timers = List.of(
                sessionExpiry(sessions), reaper, handshakes, authTimeouts(), commandResponses(), heap, shedder());
        RequestIntake intake = intake(conditions, connects, router, sessions);
        return new Result(
                new StandaloneReplica(server, tasks, logQueue, commit, sessions, reaper),
                cycle(apply, backlog, intake, timers, sessions, timer, () -> false, () -> {}),
                facts(connects, localSessions, null),
                new StateView(server.state(), () -> 0, start::beganMillis));
    }

    /**
     * Completes the pipeline of an ensemble member.
     *
     * @param recovery reloads the state from the storage
     * @param fatal is notified when the consensus stops permanently
     */
    Result ensemble(
            EnsembleConsensus consensus,
            CycleTimer timer,
            ClientPort clients,
            Supplier<Recovery.Recovered> recovery,
            FatalErrorHandler fatal) {
        ReplicaState state = server.state();
        ServerRole role = server.role();
        RequestForwarder forwarder = new RequestForwarder(server, consensus, proposals, responses, parts.sessionIds());
        LeaderRequestHandler leader = new LeaderRequestHandler(
                server,
                consensus,
                proposals,
                propose,
                txnFactory,
                replies,
                parts.expiry(),
                parts.sessionIds(),
                options.ensemble().sessionScope(),
                new Operations(MemberControl.NONE, extensions.extensions()),
                new LearnerRequestQueue(memory, violations));
        WritePath leaderWrites = new LeaderWrites(localWrites, leader, forwarder);
        WritePath forwardedWrites = new ForwardedWrites(forwarder, responses, replies, extensions::isLeaderCapable);
        Supplier<WritePath> writes = () -> role.forwards() ? forwardedWrites : leaderWrites;

        LocalSessions localSessions = localSessions(writes);
        SessionLeases leases = new SessionLeases(server, consensus, runQueue);
        SessionLifecycle sessions =
                sessions(localSessions, new EnsembleSessionReplication(role, leader, forwarder, leases));
        SessionMoves moves = new SessionMoves(server, sessions, forwarder, leader, replies, parts.sessionIds());
        EnsembleSessionResumer resumer =
                new EnsembleSessionResumer(state, role, sessions, localSessions, moves, forwarder, leader, replies);
        ConnectHandler connects = connects(sessions, localSessions, resumer, writes);
        RequestRouter router = router(sessions, localSessions, writes);
        ApplyStage apply = apply(sessions, moves::applied);

        ReadOnlyMode readOnly = new ReadOnlyMode(role, options.ensemble().readOnlyAfterMillis());
        RoleTransitions roles = new RoleTransitions(
                server,
                accept.connections(),
                apply,
                proposals,
                responses,
                runQueue,
                replies,
                sessions,
                moves,
                forwarder,
                leader,
                reaper,
                readOnly,
                options.ensemble());
        StateReloader reloader =
                new StateReloader(state, consensus, roles, apply, proposals, commit, configNode, snapshots, recovery);
        ElectionHistory elections =
                new ElectionHistory(options.description().machine().serverId(), parts.clock());
        Replica replica = new EnsembleReplicaAdapter(
                parts.storage(),
                tasks,
                executor,
                logQueue,
                commit,
                apply,
                roles,
                reloader,
                configNode,
                resumer,
                leases,
                forwarder,
                leader,
                snapshots,
                attributes,
                elections,
                server.statistics().consensus(),
                clients,
                proposals.lastZxid(),
                parts.workers(),
                fatal);

        StartConditions conditions = conditions(sessions, roles::waitsForLeader);
        List<TimedTask> backlog = List.of(learnerRequests(leader), slowClients(conditions, sessions), roles);
        List<TimedTask> timers = List.of(
                leases,
                sessionExpiry(sessions),
                reaper,
                readOnly,
                voterBudgets,
                handshakes,
                authTimeouts(),
                commandResponses(),
                heap,
                shedder());
        RequestIntake intake = intake(conditions, connects, router, sessions);
        return new Result(
                replica,
                cycle(apply, backlog, intake, timers, sessions, timer, leader::hasQueued, consensus::roundEnded),
                facts(
                        connects,
                        localSessions,
                        new EnsembleMemberFacts(
                                server,
                                roles,
                                leader,
                                configNode,
                                elections,
                                Objects.requireNonNull(controller),
                                attributes,
                                voterBudgets)),
                new StateView(state, () -> forwarder.waiting() + moves.waiting(), roles::sinceMillis));
    }

    private LocalSessions localSessions(Supplier<WritePath> writes) {
        return new LocalSessions(
                server, options.ensemble().sessionScope(), parts.expiry(), parts.sessionIds(), writes, replies);
    }

    private SessionLifecycle sessions(LocalSessions localSessions, SessionReplication replication) {
        return new SessionLifecycle(
                server,
                localSessions,
                replication,
                proposals,
                propose,
                responses,
                replies,
                parts.expiry(),
                parts.passwords());
    }

    private ConnectHandler connects(
            SessionLifecycle sessions,
            LocalSessions localSessions,
            SessionResumer resumer,
            Supplier<WritePath> writes) {
        ConnectRateLimiter rateLimiter =
                new ConnectRateLimiter(new TokenBucket(options.limits().connections(), parts.random()), violations);
        live.onReload(changed -> rateLimiter.rate(changed.limits().connections()));
        return new ConnectHandler(
                server,
                sessions,
                localSessions,
                resumer,
                writes,
                replies,
                parts.sessionIds(),
                parts.passwords(),
                rateLimiter,
                dataLimit,
                options);
    }

    private RequestRouter router(SessionLifecycle sessions, LocalSessions localSessions, Supplier<WritePath> writes) {
        RateLimits rates = new RateLimits(options.limits().rates(), users, new RateReport(violations));
        AdmissionControl admission = new AdmissionControl(
                options.limits(), diskSpace, !server.role().isStandalone(), violations, rates, replies);
        live.onReload(changed -> admission.reload(changed.limits()));
        return new RequestRouter(server.role(), sessions, admission, localSessions, writes, responses);
    }

    private StartConditions conditions(SessionLifecycle sessions, Predicate<ClientConnection> waitsForLeader) {
        return new StartConditions(
                runQueue,
                proposals,
                sessions,
                responses,
                replies.unread(),
                memory,
                parts.clock(),
                violations,
                waitsForLeader);
    }

    private ApplyStage apply(SessionLifecycle sessions, BiConsumer<TxnHeader, Txn.Rejected> rejectionListener) {
        return new ApplyStage(
                server,
                proposals,
                responses,
                sessions,
                rejectionListener,
                new EventAccess(access, violations),
                digests,
                parts.audit());
    }

    private RequestIntake intake(
            StartConditions conditions, ConnectHandler connects, RequestRouter router, SessionLifecycle sessions) {
        PrepareStage prepare = new PrepareStage(conditions, connects, router, responses, replies, memory, violations);
        RequestScheduler scheduler = new RequestScheduler(runQueue, conditions, prepare, parts.clock());
        return new RequestIntake(
                server,
                ring,
                accept,
                decode,
                runQueue,
                scheduler,
                conditions,
                commandRunner,
                sessions,
                replies.unread(),
                memory,
                proposals);
    }

    private DutyCycle cycle(
            ApplyStage apply,
            List<TimedTask> backlog,
            RequestIntake intake,
            List<TimedTask> timers,
            SessionLifecycle sessions,
            CycleTimer timer,
            BooleanSupplier hasLearnerRequests,
            Runnable ended) {
        return new DutyCycle(
                parts.clock(),
                tasks,
                commit,
                apply,
                backlog,
                intake,
                timers,
                sessions,
                responses,
                diskSpace,
                logQueue,
                replies,
                snapshots,
                timer,
                hasLearnerRequests,
                ended);
    }

    private SlowClients slowClients(StartConditions conditions, SessionLifecycle sessions) {
        return new SlowClients(replies.unread(), decode.paused(), runQueue, conditions, sessions, violations);
    }

    /** Returns the task that expires sessions. All requests that arrived before the cycle have counted as activity by then. */
    private static TimedTask sessionExpiry(SessionLifecycle sessions) {
        return TimedTask.of(sessions::expire, now -> sessions.nextDeadlineMillis());
    }

    private TimedTask learnerRequests(LeaderRequestHandler leader) {
        return TimedTask.of(
                now -> leader.processQueued(),
                now -> leader.hasQueued() && proposals.hasCredit() ? now : Long.MAX_VALUE);
    }

    private TimedTask shedder() {
        return new MemoryShedder(
                memory,
                accept.connections(),
                server.state().watches(),
                replies.unread(),
                options.description().machine()::nearlyFullHeapBytes,
                violations);
    }

    private TimedTask authTimeouts() {
        return TimedTask.of(now -> authenticate.denyTimedOut(now, replies), now -> authenticate.nextDeadlineMillis());
    }

    private TimedTask commandResponses() {
        return TimedTask.of(now -> commandRunner.continueResponses(), commandRunner::nextDeadlineMillis);
    }

    private PipelineFacts facts(
            ConnectHandler connects, LocalSessions localSessions, @Nullable EnsembleMemberFacts ensemble) {
        return new PipelineFacts(
                options,
                parts,
                server.state(),
                server.role(),
                accept,
                authenticate,
                connects,
                localSessions,
                proposals,
                digests,
                diskSpace,
                heap,
                responses.usage(),
                ensemble,
                server.statistics(),
                new Metrics(server.statistics(), violations),
                start);
    }
}
