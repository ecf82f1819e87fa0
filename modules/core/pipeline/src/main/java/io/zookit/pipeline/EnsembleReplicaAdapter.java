package io.zookit.pipeline;

import io.zookit.persistence.SnapshotPreloader;
import io.zookit.pipeline.ensemble.StatusAttributes;
import io.zookit.pipeline.setup.FatalErrorHandler;
import io.zookit.pipeline.stage.accept.ClientPort;
import io.zookit.pipeline.stage.commit.CommitStage;
import io.zookit.pipeline.stage.log.LogQueue;
import io.zookit.pipeline.thread.BackgroundTasks;
import io.zookit.pipeline.thread.InlineDispatchPolicy;
import io.zookit.pipeline.thread.StateTaskQueue;
import io.zookit.spi.MemoryBudget;
import io.zookit.spi.consensus.ChannelMessage;
import io.zookit.spi.consensus.EnsembleReplica;
import io.zookit.spi.consensus.ForwardedRequest;
import io.zookit.spi.consensus.LeaseMessages;
import io.zookit.spi.consensus.MemberReport;
import io.zookit.spi.consensus.Role;
import io.zookit.spi.consensus.StreamedSnapshot;
import io.zookit.spi.consensus.TouchedSession;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Adapts the pipeline to the consensus of an ensemble. Passes transactions to the log ring and all other events to the
 * state thread. The consensus calls every method except {@link #close}, from one thread at a time.
 *
 * <p>A <em>cycle</em> is one pass of the state thread over its pending work.
 */
final class EnsembleReplicaAdapter implements EnsembleReplica, AutoCloseable {
    /** The heap of a queued transaction, in addition to its record. */
    private static final int TASK_BYTES = 96;

    /** The size of the received transactions at which a learner stops reading until the state thread has charged them. */
    private final long unchargedBytesMax;

    private final StateStages stages;
    private final EnsembleStages member;
    private final SnapshotPreloader preloader;
    private final StateTaskQueue tasks;
    private final InlineDispatchPolicy dispatch;
    private final LogQueue log;
    private final CommitStage commit;
    private final ClientPort clients;
    private final BackgroundTasks bookkeeping;
    private final FatalErrorHandler fatal;

    private Role role = Role.LOOKING;

    /** Set by {@link #sessionFencingEnabled} for the next role. */
    private OptionalLong previousEpoch = OptionalLong.empty();
    /**
     * The newest zxid sent to the log. It may be too high after the log is replaced, which is harmless because later
     * transactions have a newer epoch.
     */
    private long loggedZxid;

    /** The number of transactions that {@link #logDeferred} has delivered and {@link #log} has not received yet. */
    private int deferred;

    // The total size of the transactions from leaders, and the part that the state thread has taken.
    private long receivedBytes;
    private final AtomicLong takenBytes = new AtomicLong();

    private volatile boolean closed;

    /**
     * @param budget limits the transactions that wait for the state thread
     * @param fatal is notified when the consensus stops permanently
     */
    EnsembleReplicaAdapter(
            StateStages stages,
            EnsembleStages member,
            SnapshotPreloader preloader,
            ClientPort clients,
            MemoryBudget budget,
            FatalErrorHandler fatal) {
        this.stages = stages;
        this.member = member;
        this.preloader = preloader;
        this.tasks = stages.tasks;
        this.dispatch = new InlineDispatchPolicy(stages.executor);
        this.log = stages.log.queue();
        this.commit = stages.commit;
        this.clients = clients;
        this.bookkeeping = new BackgroundTasks(stages.parts.workers(), "bookkeeping");
        this.fatal = fatal;
        this.unchargedBytesMax = budget.replicationBytes() / 4;
        this.loggedZxid = stages.propose.outstanding().lastZxid();
        stages.snapshots.suspend();
    }

    @Override
    public Storage storage() {
        return stages.parts.storage();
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
            stages.snapshots.resume();
            OptionalLong fencing = previousEpoch;
            previousEpoch = OptionalLong.empty();
            tasks.addAndSchedule(() -> {
                member.roles.begin(changed, epoch, committed, fencing);
                if (changed == Role.LEADING) {
                    StatusAttributes.publishLeadership(stages.members.attributes(), epoch);
                }
            });
        } else if (before != Role.LOOKING) {
            long logged = loggedZxid;
            AtomicBoolean ended = new AtomicBoolean();
            tasks.addAndSchedule(() -> member.roles.end(committed, logged, () -> ended.set(true)));
            stages.snapshots.suspend();
            awaitStateThread(ended::get);
        }
    }

    private void awaitStateThread(BooleanSupplier done) {
        while (!done.getAsBoolean() && !closed) {
            if (stages.executor.isStateThread()) {
                tasks.drain();
            } else {
                stages.parts.workers().pause();
            }
        }
    }

    @Override
    public void logDeferred(long zxid, byte[] record) {
        deferred++;
        received(zxid, record);
    }

    private void received(long zxid, byte[] record) {
        loggedZxid = zxid;
        if (role != Role.LEADING) {
            long before = receivedBytes;
            if (before - takenBytes.get() > unchargedBytesMax) {
                stages.executor.schedule();
                awaitStateThread(() -> takenBytes.get() == before);
            }
            long after = before + TASK_BYTES + record.length;
            long committed = commit.committedZxid();
            receivedBytes = after;
            tasks.add(() -> {
                takenBytes.setRelease(after);
                if (stages.propose.outstanding().exceedMemory()) {
                    // The queue may not run empty during a long synchronization.
                    stages.apply.applyUpTo(committed);
                }
                stages.members.forwarder().logged(zxid, record);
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
        return stages.limits.memory().reserveBacklog(bytes);
    }

    @Override
    public void afterLog(Runnable work) {
        log.publishNow(work);
    }

    @Override
    public void inBackground(Runnable work) {
        bookkeeping.add(work);
    }

    /** Waits for the task that is writing to the storage, and starts no further one. */
    void stopBookkeeping() {
        bookkeeping.close();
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
        loggedZxid = lastZxid;
        tasks.addAndSchedule(() -> member.reloader.truncated(lastZxid));
    }

    @Override
    public void takeSnapshot(long atLeastZxid) {
        tasks.addAndSchedule(() -> stages.snapshots.request(atLeastZxid));
    }

    @Override
    public void takeSnapshot(long atLeastZxid, Consumer<StreamedSnapshot> fallback) {
        tasks.addAndSchedule(() -> stages.snapshots.request(atLeastZxid, fallback));
    }

    @Override
    public void requested(long link, ForwardedRequest request) {
        enqueue(() -> stages.writes.leader().requested(link, request));
    }

    @Override
    public void synced() {
        enqueueWhenApplied(stages.members.forwarder()::synced);
    }

    @Override
    public void touched(long link, List<TouchedSession> sessions) {
        enqueue(() -> stages.sessions.owners().touched(sessions));
    }

    @Override
    public void revalidate(long link, long sessionId, int timeoutMillis) {
        enqueueWhenApplied(() -> stages.writes.leader().revalidate(link, sessionId, timeoutMillis));
    }

    @Override
    public void revalidated(long sessionId, boolean valid) {
        enqueueWhenApplied(() -> stages.sessions.lifecycle().revalidated(sessionId, valid));
    }

    @Override
    public void sessionFencingEnabled(long epoch) {
        previousEpoch = OptionalLong.of(epoch);
    }

    @Override
    public void leasesRequested(long link, List<TouchedSession> sessions) {
        requestReceived(link, LeaseMessages.request(sessions));
    }

    @Override
    public void leasesRenewed(List<Long> refused) {
        responseReceived(LeaseMessages.response(refused));
    }

    @Override
    public Set<Integer> channelTypes() {
        return stages.members.channel().servedTypes();
    }

    @Override
    public void channelOpened(Set<Integer> types) {
        // A shadow sends no request to the leader.
        stages.members.channel().opened(stages.sessions.lifecycle().isShadow() ? Set.of() : types);
    }

    @Override
    public void requestReceived(long link, ChannelMessage request) {
        enqueue(() -> stages.members.channel().requestReceived(link, request));
    }

    @Override
    public void responseReceived(ChannelMessage response) {
        enqueue(() -> stages.members.channel().responseReceived(response));
    }

    /** Queues a task that the state thread runs after it has applied everything committed so far. */
    private void enqueueWhenApplied(Runnable task) {
        long committed = commit.committedZxid();
        enqueue(() -> {
            stages.apply.applyUpTo(committed);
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
        tasks.addAndSchedule(() -> stages.members.configNode().changed(text));
    }

    @Override
    public void electionStarted(String reason) {
        member.elections.started(reason);
        updateReadOnlyMode(member.roles::electionStarted);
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
        return stages.parts.repair().maySetAside();
    }

    @Override
    public void setDataAside() {
        try {
            var unused = stages.parts.repair().setAside();
        } catch (StorageException failure) {
            if (!stages.parts.repair().state().awaitsRepair()) {
                throw failure;
            }
        }
    }

    @Override
    public void repairRefused(String reason) {
        stages.parts.repair().leaderRejected(reason);
    }

    private void updateReadOnlyMode(Runnable update) {
        if (member.readOnly.isEnabled()) {
            tasks.addAndSchedule(update);
        }
    }

    @Override
    public Map<String, String> initialAttributes() {
        return stages.members.attributes().own();
    }

    @Override
    public void membersReported(List<MemberReport> members) {
        tasks.addAndSchedule(() -> stages.members.attributes().reported(members));
    }

    @Override
    public void clientAddressChanged(String address) {
        clients.moveTo(address);
    }

    @Override
    public void measured(String metric, String key, long value) {
        stages.server.statistics().consensus().add(metric, key, value);
    }

    @Override
    public void stopped(String reason) {
        fatal.stop("the consensus", new ConsensusStoppedException(reason));
    }

    /** Releases any thread that is waiting for the state thread. Called once the state thread runs no more cycles. */
    @Override
    public void close() {
        closed = true;
    }
}
