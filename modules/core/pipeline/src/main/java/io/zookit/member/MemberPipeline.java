package io.zookit.member;

import io.zookit.member.forward.RequestForwarder;
import io.zookit.member.peer.StatusAttributes;
import io.zookit.member.session.MemberSessions;
import io.zookit.member.state.MemberRole;
import io.zookit.member.write.LeaderRequestHandler;
import io.zookit.model.Check;
import io.zookit.model.ErrorCode;
import io.zookit.operation.Extensions;
import io.zookit.operation.Request;
import io.zookit.operation.RequestBody;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.PipelineCore;
import io.zookit.pipeline.Replication;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.memory.monitor.DataBudget;
import io.zookit.pipeline.stage.apply.ApplyStage;
import io.zookit.pipeline.stage.commit.CommitStage;
import io.zookit.pipeline.stage.decode.LargeWriteGate;
import io.zookit.snapshotting.SnapshotPreloader;
import io.zookit.spi.consensus.EnsembleReplica;
import io.zookit.spi.consensus.Replica;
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
import io.zookit.wire.TxnCodec;
import io.zookit.wire.WaitReason;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The part of the {@link io.zookit.pipeline.RequestPipeline} that only an ensemble member has. A write at a learner takes these steps:
 *
 * <ol>
 *   <li>On the learner, {@link #write} forwards it to the leader.
 *   <li>On the leader, {@link #onEvent} receives it as {@link Forwarded}. {@link #continueRequests} prepares and proposes it.
 *   <li>On every member, the consensus passes the transaction to {@link #log}. On the learner, {@link #onEvent} also receives it as {@link
 *       Proposed}, and matches it to the waiting request.
 *   <li>When a quorum has logged it, the consensus calls {@link #committed}. The next cycle applies it, and the learner responds.
 * </ol>
 *
 * <p>Each section of this class states its thread. The consensus calls from one thread at a time.
 */
public final class MemberPipeline implements Replication, EnsembleReplica {
    /** The heap of a queued transaction, in addition to its record. */
    private static final int TASK_BYTES = 96;

    private final PipelineCore core;
    private final Member member;
    private final MemberRole role;
    private final MemberSessions sessions;
    private final RequestForwarder forwarder;
    private final LeaderRequestHandler leader;
    private final CommitStage commit;
    private final SnapshotPreloader preloader;
    private final InlineDispatchPolicy dispatch;
    private final long recoveredSnapshotZxid;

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

    MemberPipeline(PipelineCore core, Member member, SnapshotPreloader preloader) {
        this.core = core;
        this.member = member;
        this.role = member.role;
        this.sessions = member.sessions();
        this.forwarder = member.forwarder;
        this.leader = member.leader;
        this.commit = core.commit;
        this.preloader = preloader;
        this.dispatch = new InlineDispatchPolicy(core.executor);
        // No snapshot has been written since startup, so the newest one is the recovered one.
        this.recoveredSnapshotZxid = core.snapshots.statistics().newest().zxid();
        this.unchargedBytesMax = core.memory.budget().replicationBytes() / 4;
        core.snapshots.suspend();
    }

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
            core.prepare.prepare(connection, request, connection.protocol().cxid(request.xid()));
        } else if (body == null) {
            // An Apache ZooKeeper leader would respond to a malformed write with a transaction that has no new zxid.
            respondHere(connection, request.refused(ErrorCode.MARSHALLING_ERROR));
        } else if (body.usesExtension() && !member.extensions.isLeaderCapable()) {
            core.replies.disconnect(connection);
            core.responses.done(connection, request);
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

    private void respondHere(ClientConnection connection, Request request) {
        core.responses.respondOrQueue(connection, request);
    }

    @Override
    public boolean holdsRequests(ClientConnection connection) {
        return member.retention.waitsForLeader(connection)
                || (connection.session() == null && member.secret != null && member.secret.holdsConnects());
    }

    @Override
    public boolean pollInterruption() {
        return member.retention.pollElection();
    }

    // ---- LOG and COMMIT, on the thread of the consensus

    @Override
    public void log(long zxid, byte[] record) {
        if (deferred > 0) {
            deferred--;
        } else {
            admit(zxid, record);
        }
        core.logQueue.publishNow(zxid, record);
        if (!dispatch.reportsCycleEnd()) {
            core.logQueue.wakeLogThread();
        }
    }

    /** Checks a new transaction. A learner also passes it to the state thread, which on the leader has created it. */
    private void admit(long zxid, byte[] record) {
        Check.state(TxnCodec.zxid(record) == zxid, "a record contains another zxid than its proposal");
        commit.logging(zxid);
        if (consensusRole != Role.LEADING) {
            long before = receivedBytes;
            if (before - takenBytes.get() > unchargedBytesMax) {
                core.executor.schedule();
                core.stateThread.await(() -> takenBytes.get() == before);
            }
            receivedBytes = before + TASK_BYTES + record.length;
            enqueue(new Proposed(zxid, record));
        }
    }

    @Override
    public void committed(long zxid) {
        long transactions = zxid - commit.committedZxid();
        commit.reached(zxid);
        dispatch.announce(transactions);
    }

    @Override
    public void roundEnded() {
        core.logQueue.wakeLogThread();
        dispatch.consensusCycleEnded();
    }

    // ---- the arrival of events, on the thread of the consensus

    /** Does what cannot wait, and queues the event for {@link #onEvent} if it concerns the state. */
    @Override
    public void handle(ReplicaEvent event) {
        if (event instanceof Message) {
            enqueue(event);
            dispatch.announce(1);
        } else if (event instanceof Proposed proposed) {
            deferred++;
            admit(proposed.zxid(), proposed.record());
        } else if (event instanceof FencingEnabled) {
            enqueue(event);
        } else if (event instanceof RoleChanged change) {
            changeRole(change);
        } else if (event instanceof Truncated truncated) {
            commit.truncated(truncated.lastKeptZxid());
            schedule(event);
        } else if (event instanceof ElectionStarted election) {
            member.elections.started(election.reason());
            scheduleForReadOnlyMode(event);
        } else if (event instanceof SynchronizationStarted || event instanceof DataIncomplete) {
            scheduleForReadOnlyMode(event);
        } else if (event instanceof Waiting wait) {
            member.waitReport.update(WaitReason.parse(wait.reason())
                    .orElse(WaitReason.ELECTING)
                    .with(wait.detail())
                    .withLogDetail(wait.logDetail()));
        } else if (event instanceof RepairRefused refusal) {
            core.parts.repair().leaderRejected(refusal.reason());
        } else if (event instanceof ClientAddressChanged change) {
            core.port.moveTo(change.address());
        } else if (event instanceof Stopped stop) {
            core.stateThread.fail("the consensus", new ConsensusStoppedException(stop.reason()));
        } else {
            schedule(event);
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
            member.elections.ended(change.epoch(), change.role() == Role.LEADING);
            member.waitReport.clear();
            core.snapshots.resume();
            schedule(change);
        } else if (before != Role.LOOKING) {
            roleEnded = false;
            schedule(change);
            core.snapshots.suspend();
            core.stateThread.await(() -> roleEnded);
        }
    }

    private void scheduleForReadOnlyMode(ReplicaEvent event) {
        if (member.readOnly.isEnabled()) {
            schedule(event);
        }
    }

    private void schedule(ReplicaEvent event) {
        enqueue(event);
        core.executor.schedule();
    }

    /** Queues an event for the start of the next cycle, without scheduling one. */
    private void enqueue(ReplicaEvent event) {
        long committedZxid = commit.committedZxid();
        core.tasks.add(() -> onEvent(event, committedZxid));
    }

    // ---- the events, on the state thread

    /** @param committedZxid the newest commit that preceded the event */
    private void onEvent(ReplicaEvent event, long committedZxid) {
        if (event instanceof Forwarded forwarded) {
            leader.requested(forwarded.learner(), forwarded.request());
        } else if (event instanceof Proposed proposed) {
            takenBytes.setRelease(takenBytes.get() + TASK_BYTES + proposed.record().length);
            if (core.proposals.exceedMemory()) {
                // The queue may not run empty during a long synchronization.
                member.apply.applyUpTo(committedZxid);
            }
            forwarder.logged(proposed.zxid(), proposed.record());
        } else if (event instanceof Synced) {
            member.apply.applyUpTo(committedZxid);
            forwarder.synced();
        } else if (event instanceof Touched touched) {
            member.owners.touched(touched.sessions());
        } else if (event instanceof RevalidationRequested check) {
            member.apply.applyUpTo(committedZxid);
            leader.revalidate(check.learner(), check.sessionId(), check.timeoutMillis());
        } else if (event instanceof Revalidated result) {
            member.apply.applyUpTo(committedZxid);
            sessions.revalidated(result.sessionId(), result.valid());
        } else if (event instanceof RequestReceived received) {
            member.channel.requestReceived(received.learner(), received.request());
        } else if (event instanceof ResponseReceived received) {
            member.channel.responseReceived(received.response());
        } else if (event instanceof FencingEnabled fencing) {
            previousEpoch = OptionalLong.of(fencing.previousEpoch());
            // A shadow sends no request to the leader.
            member.channel.opened(sessions.isShadow() ? Set.of() : fencing.channelTypes());
        } else if (event instanceof RoleChanged change && change.role() == Role.LOOKING) {
            member.roles.end(committedZxid, commit.loggedZxid(), () -> roleEnded = true);
        } else if (event instanceof RoleChanged change) {
            beginRole(change.role(), change.epoch(), committedZxid);
        } else if (event instanceof Reload) {
            member.reloader.reload();
        } else if (event instanceof Truncated truncated) {
            member.reloader.truncated(truncated.lastKeptZxid());
        } else if (event instanceof Replay replay) {
            member.roles.replay(replay.zxid());
        } else if (event instanceof SnapshotWanted wanted) {
            long zxid = wanted.atLeastZxid();
            wanted.fallback()
                    .ifPresentOrElse(
                            fallback -> core.snapshots.request(zxid, fallback), () -> core.snapshots.request(zxid));
        } else if (event instanceof MembershipChanged change) {
            member.configNode.changed(change.text());
        } else if (event instanceof MembersReported reported) {
            member.attributes.reported(reported.members());
        } else if (event instanceof ElectionStarted) {
            member.roles.electionStarted();
        } else if (event instanceof SynchronizationStarted) {
            member.roles.synchronizationStarted();
        } else if (event instanceof DataIncomplete) {
            member.roles.dataIncomplete();
        } else if (event instanceof OutageShared outage) {
            member.retention.outageShared(outage.shared());
        } else {
            throw new IllegalStateException("unhandled event: " + event);
        }
    }

    private void beginRole(Role next, long epoch, long committedZxid) {
        member.roles.begin(next, epoch, committedZxid, previousEpoch);
        previousEpoch = OptionalLong.empty();
        member.configNode.roleStarted();
        if (member.secret != null) {
            member.secret.roleStarted();
        }
        if (next == Role.LEADING) {
            StatusAttributes.publishLeadership(member.attributes, epoch);
        }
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
        member.retention.run(nowMillis);
        if (member.secret != null) {
            member.secret.run(nowMillis);
        }
    }

    @Override
    public void runTimers(long nowMillis) {
        member.leases.run(nowMillis);
        sessions.tracker().run(nowMillis);
        core.reaper.run(nowMillis);
        member.readOnly.run(nowMillis);
        member.voters.run(nowMillis);
        member.divergence.run(nowMillis);
        member.mailbox.run(nowMillis);
        member.largeWrites.run(nowMillis);
    }

    @Override
    public long nextDeadlineMillis(long nowMillis) {
        long next = leader.nextDeadlineMillis(nowMillis);
        next = Math.min(next, member.retention.nextDeadlineMillis(nowMillis));
        if (member.secret != null) {
            next = Math.min(next, member.secret.nextDeadlineMillis(nowMillis));
        }
        next = Math.min(next, member.leases.nextDeadlineMillis(nowMillis));
        next = Math.min(next, sessions.tracker().nextDeadlineMillis(nowMillis));
        next = Math.min(next, core.reaper.nextDeadlineMillis(nowMillis));
        next = Math.min(next, member.readOnly.nextDeadlineMillis(nowMillis));
        next = Math.min(next, member.voters.nextDeadlineMillis(nowMillis));
        next = Math.min(next, member.divergence.nextDeadlineMillis(nowMillis));
        next = Math.min(next, member.mailbox.nextDeadlineMillis(nowMillis));
        return Math.min(next, member.largeWrites.nextDeadlineMillis(nowMillis));
    }

    @Override
    public void cycleEnded() {
        member.consensus.roundEnded();
    }

    // ---- the storage and the facts that the consensus uses

    @Override
    public Storage storage() {
        return core.parts.storage();
    }

    @Override
    public long recoveredSnapshotZxid() {
        return recoveredSnapshotZxid;
    }

    @Override
    public boolean hasLogRoom() {
        return core.logQueue.hasRoom();
    }

    @Override
    public boolean reserveBacklog(long bytes) {
        return core.memory.reserveBacklog(bytes);
    }

    @Override
    public void afterLog(Runnable work) {
        core.logQueue.publishNow(work);
    }

    @Override
    public void storageFailed() {
        core.log.discardTransactions();
    }

    @Override
    public void inBackground(Runnable work) {
        core.bookkeeping.add(work);
    }

    @Override
    public Optional<SnapshotWriter> preload(long zxid) {
        return preloader.begin(zxid);
    }

    @Override
    public boolean maySetDataAside() {
        return core.parts.repair().maySetAside();
    }

    @Override
    public void setDataAside() {
        try {
            var unused = core.parts.repair().setAside();
        } catch (StorageException failure) {
            if (!core.parts.repair().state().awaitsRepair()) {
                throw failure;
            }
        }
    }

    @Override
    public Set<Integer> channelTypes() {
        return member.channel.servedTypes();
    }

    @Override
    public Map<String, String> initialAttributes() {
        return member.attributes.own();
    }

    @Override
    public void measured(String metric, String key, long value) {
        member.consensusMetrics.add(metric, key, value);
    }

    // ---- the components that the rest of the pipeline uses

    @Override
    public Replica replica() {
        return this;
    }

    @Override
    public ApplyStage apply() {
        return member.apply;
    }

    @Override
    public MemberSessions sessions() {
        return sessions;
    }

    @Override
    public Extensions extensions() {
        return member.extensions();
    }

    @Override
    public DataBudget dataBudget() {
        return member.voters;
    }

    @Override
    public LargeWriteGate largeWrites() {
        return member.largeWrites.gate();
    }
}
