package io.zookit.member;

import io.zookit.member.peer.StatusAttributes;
import io.zookit.model.Check;
import io.zookit.persistence.SnapshotPreloader;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.snapshot.Snapshots;
import io.zookit.pipeline.stage.accept.ClientPort;
import io.zookit.pipeline.stage.commit.CommitStage;
import io.zookit.pipeline.stage.log.LogQueue;
import io.zookit.pipeline.stage.log.LogStage;
import io.zookit.pipeline.stage.propose.OutstandingProposals;
import io.zookit.pipeline.thread.StateTaskQueue;
import io.zookit.pipeline.thread.StateThread;
import io.zookit.spi.consensus.ChannelMessage;
import io.zookit.spi.consensus.EnsembleReplica;
import io.zookit.spi.consensus.ForwardedRequest;
import io.zookit.spi.consensus.MemberReport;
import io.zookit.spi.consensus.Role;
import io.zookit.spi.consensus.StreamedSnapshot;
import io.zookit.spi.consensus.TouchedSession;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.wire.TxnCodec;
import io.zookit.wire.WaitReason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Adapts the pipeline to the consensus of an ensemble. Passes transactions to the log ring and all other events to the
 * state thread. The consensus calls its methods from one thread at a time.
 */
final class EnsembleReplicaAdapter implements EnsembleReplica {
    /** The heap of a queued transaction, in addition to its record. */
    private static final int TASK_BYTES = 96;

    /** The size of the received transactions at which a learner stops reading until the state thread has charged them. */
    private final long unchargedBytesMax;

    private final Member member;
    private final PipelineParts parts;
    private final StateThread stateThread;
    private final LogStage logStage;
    private final LogQueue log;
    private final CommitStage commit;
    private final OutstandingProposals proposals;
    private final MemoryAccount memory;
    private final Snapshots snapshots;
    private final long recoveredSnapshotZxid;
    private final ClientPort port;
    private final SnapshotPreloader preloader;
    private final StateTaskQueue tasks;
    private final InlineDispatchPolicy dispatch;

    private Role role = Role.LOOKING;

    /** Set by {@link #sessionFencingEnabled} for the next role. */
    private OptionalLong previousEpoch = OptionalLong.empty();

    /** The number of transactions that {@link #logDeferred} has delivered and {@link #log} has not received yet. */
    private int deferred;

    // The total size of the transactions from leaders, and the part that the state thread has taken.
    private long receivedBytes;
    private final AtomicLong takenBytes = new AtomicLong();

    EnsembleReplicaAdapter(
            Member member,
            PipelineParts parts,
            StateThread stateThread,
            LogStage logStage,
            LogQueue log,
            CommitStage commit,
            OutstandingProposals proposals,
            MemoryAccount memory,
            Snapshots snapshots,
            ClientPort port,
            SnapshotPreloader preloader) {
        this.member = member;
        this.parts = parts;
        this.stateThread = stateThread;
        this.logStage = logStage;
        this.log = log;
        this.commit = commit;
        this.proposals = proposals;
        this.memory = memory;
        this.snapshots = snapshots;
        // No snapshot has been written since startup, so the newest one is the recovered one.
        this.recoveredSnapshotZxid = snapshots.statistics().newest().zxid();
        this.port = port;
        this.preloader = preloader;
        this.tasks = stateThread.tasks();
        this.dispatch = new InlineDispatchPolicy(stateThread.executor());

        this.unchargedBytesMax = memory.budget().replicationBytes() / 4;
        snapshots.suspend();
    }

    @Override
    public Storage storage() {
        return parts.storage();
    }

    @Override
    public long recoveredSnapshotZxid() {
        return recoveredSnapshotZxid;
    }

