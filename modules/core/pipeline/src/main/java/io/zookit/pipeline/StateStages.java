package io.zookit.pipeline;

import com.lmax.disruptor.RingBuffer;
import io.zookit.model.ErrorCode;
import io.zookit.monitoring.LimitViolations;
import io.zookit.monitoring.Statistics;
import io.zookit.monitoring.audit.AuditedWrites;
import io.zookit.monitoring.usage.UsageSamples;
import io.zookit.monitoring.words.ServerFacts.SnapshotAt;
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
import io.zookit.persistence.Recovery;
import io.zookit.pipeline.apply.ApplyStage;
import io.zookit.pipeline.apply.CommitStage;
import io.zookit.pipeline.arrival.AuthenticateStage;
import io.zookit.pipeline.auth.AuthLog;
import io.zookit.pipeline.auth.GuardedAuthorizer;
import io.zookit.pipeline.auth.GuardedGrant;
import io.zookit.pipeline.auth.GuardedScheme;
import io.zookit.pipeline.connection.ReplyStage;
import io.zookit.pipeline.connection.RunQueue;
import io.zookit.pipeline.ensemble.AuthorizationSupport;
import io.zookit.pipeline.ensemble.DigestReports;
import io.zookit.pipeline.ensemble.ExtensionSupport;
import io.zookit.pipeline.ensemble.MemberAttributes;
import io.zookit.pipeline.ensemble.RequestForwarder;
import io.zookit.pipeline.limits.Limits;
import io.zookit.pipeline.limits.MemoryAccount;
import io.zookit.pipeline.limits.SizeLimits;
import io.zookit.pipeline.log.DiskSpaceMonitor;
import io.zookit.pipeline.log.LogEvent;
import io.zookit.pipeline.log.LogGrowthCounter;
import io.zookit.pipeline.log.LogQueue;
import io.zookit.pipeline.log.LogStage;
import io.zookit.pipeline.log.LogWaitStrategy;
import io.zookit.pipeline.log.RecordRing;
import io.zookit.pipeline.memory.HeapMonitor;
import io.zookit.pipeline.memory.VoterBudgets;
import io.zookit.pipeline.prepare.LeaderRequestHandler;
import io.zookit.pipeline.prepare.LearnerRequestQueue;
import io.zookit.pipeline.prepare.WritePath;
import io.zookit.pipeline.propose.ProposeStage;
import io.zookit.pipeline.propose.TxnFactory;
import io.zookit.pipeline.reply.ResponseSequencer;
import io.zookit.pipeline.role.ConfigNodeUpdater;
import io.zookit.pipeline.role.ContainerReaper;
import io.zookit.pipeline.schedule.StateExecutor;
import io.zookit.pipeline.schedule.StateTaskQueue;
import io.zookit.pipeline.session.PendingConnects;
import io.zookit.pipeline.session.RelayHeartbeats;
import io.zookit.pipeline.session.RelayMoves;
import io.zookit.pipeline.session.SessionLeases;
import io.zookit.pipeline.session.SessionLifecycle;
import io.zookit.pipeline.session.SessionOwners;
import io.zookit.pipeline.session.SessionTracker;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.setup.SessionScope;
import io.zookit.pipeline.snapshot.DigestLog;
import io.zookit.pipeline.snapshot.SessionRecovery;
import io.zookit.pipeline.snapshot.SnapshotOptions;
import io.zookit.pipeline.snapshot.Snapshots;
import io.zookit.pipeline.state.MemberChannel;
import io.zookit.pipeline.state.OutstandingProposals;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.session.SessionIds;
import io.zookit.spi.ServerClock;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.IdentityGrant;
import io.zookit.spi.authorization.Authorizer;
import io.zookit.spi.consensus.EnsembleConsensus;
import io.zookit.spi.consensus.MembershipAnswer;
import io.zookit.tree.ChildListCache;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Builds the components that hold and change the server's state: the stages from PROPOSE to REPLY, the sessions and
 * the snapshots. Each component receives only what it uses, and is built after the components that it calls.
 */
