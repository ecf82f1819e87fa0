package io.zookit.pipeline;

import io.zookit.monitoring.ConsensusMetrics;
import io.zookit.pipeline.apply.ApplyStage;
import io.zookit.pipeline.arrival.ClientPort;
import io.zookit.pipeline.commit.CommitStage;
import io.zookit.pipeline.ensemble.LeaderRequestHandler;
import io.zookit.pipeline.ensemble.MemberAttributes;
import io.zookit.pipeline.ensemble.RequestForwarder;
import io.zookit.pipeline.ensemble.StatusAttributes;
import io.zookit.pipeline.log.LogQueue;
import io.zookit.pipeline.role.ConfigNodeUpdater;
import io.zookit.pipeline.role.ElectionHistory;
import io.zookit.pipeline.role.RoleTransitions;
import io.zookit.pipeline.role.StateReloader;
import io.zookit.pipeline.schedule.BackgroundTasks;
import io.zookit.pipeline.schedule.InlineDispatchPolicy;
import io.zookit.pipeline.schedule.StateExecutor;
import io.zookit.pipeline.schedule.StateTaskQueue;
import io.zookit.pipeline.schedule.Workers;
import io.zookit.pipeline.session.EnsembleSessionResumer;
import io.zookit.pipeline.session.SessionLeases;
import io.zookit.pipeline.setup.FatalErrorHandler;
import io.zookit.pipeline.snapshot.Snapshots;
import io.zookit.spi.consensus.EnsembleReplica;
import io.zookit.spi.consensus.ForwardedRequest;
import io.zookit.spi.consensus.MemberReport;
import io.zookit.spi.consensus.Role;
import io.zookit.spi.consensus.TouchedSession;
import io.zookit.spi.storage.Storage;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * Adapts the pipeline to the consensus of an ensemble. Passes transactions to the log ring and all other events to the
 * state thread. The consensus calls every method except {@link #close}, from one thread at a time.
 *
 * <p>A <em>cycle</em> is one pass of the state thread over its pending work.
 */
final class EnsembleReplicaAdapter implements EnsembleReplica, AutoCloseable {
    /** The size of the received transactions at which a learner stops reading until the state thread has charged them. */
    private static final int UNCHARGED_BYTES_MAX = 16 << 20;

    private final Storage storage;
    private final StateTaskQueue tasks;
    private final StateExecutor executor;
    private final InlineDispatchPolicy dispatch;
    private final LogQueue log;
    private final ApplyStage apply;
    private final RoleTransitions roles;
    private final StateReloader reloader;
    private final ConfigNodeUpdater configNode;
    private final EnsembleSessionResumer resumer;
    private final SessionLeases leases;
    private final CommitStage commit;
    private final RequestForwarder forwarder;
    private final LeaderRequestHandler leader;
    private final Snapshots snapshots;
    private final MemberAttributes attributes;
    private final ElectionHistory elections;
    private final ConsensusMetrics metrics;
    private final ClientPort clients;
    private final Workers workers;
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
     * Creates the adapter.
     *
     * @param lastZxid the newest zxid in the recovered log
     * @param workers used to pause while waiting for the state thread
     * @param fatal is notified when the consensus stops permanently
     */
    EnsembleReplicaAdapter(
            Storage storage,
            StateTaskQueue tasks,
            StateExecutor executor,
            LogQueue log,
            CommitStage commit,
            ApplyStage apply,
            RoleTransitions roles,
            StateReloader reloader,
            ConfigNodeUpdater configNode,
            EnsembleSessionResumer resumer,
            SessionLeases leases,
            RequestForwarder forwarder,
            LeaderRequestHandler leader,
            Snapshots snapshots,
            MemberAttributes attributes,
            ElectionHistory elections,
            ConsensusMetrics metrics,
            ClientPort clients,
            long lastZxid,
            Workers workers,
            FatalErrorHandler fatal) {
        this.storage = storage;
        this.tasks = tasks;
        this.executor = executor;
        this.dispatch = new InlineDispatchPolicy(executor);
        this.log = log;
        this.apply = apply;
        this.roles = roles;
        this.reloader = reloader;
        this.configNode = configNode;
        this.resumer = resumer;
        this.leases = leases;
        this.commit = commit;
        this.forwarder = forwarder;
        this.leader = leader;
        this.snapshots = snapshots;
        this.attributes = attributes;
        this.elections = elections;
        this.metrics = metrics;
        this.clients = clients;
        this.workers = workers;
        this.bookkeeping = new BackgroundTasks(workers, "bookkeeping");
        this.fatal = fatal;
        this.loggedZxid = lastZxid;
        snapshots.suspend();
    }

    @Override
    public Storage storage() {
        return storage;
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
            elections.ended(epoch, changed == Role.LEADING);
            snapshots.resume();
            OptionalLong fencing = previousEpoch;
            previousEpoch = OptionalLong.empty();
            tasks.addAndSchedule(() -> {
                roles.begin(changed, epoch, committed, fencing);
                if (changed == Role.LEADING) {
                    StatusAttributes.publishLeadership(attributes, epoch);
                }
            });
        } else if (before != Role.LOOKING) {
            long logged = loggedZxid;
            AtomicBoolean ended = new AtomicBoolean();
            tasks.addAndSchedule(() -> roles.end(committed, logged, () -> ended.set(true)));
            snapshots.suspend();
            awaitStateThread(ended::get);
        }
    }

    private void awaitStateThread(BooleanSupplier done) {
        while (!done.getAsBoolean() && !closed) {
            if (executor.isStateThread()) {
                tasks.drain();
            } else {
                workers.pause();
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
            if (before - takenBytes.get() > UNCHARGED_BYTES_MAX) {
                executor.schedule();
                awaitStateThread(() -> takenBytes.get() == before);
            }
            receivedBytes += record.length;
            tasks.add(() -> {
                takenBytes.setRelease(before + record.length);
                forwarder.logged(zxid, record);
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
    public void reload() {
        tasks.addAndSchedule(reloader::reload);
    }

    @Override
    public void truncated(long lastZxid) {
        loggedZxid = lastZxid;
        tasks.addAndSchedule(() -> reloader.truncated(lastZxid));
    }

    @Override
    public void takeSnapshot(long atLeastZxid) {
        tasks.addAndSchedule(() -> snapshots.request(atLeastZxid));
    }

    @Override
    public void requested(long link, ForwardedRequest request) {
        enqueue(() -> leader.requested(link, request));
    }

    @Override
    public void synced() {
        enqueueWhenApplied(forwarder::synced);
    }

    @Override
    public void touched(long link, List<TouchedSession> sessions) {
        enqueue(() -> leader.touched(sessions));
    }

    @Override
    public void revalidate(long link, long sessionId, int timeoutMillis) {
        enqueueWhenApplied(() -> leader.revalidate(link, sessionId, timeoutMillis));
    }

    @Override
    public void revalidated(long sessionId, boolean valid) {
        enqueueWhenApplied(() -> resumer.revalidated(sessionId, valid));
    }

    @Override
    public void sessionFencingEnabled(long epoch) {
        previousEpoch = OptionalLong.of(epoch);
    }

    @Override
    public void leasesRequested(long link, List<TouchedSession> sessions) {
        enqueue(() -> leader.leasesRequested(link, sessions));
    }

    @Override
    public void leasesRenewed(List<Long> refused) {
        enqueue(() -> leases.renewed(refused));
    }

    /** Queues a task that the state thread runs after it has applied everything committed so far. */
    private void enqueueWhenApplied(Runnable task) {
        long committed = commit.committedZxid();
        enqueue(() -> {
            apply.applyUpTo(committed);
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
        tasks.addAndSchedule(() -> configNode.changed(text));
    }

    @Override
    public void electionStarted(String reason) {
        elections.started(reason);
    }

    @Override
    public Map<String, String> initialAttributes() {
        return attributes.own();
    }

    @Override
    public void membersReported(List<MemberReport> members) {
        tasks.addAndSchedule(() -> attributes.reported(members));
    }

    @Override
    public void clientAddressChanged(String address) {
        clients.moveTo(address);
    }

    @Override
    public void measured(String metric, String key, long value) {
        metrics.add(metric, key, value);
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
