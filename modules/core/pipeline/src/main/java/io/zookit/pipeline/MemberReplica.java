package io.zookit.pipeline;

import io.zookit.integrity.DataRepair;
import io.zookit.model.Check;
import io.zookit.monitoring.ConsensusMetrics;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.snapshot.Snapshots;
import io.zookit.pipeline.stage.accept.ClientPort;
import io.zookit.pipeline.stage.commit.CommitStage;
import io.zookit.pipeline.stage.log.LogStage;
import io.zookit.snapshotting.SnapshotPreloader;
import io.zookit.spi.consensus.ConsensusEvent;
import io.zookit.spi.consensus.EnsembleReplica;
import io.zookit.spi.consensus.ReplicaEvent;
import io.zookit.spi.consensus.ReplicaEvent.ClientAddressChanged;
import io.zookit.spi.consensus.ReplicaEvent.DataIncomplete;
import io.zookit.spi.consensus.ReplicaEvent.ElectionStarted;
import io.zookit.spi.consensus.ReplicaEvent.FencingEnabled;
import io.zookit.spi.consensus.ReplicaEvent.Message;
import io.zookit.spi.consensus.ReplicaEvent.Proposed;
import io.zookit.spi.consensus.ReplicaEvent.RepairRefused;
import io.zookit.spi.consensus.ReplicaEvent.RoleChanged;
import io.zookit.spi.consensus.ReplicaEvent.StateEvent;
import io.zookit.spi.consensus.ReplicaEvent.Stopped;
import io.zookit.spi.consensus.ReplicaEvent.SynchronizationStarted;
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
import java.util.Set;

/**
 * Receives the calls of an ensemble's consensus, which calls from one thread at a time. It passes transactions to LOG and commits to COMMIT, and
 * queues all that concerns the state for the {@link MemberEventHandler}.
 */
final class MemberReplica implements EnsembleReplica {
    private final StateComponents state;
    private final LogComponents log;
    private final CommitStage commit;
    private final MemberEventHandler events;
    private final InlineDispatchPolicy dispatch;
    private final Snapshots snapshots;
    private final SnapshotPreloader preloader;
    private final MemoryAccount memory;
    private final ClientPort port;
    private final PeerComponents peers;
    private final RoleComponents role;
    private final DataRepair repair;
    private final ConsensusMetrics metrics;
    private final long recoveredSnapshotZxid;

    /** The size of the received transactions at which a learner stops reading until the state thread has charged them. */
    private final long unchargedBytesMax;

    /** The total size of the transactions from leaders. */
    private long receivedBytes;

    /** The role of the consensus. The state thread follows it. */
    private Role consensusRole = Role.LOOKING;

    /** The number of transactions that were delivered as {@link Proposed}, and that {@link #log} has not received yet. */
    private int deferred;

    MemberReplica(
            StateComponents state,
            LogComponents log,
            CommitStage commit,
            MemberEventHandler events,
            Snapshots snapshots,
            SnapshotPreloader preloader,
            MemoryAccount memory,
            ClientPort port,
            PeerComponents peers,
            RoleComponents role) {
        this.state = state;
        this.log = log;
        this.commit = commit;
        this.events = events;
        this.snapshots = snapshots;
        this.preloader = preloader;
        this.memory = memory;
        this.port = port;
        this.peers = peers;
        this.role = role;
        repair = state.parts.repair();
        metrics = state.server.metrics().register(new ConsensusMetrics());
        dispatch = new InlineDispatchPolicy(state.executor);
        // No snapshot has been written since startup, so the newest one is the recovered one.
        recoveredSnapshotZxid = snapshots.statistics().newest().zxid();
        unchargedBytesMax = memory.budget().replicationBytes() / 4;
        snapshots.suspend();
    }

    // ---- LOG and COMMIT

    /** Publishes a transaction to the log ring, whose handler is {@link LogStage#onEvent}. */
    @Override
    public void log(long zxid, byte[] record) {
        if (deferred > 0) {
            deferred--;
        } else {
            admit(zxid, record);
        }
        log.queue.publishNow(zxid, record);
        if (!dispatch.reportsCycleEnd()) {
            log.queue.wakeLogThread();
        }
    }