    /**
     * Passes a role change to the state thread. When a role ends, waits until the state thread has ended the role too.
     * Every call that the state thread made to the consensus in the old role is then queued before any event that could
     * start a new role. The caller may be the state thread itself, at the end of its cycle.
     */
    @Override
    public void roleChanged(Role changed, long epoch) {
        Role before = role;
        role = changed;
        long committed = commit.committedZxid();
        if (changed != Role.LOOKING) {
            member.elections.ended(epoch, changed == Role.LEADING);
            member.waitReport.clear();
            snapshots.resume();
            OptionalLong fencing = previousEpoch;
            previousEpoch = OptionalLong.empty();
            tasks.addAndSchedule(() -> {
                member.roles.begin(changed, epoch, committed, fencing);
                member.configNode.roleStarted();
                if (member.secret != null) {
                    member.secret.roleStarted();
                }
                if (changed == Role.LEADING) {
                    StatusAttributes.publishLeadership(member.attributes, epoch);
                }
            });
        } else if (before != Role.LOOKING) {
            long logged = commit.loggedZxid();
            AtomicBoolean ended = new AtomicBoolean();
            tasks.addAndSchedule(() -> member.roles.end(committed, logged, () -> ended.set(true)));
            snapshots.suspend();
            stateThread.await(ended::get);
        }
    }

    @Override
    public void logDeferred(long zxid, byte[] record) {
        deferred++;
        received(zxid, record);
    }

    private void received(long zxid, byte[] record) {
        Check.state(TxnCodec.zxid(record) == zxid, "a record contains another zxid than its proposal");
        commit.logging(zxid);
        if (role != Role.LEADING) {
            long before = receivedBytes;
            if (before - takenBytes.get() > unchargedBytesMax) {
                stateThread.executor().schedule();
                stateThread.await(() -> takenBytes.get() == before);
            }
            long after = before + TASK_BYTES + record.length;
            long committed = commit.committedZxid();
            receivedBytes = after;
            tasks.add(() -> {
                takenBytes.setRelease(after);
                if (proposals.exceedMemory()) {
                    // The queue may not run empty during a long synchronization.
                    member.apply.applyUpTo(committed);
                }
                member.forwarder.logged(zxid, record);
            });
        }
    }

    @Override
    public void log(long zxid, byte[] record) {
        if (deferred > 0) {
            deferred--;
        } else {
            received(zxid, record);
        }
        log.publishNow(zxid, record);
        if (!dispatch.reportsCycleEnd()) {
            log.wakeLogThread();
        }
    }

    @Override
    public boolean hasLogRoom() {
        return log.hasRoom();
    }

    @Override
    public boolean reserveBacklog(long bytes) {
        return memory.reserveBacklog(bytes);
    }

    @Override
    public void afterLog(Runnable work) {
        log.publishNow(work);
    }

    @Override
    public void storageFailed() {
        logStage.discardTransactions();
    }

    @Override
    public void inBackground(Runnable work) {
        member.bookkeeping.add(work);
    }

    @Override
    public void committed(long zxid) {
        long transactions = zxid - commit.committedZxid();
        commit.reached(zxid);
        dispatch.announce(transactions);
    }

    @Override
    public Optional<SnapshotWriter> preload(long zxid) {
        return preloader.begin(zxid);
    }

    @Override
    public void replay(long zxid) {
        tasks.addAndSchedule(() -> member.roles.replay(zxid));
    }

    @Override
    public void outageShared(boolean shared) {
        tasks.addAndSchedule(() -> member.roles.outageShared(shared));
    }

    @Override
    public void reload() {
        tasks.addAndSchedule(member.reloader::reload);
    }

    @Override
    public void truncated(long lastZxid) {
        commit.truncated(lastZxid);
        tasks.addAndSchedule(() -> member.reloader.truncated(lastZxid));
    }

    @Override
    public void takeSnapshot(long atLeastZxid) {
        tasks.addAndSchedule(() -> snapshots.request(atLeastZxid));
    }

    @Override
    public void takeSnapshot(long atLeastZxid, Consumer<StreamedSnapshot> fallback) {
        tasks.addAndSchedule(() -> snapshots.request(atLeastZxid, fallback));
    }

