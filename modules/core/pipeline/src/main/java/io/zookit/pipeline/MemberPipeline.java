package io.zookit.pipeline;

import io.zookit.health.MemberStatus.Digest;
import io.zookit.integrity.DataRepair;
import io.zookit.pipeline.member.digest.ComparisonRequests;
import io.zookit.pipeline.member.digest.DivergenceMonitor;
import io.zookit.pipeline.member.digest.LeaderDigests;
import io.zookit.pipeline.member.forward.RequestForwarder;
import io.zookit.pipeline.member.largewrite.LargeWritePermit;
import io.zookit.pipeline.member.peer.AuthorizationSupport;
import io.zookit.pipeline.member.peer.ConfigNodeUpdater;
import io.zookit.pipeline.member.peer.DigestReports;
import io.zookit.pipeline.member.peer.ExtensionSupport;
import io.zookit.pipeline.member.peer.MemberMailbox;
import io.zookit.pipeline.member.peer.SharedSettings;
import io.zookit.pipeline.member.peer.StatusAttributes;
import io.zookit.pipeline.member.peer.StoredVoterLimits;
import io.zookit.pipeline.member.peer.VoterBudgets;
import io.zookit.pipeline.member.role.ElectionHistory;
import io.zookit.pipeline.member.role.ReadOnlyMode;
import io.zookit.pipeline.member.role.RoleTransitions;
import io.zookit.pipeline.member.role.StateReloader;
import io.zookit.pipeline.member.role.WaitReport;
import io.zookit.pipeline.member.secret.PasswordRollback;
import io.zookit.pipeline.member.secret.SecretDistribution;
import io.zookit.pipeline.member.secret.StoredSecret;
import io.zookit.pipeline.member.session.ConnectionRetention;
import io.zookit.pipeline.member.session.MemberSessions;
import io.zookit.pipeline.member.session.SessionLeases;
import io.zookit.pipeline.member.session.SessionOwners;
import io.zookit.pipeline.member.state.EnsembleOptions;
import io.zookit.pipeline.member.state.MemberAttributes;
import io.zookit.pipeline.member.state.MemberChannel;
import io.zookit.pipeline.member.state.MemberContext;
import io.zookit.pipeline.member.state.MemberRole;
import io.zookit.pipeline.member.state.MoveLog;
import io.zookit.pipeline.member.write.LeaderRequestHandler;
import io.zookit.pipeline.member.write.LearnerRequestQueue;
import io.zookit.model.Check;
import io.zookit.model.ErrorCode;
import io.zookit.monitoring.ConsensusMetrics;
import io.zookit.operation.Extensions;
import io.zookit.operation.MemberControl;
import io.zookit.operation.Operations;
import io.zookit.operation.Request;
import io.zookit.operation.RequestBody;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.operator.EnsembleMemberFacts;
import io.zookit.pipeline.operator.MemberController;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.PendingTxn;
import io.zookit.pipeline.memory.monitor.DataBudget;
import io.zookit.pipeline.session.ConnectResponder;
import io.zookit.pipeline.session.SessionTracker;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.snapshot.SessionRecovery;
import io.zookit.pipeline.snapshot.StateLoader;
import io.zookit.pipeline.stage.apply.ApplyStage;
import io.zookit.pipeline.stage.commit.CommitStage;
import io.zookit.pipeline.stage.decode.LargeWriteGate;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.pipeline.thread.TimedTask;
import io.zookit.session.EnsemblePasswords;
import io.zookit.session.SessionIds;
import io.zookit.snapshotting.Recovery;
import io.zookit.snapshotting.SnapshotPreloader;
import io.zookit.spi.consensus.ConsensusEvent;
import io.zookit.spi.consensus.EnsembleConsensus;
import io.zookit.spi.consensus.EnsembleReplica;
import io.zookit.spi.consensus.MembershipAnswer;
import io.zookit.spi.consensus.MembershipRequest;
import io.zookit.spi.consensus.ReplicaEvent;
import io.zookit.spi.consensus.ReplicaEvent.ClientAddressChanged;
import io.zookit.spi.consensus.ReplicaEvent.DataIncomplete;
import io.zookit.spi.consensus.ReplicaEvent.ElectionStarted;
import io.zookit.spi.consensus.ReplicaEvent.FencingEnabled;
import io.zookit.spi.consensus.ReplicaEvent.Forwarded;
import io.zookit.spi.consensus.ReplicaEvent.MembersReported;
import io.zookit.spi.consensus.ReplicaEvent.MembershipChanged;
import io.zookit.spi.consensus.ReplicaEvent.Message;
import io.zookit.spi.consensus.ReplicaEvent.OutageShared;
import io.zookit.spi.consensus.ReplicaEvent.Proposed;
import io.zookit.spi.consensus.ReplicaEvent.Reload;
import io.zookit.spi.consensus.ReplicaEvent.RepairRefused;
import io.zookit.spi.consensus.ReplicaEvent.Replay;
import io.zookit.spi.consensus.ReplicaEvent.RequestReceived;
import io.zookit.spi.consensus.ReplicaEvent.ResponseReceived;
import io.zookit.spi.consensus.ReplicaEvent.Revalidated;
import io.zookit.spi.consensus.ReplicaEvent.RevalidationRequested;
import io.zookit.spi.consensus.ReplicaEvent.RoleChanged;
import io.zookit.spi.consensus.ReplicaEvent.SnapshotWanted;
import io.zookit.spi.consensus.ReplicaEvent.Stopped;
import io.zookit.spi.consensus.ReplicaEvent.Synced;
import io.zookit.spi.consensus.ReplicaEvent.SynchronizationStarted;
import io.zookit.spi.consensus.ReplicaEvent.Touched;
import io.zookit.spi.consensus.ReplicaEvent.Truncated;
import io.zookit.spi.consensus.ReplicaEvent.Waiting;
import io.zookit.spi.consensus.Role;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.wire.JoinFailure;
import io.zookit.wire.TxnCodec;
import io.zookit.wire.WaitReason;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The part of the {@link RequestPipeline} that only an ensemble member has. A write at a learner takes these steps:
 *
 * <ol>
 *   <li>On the learner, {@link #write} forwards it to the leader.
 *   <li>On the leader, {@link #onEvent} receives it as {@link Forwarded}. {@link #continueRequests} prepares and proposes it.
 *   <li>On every member, the consensus passes the transaction to {@link #log}. On the learner, {@link #onEvent} also receives it as {@link
 *       Proposed}, and matches it to the waiting request.
 *   <li>When a quorum has logged it, the consensus calls {@link #committed}. The next cycle applies it, and the learner responds.
 * </ol>
 *
 * <p>Between these steps, the write is in the consensus plugin, which this module cannot link to. Every call to {@link #consensus} continues in
 * {@code io.zookit.replication.EnsembleMember}.
 *
 * <p>Each section of this class states its thread. The consensus calls from one thread at a time.
 */
public final class MemberPipeline implements Replication, EnsembleReplica {
    /** The heap of a queued transaction, in addition to its record. */
    private static final int TASK_BYTES = 96;

    // What session moves use.
    public final MemberRole role;
    public final SessionLeases leases;
    public final ConnectResponder responder;

    // The request path.
    private final Node node;
    final EnsembleConsensus consensus;
    final MemberSessions sessions;
    final SessionOwners owners;
    final RequestForwarder forwarder;
    final LeaderRequestHandler leader;
    final ApplyStage apply;
    private final CommitStage commit;
    private final InlineDispatchPolicy dispatch;
    private final LargeWritePermit largeWrites;

    // Roles.
    final RoleTransitions roles;
    private final ConnectionRetention retention;
    private final ReadOnlyMode readOnly;
    private final StateReloader reloader;
    private final SnapshotPreloader preloader;
    private final long recoveredSnapshotZxid;

    // What the members exchange besides transactions.
    final MemberChannel channel;
    final MemberAttributes attributes;
    final ConfigNodeUpdater configNode;
    final MemberMailbox mailbox;
    final VoterBudgets voters;
    final LeaderDigests digests;
    private final TimedTask divergence;
    private final ExtensionSupport extensions;

    /** Absent on a shadow, whose sessions are its own. */
    private final @Nullable SecretDistribution secret;

    // For operators.
    final EnsembleMemberFacts facts;
    private final ElectionHistory elections;
    private final WaitReport waitReport;
    private final ConsensusMetrics consensusMetrics;
    private final CommitLatency commitLatency;

    /** The size of the received transactions at which a learner stops reading until the state thread has charged them. */
    private final long unchargedBytesMax;

    // The total size of the transactions from leaders, and the part that the state thread has taken.
    private long receivedBytes;
    private final AtomicLong takenBytes = new AtomicLong();

    /** The role of the consensus. {@link #role} follows it on the state thread. */
    private Role consensusRole = Role.LOOKING;

    /** Set by the state thread when it has processed the end of that role. */
    private volatile boolean roleEnded;

    /** The number of transactions that were delivered as {@link Proposed}, and that {@link #log} has not received yet. */
    private int deferred;

    /** Set on the state thread by {@link FencingEnabled}, for the next role. */
    private OptionalLong previousEpoch = OptionalLong.empty();

    // ---- the requests of this server's clients, on the state thread

    @Override
    public void write(ClientConnection connection, WriteRequest<?> request) {
        Request filtered = sessions.filter(connection, request);
        RequestBody body = request.body();
        if (!filtered.needsLeader()) {
            respondHere(connection, filtered);
        } else if (role.readsOnly()) {
            respondHere(connection, request.refused(ErrorCode.NOT_READ_ONLY));
        } else if (!role.forwards()) {
            node.prepare.prepare(connection, request, connection.protocol().cxid(request.xid()));
        } else if (body == null) {
            // An Apache ZooKeeper leader would respond to a malformed write with a transaction that has no new zxid.
            respondHere(connection, request.refused(ErrorCode.MARSHALLING_ERROR));
        } else if (body.usesExtension() && !extensions.isLeaderCapable()) {
            node.replies.disconnect(connection);
            node.responses.done(connection, request);
        } else {
            forwarder.forward(connection, request);
        }
    }

    /** Even the leader waits, until a quorum has confirmed its leadership. A shadow sends nothing to the leader. */
    @Override
    public void sync(ClientConnection connection, Request request) {
        if (sessions.isShadow()) {
            respondHere(connection, request);
        } else if (role.readsOnly()) {
            respondHere(connection, request.refused(ErrorCode.NOT_READ_ONLY));
        } else {
            forwarder.sync(connection, request);
        }
    }

    @Override
    public MembershipAnswer changeMembers(MembershipRequest request, long zxid) {
        return consensus.changeMembers(request, zxid);
    }

    private void respondHere(ClientConnection connection, Request request) {
        node.responses.respondOrQueue(connection, request);
    }

    @Override
    public boolean holdsRequests(ClientConnection connection) {
        return retention.waitsForLeader(connection)
                || (connection.session() == null && secret != null && secret.holdsConnects());
    }

    @Override
    public boolean pollInterruption() {
        return retention.pollElection();
    }

    // ---- LOG and COMMIT, on the thread of the consensus

    /** Publishes a transaction to the log ring, whose handler is {@link io.zookit.pipeline.stage.log.LogStage#onEvent}. */
    @Override
    public void log(long zxid, byte[] record) {
        if (deferred > 0) {
            deferred--;
        } else {
            admit(zxid, record);
        }
        node.logQueue.publishNow(zxid, record);
        if (!dispatch.reportsCycleEnd()) {
            node.logQueue.wakeLogThread();
        }
    }

    /** Checks a new transaction. A learner also passes it to the state thread, which on the leader has created it. */
    private void admit(long zxid, byte[] record) {
        Check.state(TxnCodec.zxid(record) == zxid, "a record contains another zxid than its proposal");
        commit.logging(zxid);
        if (consensusRole != Role.LEADING) {
            long before = receivedBytes;
            if (before - takenBytes.get() > unchargedBytesMax) {
                node.executor.schedule();
                node.stateThread.await(() -> takenBytes.get() == before);
            }
            receivedBytes = before + TASK_BYTES + record.length;
            enqueue(new Proposed(zxid, record));
        }
    }

    /** Raises the committed zxid, and requests a cycle, which continues in {@link RequestPipeline#applyCommitted}. */
    @Override
    public void committed(long zxid) {
        long transactions = zxid - commit.committedZxid();
        commit.reached(zxid);
        dispatch.announce(transactions);
    }

    @Override
    public void roundEnded() {
        node.logQueue.wakeLogThread();
        dispatch.consensusCycleEnded();
    }

    // ---- the arrival of events, on the thread of the consensus

    /** Does what cannot wait, and queues the event for {@link #onEvent} if it concerns the state. */
    @Override
    public void handle(ReplicaEvent event) {
        switch (event) {
            case Message _ -> {
                enqueue(event);
                dispatch.announce(1);
            }
            case Proposed proposed -> {
                deferred++;
                admit(proposed.zxid(), proposed.record());
            }
            case FencingEnabled _ -> enqueue(event);
            case RoleChanged change -> changeRole(change);
            case Truncated truncated -> {
                commit.truncated(truncated.lastKeptZxid());
                schedule(event);
            }
            case ElectionStarted election -> {
                elections.started(election.reason());
                scheduleForReadOnlyMode(event);
            }
            case SynchronizationStarted _, DataIncomplete _ -> scheduleForReadOnlyMode(event);
            case Waiting wait ->
                waitReport.update(WaitReason.parse(wait.reason())
                        .orElse(WaitReason.ELECTING)
                        .with(wait.detail())
                        .withLogDetail(wait.logDetail())
                        .withJoinFailure(JoinFailure.parse(wait.cause())));
            case RepairRefused refusal -> node.parts.repair().leaderRejected(refusal.reason());
            case ClientAddressChanged change -> node.port.moveTo(change.address());
            case Stopped stop -> node.stateThread.fail("the consensus", new ConsensusStoppedException(stop.reason()));
            default -> schedule(event);
        }
    }

    /**
     * When a role ends, waits until the state thread has ended it too. Every call that the state thread made to the consensus in the old role
     * is then queued before any event that could start a new role. The caller may be the state thread itself, at the end of its cycle.
     */
    private void changeRole(RoleChanged change) {
        Role before = consensusRole;
        consensusRole = change.role();
        if (change.role() != Role.LOOKING) {
            elections.ended(change.epoch(), change.role() == Role.LEADING);
            waitReport.clear();
            node.snapshots.resume();
            schedule(change);
        } else if (before != Role.LOOKING) {
            roleEnded = false;
            schedule(change);
            node.snapshots.suspend();
            node.stateThread.await(() -> roleEnded);
        }
    }

    private void scheduleForReadOnlyMode(ReplicaEvent event) {
        if (readOnly.isEnabled()) {
            schedule(event);
        }
    }

    private void schedule(ReplicaEvent event) {
        enqueue(event);
        node.executor.schedule();
    }

    /** Queues an event for the start of the next cycle, without scheduling one. */
    private void enqueue(ReplicaEvent event) {
        long committedZxid = commit.committedZxid();
        node.tasks.add(() -> onEvent(event, committedZxid));
    }

    // ---- the events, on the state thread

    /** @param committedZxid the newest commit that preceded the event */
    private void onEvent(ReplicaEvent event, long committedZxid) {
        switch (event) {
            case Forwarded forwarded -> leader.requested(forwarded.learner(), forwarded.request());
            case Proposed proposed -> {
                takenBytes.setRelease(takenBytes.get() + TASK_BYTES + proposed.record().length);
                if (node.proposals.exceedMemory()) {
                    // The queue may not run empty during a long synchronization.
                    apply.applyUpTo(committedZxid);
                }
                forwarder.logged(proposed.zxid(), proposed.record());
            }
            case Synced _ -> {
                apply.applyUpTo(committedZxid);
                if (forwarder.synced()) {
                    retention.firstSyncCompleted();
                }
            }
            case Touched touched -> owners.touched(touched.sessions());
            case RevalidationRequested check -> {
                apply.applyUpTo(committedZxid);
                leader.revalidate(check.learner(), check.sessionId(), check.timeoutMillis());
            }
            case Revalidated result -> {
                apply.applyUpTo(committedZxid);
                sessions.revalidated(result.sessionId(), result.valid());
            }
            case RequestReceived received -> channel.requestReceived(received.learner(), received.request());
            case ResponseReceived received -> channel.responseReceived(received.response());
            case FencingEnabled fencing -> {
                previousEpoch = OptionalLong.of(fencing.previousEpoch());
                // A shadow sends no request to the leader.
                channel.opened(sessions.isShadow() ? Set.of() : fencing.channelTypes());
            }
            case RoleChanged change
            when change.role() == Role.LOOKING -> {
                roles.end(committedZxid, commit.loggedZxid());
                roleEnded = true;
                roles.awaitLeader();
            }
            case RoleChanged change -> beginRole(change.role(), change.epoch(), committedZxid);
            case Reload _ -> reloader.reload();
            case Truncated truncated -> reloader.truncated(truncated.lastKeptZxid());
            case Replay replay -> roles.replay(replay.zxid());
            case SnapshotWanted wanted -> {
                long zxid = wanted.atLeastZxid();
                wanted.fallback()
                        .ifPresentOrElse(
                                fallback -> node.snapshots.request(zxid, fallback), () -> node.snapshots.request(zxid));
            }
            case MembershipChanged change -> configNode.changed(change.text());
            case MembersReported reported -> attributes.reported(reported.members());
            case ElectionStarted _ -> roles.electionStarted();
            case SynchronizationStarted _ -> roles.synchronizationStarted();
            case DataIncomplete _ -> roles.dataIncomplete();
            case OutageShared outage -> retention.outageShared(outage.shared());
            case Waiting _, RepairRefused _, ClientAddressChanged _, Stopped _ ->
                throw new IllegalStateException("not an event for the state thread: " + event);
        }
    }

    private void beginRole(Role next, long epoch, long committedZxid) {
        roles.begin(next, epoch, committedZxid, previousEpoch);
        previousEpoch = OptionalLong.empty();
        configNode.roleStarted();
        if (secret != null) {
            secret.roleStarted();
        }
        if (next == Role.LEADING) {
            StatusAttributes.publishLeadership(attributes, epoch);
        }
    }

    // ---- APPLY, on the state thread

    private void applied(PendingTxn write, long wallMillis) {
        commitLatency.add(wallMillis - write.header().timeMillis(), role.leads());
        digests.applied(write, node.server.state().tree());
        sessions.applied(write.header(), write.txn(), write.connection());
    }

    // ---- the duties of each cycle, on the state thread

    /** A learner's request must see every transaction that was committed before it was sent. */
    @Override
    public boolean mustApplyAll() {
        return leader.hasQueued();
    }

    @Override
    public void continueRequests(long nowMillis) {
        leader.processQueued();
        retention.run(nowMillis);
        if (secret != null) {
            secret.run(nowMillis);
        }
    }

    @Override
    public void runTimers(long nowMillis) {
        leases.run(nowMillis);
        sessions.tracker().run(nowMillis);
        node.reaper.run(nowMillis);
        readOnly.run(nowMillis);
        voters.run(nowMillis);
        divergence.run(nowMillis);
        mailbox.run(nowMillis);
        largeWrites.run(nowMillis);
    }

    @Override
    public long nextDeadlineMillis(long nowMillis) {
        long next = leader.nextDeadlineMillis(nowMillis);
        next = Math.min(next, retention.nextDeadlineMillis(nowMillis));
        if (secret != null) {
            next = Math.min(next, secret.nextDeadlineMillis(nowMillis));
        }
        next = Math.min(next, leases.nextDeadlineMillis(nowMillis));
        next = Math.min(next, sessions.tracker().nextDeadlineMillis(nowMillis));
        next = Math.min(next, node.reaper.nextDeadlineMillis(nowMillis));
        next = Math.min(next, readOnly.nextDeadlineMillis(nowMillis));
        next = Math.min(next, voters.nextDeadlineMillis(nowMillis));
        next = Math.min(next, divergence.nextDeadlineMillis(nowMillis));
        next = Math.min(next, mailbox.nextDeadlineMillis(nowMillis));
        return Math.min(next, largeWrites.nextDeadlineMillis(nowMillis));
    }

    @Override
    public void cycleEnded() {
        consensus.roundEnded();
    }

    // ---- the storage and the facts that the consensus uses

    @Override
    public Storage storage() {
        return node.parts.storage();
    }

    @Override
    public long recoveredSnapshotZxid() {
        return recoveredSnapshotZxid;
    }

    @Override
    public boolean hasLogRoom() {
        return node.logQueue.hasRoom();
    }

    @Override
    public boolean reserveBacklog(long bytes) {
        return node.memory.reserveBacklog(bytes);
    }

    @Override
    public void afterLog(Runnable work) {
        node.logQueue.publishNow(work);
    }

    @Override
    public void storageFailed() {
        node.log.discardTransactions();
    }

    @Override
    public void inBackground(Runnable work) {
        node.bookkeeping.add(work);
    }

    @Override
    public Optional<SnapshotWriter> preload(long zxid) {
        return preloader.begin(zxid);
    }

    @Override
    public boolean maySetDataAside() {
        return node.parts.repair().maySetAside();
    }

    @Override
    public void setDataAside() {
        try {
            var _ = node.parts.repair().setAside();
        } catch (StorageException failure) {
            if (!node.parts.repair().state().awaitsRepair()) {
                throw failure;
            }
        }
    }

    @Override
    public Set<Integer> channelTypes() {
        return channel.servedTypes();
    }

    @Override
    public Map<String, String> initialAttributes() {
        return attributes.own();
    }

    @Override
    public void measured(String metric, String key, long value) {
        consensusMetrics.add(metric, key, value);
    }

    @Override
    public void snapshotTaken() {
        consensus.handle(new ConsensusEvent.SnapshotTaken());
    }

    // ---- the components that the rest of the pipeline uses

    @Override
    public ApplyStage apply() {
        return apply;
    }

    @Override
    public MemberSessions sessions() {
        return sessions;
    }

    @Override
    public Extensions extensions() {
        return extensions.extensions();
    }

    @Override
    public DataBudget dataBudget() {
        return voters;
    }

    @Override
    public LargeWriteGate largeWrites() {
        return largeWrites.gate();
    }

    /** Returns whether the leader logs reconnects and checks conditional moves. Call only on the state thread. */
    public boolean leaderChecksMoves() {
        return role.fencesSessions() && !StatusAttributes.leaderRefusesMoves(attributes.reports(), role);
    }

    /** Returns the number of clients that wait for a response from the leader. */
    int waitingClients() {
        return forwarder.waiting() + sessions.pendingConnects();
    }

    /** Returns the {@link LeaderDigests#status}, or {@code null} while the data is not trusted. Call only on the state thread. */
    private @Nullable Digest digestStatus() {
        return node.parts.repair().state().whileServing(role.serves()).isTrusted()
                ? digests.status(role.leads())
                : null;
    }

    // ---- construction

    /** Creates a member's role. The return type keeps a standalone server from loading {@link MemberRole}. */
    static ServerRole createRole() {
        return new MemberRole();
    }

    /**
     * Builds the components that only a member has, each after those that it calls.
     *
     * @param node has built the components up to COMMIT and REPLY
     * @param moves the history of the node's state
     */
    MemberPipeline(
            Node node,
            EnsembleOptions options,
            StateLoader loader,
            Recovery.Recovered<SessionRecovery> recovered,
            MoveLog moves) {
        this.node = node;
        PipelineParts parts = node.parts;
        role = (MemberRole) node.server.role();
        consensus = (EnsembleConsensus) parts.consensus();
        MemberContext server =
                new MemberContext(node.server.state(), role, parts.clock(), node.server.metrics(), consensus);
        long serverId = node.options.runtime().serverId();

        channel = new MemberChannel(server);
        attributes = new MemberAttributes(consensus::publishAttributes);
        if (!moves.checksMoves()) {
            StatusAttributes.publishRefusesMoves(attributes);
        }
        AuthorizationSupport authorization =
                new AuthorizationSupport(parts.authorizers().keySet(), attributes);
        SharedSettings sharedSettings = new SharedSettings(options.sharedSettings(), attributes);
        extensions = new ExtensionSupport(node::newExtensions, role, attributes, authorization);
        configNode = new ConfigNodeUpdater(server.state(), node.proposals, server.clock());
        voters = new VoterBudgets(
                server,
                serverId,
                attributes,
                node.dataLimit,
                configNode::text,
                new StoredVoterLimits(parts.storage().values(), node.bookkeeping::add));
        mailbox = new MemberMailbox(server, channel, attributes, serverId);
        largeWrites = new LargeWritePermit(server, channel, node.memory, serverId);
        secret = parts.passwords() instanceof EnsemblePasswords passwords
                ? new SecretDistribution(
                        server,
                        serverId,
                        channel,
                        attributes,
                        configNode,
                        passwords,
                        new StoredSecret(parts.storage(), node.bookkeeping, node.tasks, server.clock()),
                        new PasswordRollback(server, passwords, node.server.connections(), node.replies))
                : null;

        SessionIds ids = parts.sessionIds();
        forwarder = new RequestForwarder(server, node.proposals, node.responses, ids);
        owners = new SessionOwners(
                server, options.sessionScope(), ids, parts.expiry(), node.proposals, node.propose, node.replies, moves);
        leases = new SessionLeases(server, channel, owners, node.runQueue);
        SessionTracker tracker = node.newTracker(leases);
        responder = node.newResponder(tracker);
        sessions = new MemberSessions(
                server, options, ids, parts.passwords(), responder, tracker, owners, forwarder, leases, node.replies);
        retention = new ConnectionRetention(
                server,
                options,
                node.server.connections(),
                sessions,
                forwarder,
                node.proposals,
                node.responses,
                node.runQueue,
                node.replies,
                moves);

        leader = new LeaderRequestHandler(
                server,
                node.proposals,
                node.propose,
                node.prepare,
                owners,
                new Operations(MemberControl.NONE, extensions.extensions()),
                new LearnerRequestQueue(node.memory, node.violations));
        digests = new LeaderDigests(
                node.options.digest(), recovered.inStep(), difference -> DigestReports.publish(attributes, difference));
        digests.comparison().restart(recovered.inStep(), recovered.mismatchZxid());
        server.metrics().gauge("digest_mismatches_count", digests.comparison()::mismatches);
        server.metrics().gauge("digest_differs", () -> digestStatus() == Digest.MISMATCH ? 1 : 0);
        commitLatency = new CommitLatency(server.metrics());
        apply = node.newApplyStage(this::applied);

        readOnly = new ReadOnlyMode(role, options.readOnlyAfterMillis());
        roles = new RoleTransitions(
                server, apply, node.proposals, forwarder, leader, channel, sessions, retention, node.reaper, readOnly);
        reloader = new StateReloader(
                server,
                forwarder,
                roles,
                digests,
                node.proposals,
                node.commit,
                configNode,
                node.snapshots,
                loader::load);
        elections = new ElectionHistory(serverId, server.clock());
        waitReport = new WaitReport(parts.repair(), server.clock());
        DataRepair repair = parts.repair();
        if (!repair.state().isTrusted()) {
            roles.dataIncomplete();
        }
        divergence = node.options.digest() && repair.options().isMember()
                ? new DivergenceMonitor(
                        server,
                        serverId,
                        attributes,
                        digests,
                        repair,
                        configNode,
                        roles::dataIncomplete,
                        new ComparisonRequests(server, channel))
                : nowMillis -> {};
        consensusMetrics = server.metrics().register(new ConsensusMetrics());
        MemberController controller = new MemberController(
                server, serverId, attributes, node.server.connections(), node.tasks, node::dismiss);
        facts = new EnsembleMemberFacts(
                controller,
                role,
                attributes,
                configNode,
                sharedSettings,
                sessions,
                secret,
                voters,
                mailbox,
                elections,
                waitReport,
                this::digestStatus);

        commit = node.commit;
        preloader = loader.preloader();
        dispatch = new InlineDispatchPolicy(node.executor);
        // No snapshot has been written since startup, so the newest one is the recovered one.
        recoveredSnapshotZxid = node.snapshots.statistics().newest().zxid();
        unchargedBytesMax = node.memory.budget().replicationBytes() / 4;
        node.snapshots.suspend();
    }
}