final class StateStages {
    final PipelineParts parts;
    final PipelineOptions options;
    final StateExecutor executor;
    final ServerContext server;
    final StateTaskQueue tasks;
    final Map<String, AuthScheme> schemes;
    final List<IdentityGrant> grants;
    final AccessControl access;
    final UserNames users;
    final LimitViolations violations;
    final DataLimit dataLimit;
    final MemoryAccount memory;
    final DiskSpaceMonitor diskSpace;
    final RunQueue runQueue;
    final ReplyStage replies;
    final AuditedWrites audit;
    final ResponseSequencer responses;
    final RingBuffer<LogEvent> logRing;
    final LogQueue logQueue;
    final LogStage log;
    final OutstandingProposals proposals;
    final TxnFactory txnFactory;
    final ProposeStage propose;
    final ContainerReaper reaper;
    final MemberChannel channel;
    final RequestForwarder forwarder;
    final MemberAttributes attributes;
    final ExtensionSupport extensions;
    final ConfigNodeUpdater configNode;
    final VoterBudgets voterBudgets;
    final SessionOwners owners;
    final SessionLeases leases;
    final SessionTracker tracker;
    final PendingConnects pendingConnects;
    final RelayHeartbeats relays;
    final SessionLifecycle sessions;
    final WritePath writes;
    final LeaderRequestHandler leader;
    final CommitStage commit;
    final ApplyStage apply;
    final Snapshots snapshots;
    final HeapMonitor heap;

    StateStages(
            PipelineParts parts,
            PipelineOptions options,
            StateExecutor executor,
            Recovery.Recovered<SessionRecovery> recovered) {
        this.parts = parts;
        this.options = options;
        this.executor = executor;
        ServerClock clock = parts.clock();
        Limits limits = options.limits();
        SizeLimits sizes = limits.sizes();
        EnsembleConsensus ensemble = parts.consensus() instanceof EnsembleConsensus member ? member : null;
        ChildListCache childLists = new ChildListCache(sizes.childLists(), sizes.childListBytes());
        ReplicaState state = new ReplicaState(
                recovered.tree(), recovered.sessions().table(), parts.random().nextLong(), childLists);
        state.history(recovered.sessions().history());
        ServerRole role = new ServerRole(ensemble == null);
        Statistics statistics = new Statistics();
        long snapshotZxid = recovered.snapshotZxid();
        statistics.snapshotWritten(
                new SnapshotAt(snapshotZxid, parts.storage().snapshots().completedMillis(snapshotZxid)));
        server = new ServerContext(state, role, clock, statistics, ensemble);
        tasks = new StateTaskQueue(executor::schedule);

        // Access control and limits.
        AuthLog authLog = new AuthLog(clock);
        schemes = new LinkedHashMap<>();
        parts.schemes().forEach(scheme -> schemes.put(scheme.scheme(), new GuardedScheme(scheme, authLog)));
        grants = parts.grants().stream()
                .<IdentityGrant>map(grant -> new GuardedGrant(grant, authLog))
                .toList();
        Map<String, Authorizer> authorizers = new LinkedHashMap<>();
        parts.authorizers()
                .forEach((id, authorizer) -> authorizers.put(id, new GuardedAuthorizer(id, authorizer, authLog)));
        access = new AccessControl(schemes, authorizers, options.skipAcl());
        users = new UserNames(access);
        violations = new LimitViolations(clock);
        RequestLimits requestLimits = requestLimits(limits, violations);
        dataLimit = new DataLimit(violations);
        dataLimit.error(limits.capacityError());
        memory = new MemoryAccount(options.memory());
        LogGrowthCounter logGrowth = new LogGrowthCounter(recovered.replayed(), recovered.replayedBytes());
        diskSpace =
                new DiskSpaceMonitor(parts.storage(), logGrowth, limits.freeSpace(), () -> Snapshots.dataBytes(state));

        // REPLY.
        runQueue = new RunQueue();
        replies = new ReplyStage(
                statistics, memory, violations, limits.requiredSchemes().contains(AuthenticateStage.SASL));
        audit = new AuditedWrites(parts.audit(), access);
        UsageSamples usage = new UsageSamples(users, state::tree, state.watches(), clock.monotonicNanos());
        responses = new ResponseSequencer(server, access, replies, memory, runQueue, requestLimits, audit, usage);

        // LOG. There is one producer at a time, but not always the same thread, so the ring is for many producers.
        int logSlots = Math.max(
                options.logRingSize(), ensemble == null ? 1 : options.ensemble().logSlotsMin());
        LogWaitStrategy logWait = new LogWaitStrategy();
        logRing = RingBuffer.createMultiProducer(LogEvent::new, logSlots, logWait);
        // An ensemble member retains log records for learners, so each record needs its own array.
        RecordRing records = new RecordRing(ensemble == null ? RecordRing.BYTES : 0);
        logQueue = new LogQueue(logRing, logWait, records, parts.workers()::pause);
        log = new LogStage(parts.storage().log(), parts.consensus(), clock, statistics, records);

        // PROPOSE.
        proposals = new OutstandingProposals(
                server, memory, options.logRingSize() - LogQueue.SPARE_SLOTS, logGrowth, recovered.lastZxid());
        MemberChange reconfig = ensemble == null ? rejectReconfig(options.reconfigEnabled()) : ensemble::changeMembers;
        txnFactory = new TxnFactory(
                state, access, requestLimits, dataLimit, options.extendedTypes(), options.frameBytesMax(), reconfig);
        propose = new ProposeStage(server, parts.consensus(), proposals, options.digest(), records);
        reaper = new ContainerReaper(server, proposals, propose, options.reaperPolicy());

        // The other members. These components stay idle on a standalone server.
        channel = new MemberChannel(server);
        forwarder = new RequestForwarder(server, proposals, responses, parts.sessionIds());
        attributes = new MemberAttributes(own -> server.ensemble().publishAttributes(own));
        AuthorizationSupport authorization = new AuthorizationSupport(
                authorizers.keySet(), options.description().machine().serverId(), attributes);
        extensions = new ExtensionSupport(parts.extensions(), options.frameBytesMax(), role, attributes, authorization);
        configNode = new ConfigNodeUpdater(state, proposals, clock);
        voterBudgets = new VoterBudgets(
                server, options.description().machine().serverId(), attributes, dataLimit, configNode::text);
        voterBudgets.own(sizes.heap());

        // Sessions, and the writes of this server's clients and of learners.
        SessionScope scope = options.ensemble().sessionScope();
        SessionIds ids = parts.sessionIds();
        owners = new SessionOwners(server, scope, ids, parts.expiry(), proposals, propose, replies);
        leases = new SessionLeases(server, channel, owners, runQueue);
        tracker = new SessionTracker(server, parts.expiry(), leases, proposals, propose, replies);
        pendingConnects = new PendingConnects(replies, parts.passwords());
        relays = new RelayHeartbeats(server, replies, leases);
        RelayMoves moves = new RelayMoves(
                server,
                pendingConnects,
                leases,
                replies,
                extensions.extensions().extendsMultiRead());
        sessions = new SessionLifecycle(
                server, scope, ids, pendingConnects, tracker, owners, forwarder, replies, relays, moves);
        writes = new WritePath(
                role, txnFactory, propose, proposals, forwarder, responses, replies, extensions::isLeaderCapable);
        Operations forwardable = new Operations(MemberControl.NONE, extensions.extensions());
        LearnerRequestQueue learnerQueue = new LearnerRequestQueue(memory, violations);
        leader = new LeaderRequestHandler(server, proposals, propose, txnFactory, owners, forwardable, learnerQueue);

        // COMMIT and APPLY, and the digests and snapshots of the applied state.
        commit = new CommitStage(executor::schedule, recovered.lastZxid());
        DigestLog digests = new DigestLog(options.digest(), recovered.inStep());
        digests.comparison().restart(recovered.inStep(), recovered.mismatchZxid());
        digests.onDifference(difference -> DigestReports.publish(attributes, difference));
        apply = new ApplyStage(
                server, proposals, responses, sessions, new EventAccess(access, violations), digests, parts.audit());
        snapshots = new Snapshots(
                server,
                diskSpace,
                parts.storage(),
                logGrowth,
                log::requestRoll,
                log::syncedZxid,
                executor::schedule,
                parts.workers(),
                parts.random(),
                new SnapshotOptions(options.snapshots(), options.retention(), options.digest()));
        snapshots.recoveredBlocks(recovered.fromBlocks());
        heap = new HeapMonitor(sizes.heap(), state, dataLimit, memory, snapshots::retainedBytesMax);
    }