    /** Checks a new transaction. A learner also passes it to the state thread, which on the leader has created it. */
    private void admit(long zxid, byte[] record) {
        Check.state(TxnCodec.zxid(record) == zxid, "a record contains another zxid than its proposal");
        commit.logging(zxid);
        if (consensusRole != Role.LEADING) {
            long before = receivedBytes;
            if (before - events.takenBytes() > unchargedBytesMax) {
                state.executor.schedule();
                state.thread.await(() -> events.takenBytes() == before);
            }
            receivedBytes = before + MemberEventHandler.queuedBytes(record);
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
        log.queue.wakeLogThread();
        dispatch.consensusCycleEnded();
    }

    // ---- events

    /** Does what cannot wait, and queues each {@link StateEvent} for {@link MemberEventHandler#onEvent}. */
    @Override
    public void handle(ReplicaEvent event) {
        switch (event) {
            // Such as a request that a learner has forwarded.
            case Message message -> {
                enqueue(message);
                dispatch.announce(1);
            }
            case Proposed(long zxid, byte[] record) -> {
                deferred++;
                admit(zxid, record);
            }
            case FencingEnabled fencing -> enqueue(fencing);
            case RoleChanged change -> changeRole(change);
            case Truncated truncated -> {
                commit.truncated(truncated.lastKeptZxid());
                schedule(truncated);
            }
            case ElectionStarted election -> {
                role.elections.started(election.reason());
                scheduleForReadOnlyMode(election);
            }
            case SynchronizationStarted started -> scheduleForReadOnlyMode(started);
            case DataIncomplete incomplete -> scheduleForReadOnlyMode(incomplete);
            case StateEvent other -> schedule(other);
            case Waiting(String reason, String detail, String logDetail, String cause) ->
                role.waitReport.update(WaitReason.parse(reason)
                        .orElse(WaitReason.ELECTING)
                        .with(detail)
                        .withLogDetail(logDetail)
                        .withJoinFailure(JoinFailure.parse(cause)));
            case RepairRefused(String reason) -> repair.leaderRejected(reason);
            case ClientAddressChanged(String address) -> port.moveTo(address);
            case Stopped(String reason) -> state.thread.fail("the consensus", new ConsensusStoppedException(reason));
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
            role.elections.ended(change.epoch(), change.role() == Role.LEADING);
            role.waitReport.clear();
            snapshots.resume();
            schedule(change);
        } else if (before != Role.LOOKING) {
            long endedRoles = events.endedRoles();
            schedule(change);
            snapshots.suspend();
            state.thread.await(() -> events.endedRoles() > endedRoles);
        }
    }

    private void scheduleForReadOnlyMode(StateEvent event) {
        if (role.readOnly.isEnabled()) {
            schedule(event);
        }
    }

    private void schedule(StateEvent event) {
        enqueue(event);
        state.executor.schedule();
    }

    /** Queues an event for the start of the next cycle, without scheduling one. */
    private void enqueue(StateEvent event) {
        long committedZxid = commit.committedZxid();
        state.tasks.add(() -> events.onEvent(event, committedZxid));
    }

    // ---- the storage and the facts that the consensus uses

    @Override
    public Storage storage() {
        return state.parts.storage();
    }

    @Override
    public long recoveredSnapshotZxid() {
        return recoveredSnapshotZxid;
    }

    @Override
    public boolean hasLogRoom() {
        return log.queue.hasRoom();
    }

    @Override
    public boolean reserveBacklog(long bytes) {
        return memory.reserveBacklog(bytes);
    }

    @Override
    public void afterLog(Runnable work) {
        log.queue.publishNow(work);
    }

    @Override
    public void storageFailed() {
        log.stage.discardTransactions();
    }

    @Override
    public void inBackground(Runnable work) {
        state.bookkeeping.add(work);
    }

    @Override
    public Optional<SnapshotWriter> preload(long zxid) {
        return preloader.begin(zxid);
    }

    @Override
    public boolean maySetDataAside() {
        return repair.maySetAside();
    }

    @Override
    public void setDataAside() {
        try {
            var _ = repair.setAside();
        } catch (StorageException failure) {
            if (!repair.state().awaitsRepair()) {
                throw failure;
            }
        }
    }

    @Override
    public Set<Integer> channelTypes() {
        return peers.channel.servedTypes();
    }

    @Override
    public Map<String, String> initialAttributes() {
        return peers.attributes.own();
    }

    @Override
    public Optional<ConsensusEvent.AdmissionPolicy> initialAdmission() {
        return peers.initialAdmission();
    }

    @Override
    public void measured(String metric, String key, long value) {
        metrics.add(metric, key, value);
    }
}