    @Override
    public void requested(long link, ForwardedRequest request) {
        enqueue(() -> member.leader.requested(link, request));
    }

    @Override
    public void synced() {
        enqueueWhenApplied(member.forwarder::synced);
    }

    @Override
    public void touched(long link, List<TouchedSession> sessions) {
        enqueue(() -> member.owners.touched(sessions));
    }

    @Override
    public void revalidate(long link, long sessionId, int timeoutMillis) {
        enqueueWhenApplied(() -> member.leader.revalidate(link, sessionId, timeoutMillis));
    }

    @Override
    public void revalidated(long sessionId, boolean valid) {
        enqueueWhenApplied(() -> member.sessions().revalidated(sessionId, valid));
    }

    @Override
    public void sessionFencingEnabled(long epoch) {
        previousEpoch = OptionalLong.of(epoch);
    }

    @Override
    public Set<Integer> channelTypes() {
        return member.channel.servedTypes();
    }

    @Override
    public void channelOpened(Set<Integer> types) {
        // A shadow sends no request to the leader.
        member.channel.opened(member.sessions().isShadow() ? Set.of() : types);
    }

    @Override
    public void requestReceived(long link, ChannelMessage request) {
        enqueue(() -> member.channel.requestReceived(link, request));
    }

    @Override
    public void responseReceived(ChannelMessage response) {
        enqueue(() -> member.channel.responseReceived(response));
    }

    /** Queues a task that the state thread runs after it has applied everything committed so far. */
    private void enqueueWhenApplied(Runnable task) {
        long committed = commit.committedZxid();
        enqueue(() -> {
            member.apply.applyUpTo(committed);
            task.run();
        });
    }

    /** Queues a task for the state thread and notifies that thread. */
    private void enqueue(Runnable task) {
        tasks.add(task);
        dispatch.announce(1);
    }

    @Override
    public void roundEnded() {
        log.wakeLogThread();
        dispatch.consensusCycleEnded();
    }

    @Override
    public void membershipChanged(String text) {
        member.waitReport.membershipChanged(text);
        tasks.addAndSchedule(() -> member.configNode.changed(text));
    }

    @Override
    public void electionStarted(String reason) {
        member.elections.started(reason);
        updateReadOnlyMode(member.roles::electionStarted);
    }

    @Override
    public void waiting(String reason, String detail, String logDetail) {
        member.waitReport.update(WaitReason.parse(reason)
                .orElse(WaitReason.ELECTING)
                .with(detail)
                .withLogDetail(logDetail));
    }

    @Override
    public void synchronizationStarted() {
        updateReadOnlyMode(member.roles::synchronizationStarted);
    }

    @Override
    public void dataIncomplete() {
        updateReadOnlyMode(member.roles::dataIncomplete);
    }

    @Override
    public boolean maySetDataAside() {
        return parts.repair().maySetAside();
    }

    @Override
    public void setDataAside() {
        try {
            var unused = parts.repair().setAside();
        } catch (StorageException failure) {
            if (!parts.repair().state().awaitsRepair()) {
                throw failure;
            }
        }
    }

    @Override
    public void repairRefused(String reason) {
        parts.repair().leaderRejected(reason);
    }

    private void updateReadOnlyMode(Runnable update) {
        if (member.readOnly.isEnabled()) {
            tasks.addAndSchedule(update);
        }
    }

    @Override
    public Map<String, String> initialAttributes() {
        return member.attributes.own();
    }

    @Override
    public void membersReported(List<MemberReport> members) {
        tasks.addAndSchedule(() -> member.attributes.reported(members));
    }

    @Override
    public void clientAddressChanged(String address) {
        port.moveTo(address);
    }

    @Override
    public void measured(String metric, String key, long value) {
        member.consensusMetrics.add(metric, key, value);
    }

    @Override
    public void stopped(String reason) {
        stateThread.fail("the consensus", new ConsensusStoppedException(reason));
    }
}