    void reload(PipelineOptions changed) {
        Limits limits = changed.limits();
        memory.limits(changed.memory());
        voterBudgets.own(limits.sizes().heap());
        heap.heap(limits.sizes().heap());
        dataLimit.error(limits.capacityError());
        RequestLimits requestLimits = requestLimits(limits, violations);
        responses.limits(requestLimits);
        txnFactory.limits(requestLimits);
    }

    private RequestLimits requestLimits(Limits limits, LimitViolations violations) {
        SizeLimits sizes = limits.sizes();
        return new RequestLimits(
                limits.watchesPerConnection(),
                limits.ephemeralsPerSession(),
                limits.enforceQuota(),
                new WatchLimits(sizes.watchBytesPerConnection(), sizes.watchBytes(), () -> heap.watchBytesMax()),
                new MultiReadLimits(sizes.multiReadOps(), sizes.multiReadBytes()),
                violations);
    }

    /** Returns the reconfiguration handler of a standalone server, which rejects every request. */
    private static MemberChange rejectReconfig(boolean reconfigEnabled) {
        ErrorCode error = reconfigEnabled ? ErrorCode.UNIMPLEMENTED : ErrorCode.RECONFIG_DISABLED;
        MembershipAnswer refusal = new MembershipAnswer.Refused(error, "this server has no ensemble");
        return (request, zxid) -> refusal;
    }
}
