package io.zookit.pipeline.snapshot;

import io.zookit.model.Zxid;
import io.zookit.pipeline.snapshot.SnapshotSchedule.Reason;
import io.zookit.pipeline.stage.log.DiskSpaceMonitor;
import io.zookit.pipeline.stage.log.LogGrowthCounter;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.thread.Workers;
import io.zookit.snapshotting.LearnerSnapshot;
import io.zookit.snapshotting.Purger;
import io.zookit.snapshotting.ReplayBudget;
import io.zookit.snapshotting.SnapshotOutput;
import io.zookit.snapshotting.SnapshotPolicy;
import io.zookit.snapshotting.SnapshotWriteJob;
import io.zookit.spi.ServerClock;
import io.zookit.spi.consensus.Role;
import io.zookit.spi.consensus.StreamedSnapshot;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.TransactionLog;
import io.zookit.tree.DataTree;
import io.zookit.wire.MemberQuery;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes periodic snapshots without pausing the server. The state thread traverses the tree in short time slices between
 * requests, and a worker writes the captured znodes. A znode that changes during the traversal is captured before the
 * change is applied, so a snapshot is exactly the state at one zxid.
 *
 * <p>The {@link SnapshotSchedule} decides when a {@link SnapshotRun} starts.
 * If a learner needs a snapshot that cannot be stored, the same traversal feeds a {@link LearnerSnapshot}.
 */
public final class Snapshots implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Snapshots.class);

    /** The limit on the heap that a snapshot may retain, until {@link #retainedBytesMax} sets another. */
    private static final long RETAINED_BYTES_DEFAULT = 64 << 20;

    /** A snapshot must also start if the log is stalled, or its end is never committed. */
    private static final long ROLL_WAIT_MILLIS_MAX = 500;

    private final ServerContext server;
    private final ReplicaState state;
    private final ServerClock clock;
    private final Storage storage;
    private final Hooks hooks;
    private final SnapshotStatistics statistics;
    private final Workers workers;
    private final boolean includesDigest;
    private final boolean boundsLogFiles;
    private final Purger purger;
    private final SnapshotSpace space;
    private final SnapshotSchedule schedule;
    private final SnapshotThrottle throttle = new SnapshotThrottle();
    private final SnapshotBackpressure backpressure = new SnapshotBackpressure();

    /** Guards starting and suspending snapshots, since the thread that modifies the storage can suspend them. */
    private final Object startLock = new Object();

    /** Whether recovery loaded blocks, which is the assumed format until a snapshot is written. */
    private boolean recoveredBlocks;

    /** The snapshot that is being sent from memory. No other snapshot starts until it has ended. */
    private volatile @Nullable LearnerSnapshot stream;

    /** The writer of the newest stored snapshot. It outlives the traversal. */
    private volatile @Nullable SnapshotWriteJob writeJob;

    /** The traversal in progress, which feeds either {@link #writeJob} or {@link #stream}. */
    private @Nullable SnapshotRun run;

    /** A learner's request to read the snapshot from memory if none can be stored. */
    private @Nullable StreamRequest streamRequest;

    /** The snapshot that is due, and waits until it covers the log file that it has ended. */
    private @Nullable DueSnapshot due;

    /** Whether a learner waits for the next snapshot. */
    private boolean isAwaitedByLearner;

    private volatile boolean suspended;
    private long retainedBytesMax = RETAINED_BYTES_DEFAULT;

    private record DueSnapshot(Reason reason, boolean rolls, long deadlineMillis) {}

    private record StreamRequest(long atLeastZxid, Consumer<StreamedSnapshot> receiver) {}

    /**
     * The calls from the snapshots to the rest of the server.
     *
     * @param rollLog requests a new log file
     * @param zxidBeforeRoll supplies the last zxid before that file, or 0 if it is unknown
     * @param releaseLog ends the current log file at once, on any thread, if the snapshot with a zxid covers it
     * @param syncedZxid supplies the zxid of the last log sync, on any thread
     * @param scheduleCycle schedules a cycle of the state thread
     * @param snapshotTaken notifies the consensus of each completed snapshot
     */
    public record Hooks(
            Runnable rollLog,
            LongSupplier zxidBeforeRoll,
            LongPredicate releaseLog,
            LongSupplier syncedZxid,
            Runnable scheduleCycle,
            Runnable snapshotTaken) {}

    /** @param logGrowth counts what was logged since the snapshot from which the server recovered */
    public Snapshots(
            ServerContext server,
            DiskSpaceMonitor diskSpace,
            Storage storage,
            LogGrowthCounter logGrowth,
            Hooks hooks,
            SnapshotStatistics statistics,
            Workers workers,
            RandomGenerator random,
            SnapshotOptions options) {
        this.server = server;
        this.state = server.state();
        this.clock = server.clock();
        this.storage = storage;
        this.hooks = hooks;
        this.statistics = statistics;
        this.workers = workers;
        this.includesDigest = options.digest();
        this.boundsLogFiles = options.policy().boundsLogFiles();
        this.purger = new Purger(storage, options.retention(), clock, statistics, hooks.releaseLog());
        this.space = new SnapshotSpace(
                state, diskSpace, storage, purger, options.retention().purges());
        this.schedule = new SnapshotSchedule(
                state,
                logGrowth,
                options.policy(),
                space,
                this::role,
                this::usesBlocks,
                this::needsTooManyFiles,
                random);
    }

    public SnapshotStatistics statistics() {
        return statistics;
    }

    private Role role() {
        return server.role().isStandalone() ? Role.LEADING : server.role().now();
    }

    private boolean usesBlocks() {
        SnapshotWriteJob latest = writeJob;
        return latest == null ? recoveredBlocks : latest.writesBlocks();
    }

    /** The recovered state may be uncommitted, if a member has been started as a standalone server, so it gets no snapshot for this reason. */
    private boolean needsTooManyFiles() {
        return !suspended && !schedule.hasRecoveredState() && neededFiles() > TransactionLog.RESTART_FILES_MAX;
    }

    private int neededFiles() {
        return storage.log().filesNeededAfter(statistics.newest().zxid());
    }

    /** Records whether recovery has loaded the state from blocks. */
    public void recoveredBlocks(boolean fromBlocks) {
        recoveredBlocks = fromBlocks;
    }

    /** Starts the background purging. */
    public void start() {
        purger.start(workers);
    }

    /** Keeps a number of snapshots, or {@link MemberQuery#CONFIGURED_RETENTION}. Thread-safe. */
    public void purge(int retainedSnapshots) {
        if (retainedSnapshots == MemberQuery.CONFIGURED_RETENTION) {
            purger.purgeNow();
        } else {
            purger.purgeNow(retainedSnapshots);
        }
    }

    /** Continues the snapshot in progress, or starts one if it is due. Called at the end of each cycle. */
    public void endCycle(long nowMillis) {
        space.update(isWriting(), run == null ? 0 : run.uncapturedBytes(), nowMillis);
        superviseStream(nowMillis);
        if (run != null) {
            continueRun(run, nowMillis);
        } else if (stream == null && !isWriting()) {
            beginIfDue(nowMillis);
        }
        if (backpressure.update(run == null ? 0 : run.retainedBytes(), retainedBytesMax, nowMillis)) {
            hooks.scheduleCycle().run();
        }
    }

    private void beginIfDue(long nowMillis) {
        if (due == null && writeJob != null && writeJob.isWritten()) {
            schedule.written(
                    statistics.newest().zxid() >= hooks.zxidBeforeRoll().getAsLong());
        }
        Reason reason = due == null ? schedule.reason(nowMillis) : due.reason();
        if (reason != Reason.NONE && space.hasRoom() && !suspended) {
            beginAfterRoll(due == null ? roll(reason, nowMillis) : due, nowMillis);
            return;
        }
        due = null;
        if (streamRequest != null
                && state.tree().lastZxid() >= streamRequest.atLeastZxid()
                && (schedule.isRequestDue() || hasWriteFailed())) {
            beginStream(streamRequest.receiver());
        }
    }

    /**
     * Requests a new log file, unless interrupted snapshots have added so many that a cleanup job would delete a needed one. Freeing space
     * takes precedence over that bound.
     */
    private DueSnapshot roll(Reason reason, long nowMillis) {
        boolean rolls = !boundsLogFiles
                || reason == Reason.FREE_SPACE
                || space.mustFreeLog(schedule.loggedBytes())
                || neededFiles() < TransactionLog.RESTART_FILES_MAX;
        if (rolls) {
            hooks.rollLog().run();
        }
        return new DueSnapshot(reason, rolls, rolls ? nowMillis + ROLL_WAIT_MILLIS_MAX : nowMillis);
    }

    /**
     * Starts the snapshot when it covers the whole old log file, which a purge can then delete. A snapshot for a learner does not wait,
     * because the end of that file may be committed only after the learner has received it.
     */
    private void beginAfterRoll(DueSnapshot next, long nowMillis) {
        boolean waits = !isAwaitedByLearner
                && nowMillis < next.deadlineMillis()
                && state.tree().lastZxid() < hooks.zxidBeforeRoll().getAsLong();
        due = waits ? next : null;
        if (!waits) {
            begin(next, nowMillis);
        }
    }

    private boolean isWriting() {
        return writeJob != null && !writeJob.isOver();
    }

    private boolean hasWriteFailed() {
        return writeJob != null && writeJob.hasFailed();
    }

    private void superviseStream(long nowMillis) {
        LearnerSnapshot current = stream;
        if (current == null) {
            return;
        }
        current.checkProgress(nowMillis);
        if (current.isOver()) {
            if (run != null) {
                run.abort();
                run = null;
            }
            current.discardChunks();
            stream = null;
        }
    }

    /**
     * Returns whether new requests must wait until the writer has caught up with the znodes that were captured because
     * they changed.
     */
    public boolean delaysRequests() {
        return backpressure.delaysRequests();
    }

    /**
     * Requests a snapshot as soon as possible, for a learner or an operator. A snapshot whose traversal is in progress
     * fulfills the request if it is recent enough.
     *
     * @param atLeastZxid the zxid that must be applied before the snapshot starts
     */
    public void request(long atLeastZxid) {
        schedule.request(atLeastZxid, run != null);
    }

    /** Requests a snapshot for a learner. If it cannot be stored, the fallback receives one that is read from memory. */
    public void request(long atLeastZxid, Consumer<StreamedSnapshot> fallback) {
        request(atLeastZxid);
        isAwaitedByLearner = true;
        streamRequest = new StreamRequest(atLeastZxid, fallback);
    }

    /**
     * Requests a snapshot for an operator, if there is room for it.
     *
     * @param toReclaim whether the operator purges afterwards, so that the snapshot may use more of the free space
     * @return false if there is too little free space
     */
    public boolean requestIfRoom(long atLeastZxid, boolean toReclaim) {
        if (!space.admitRequest(toReclaim)) {
            return false;
        }
        request(atLeastZxid);
        return true;
    }

    /**
     * Sets the maximum heap for the old states of znodes that change before the writer reaches them. If that limit is
     * exceeded, the snapshot is aborted.
     */
    public void retainedBytesMax(long bytes) {
        retainedBytesMax = bytes;
    }

    /** Returns whether no snapshot is in progress or requested. */
    public boolean isIdle() {
        return run == null && due == null && !schedule.hasRequest() && !isWriting();
    }

    /**
     * Resets the counters that trigger a snapshot, after a state reload.
     *
     * @param replayed the number of transactions that the reload replayed; a restart would replay them too
     * @param replayedBytes their total size
     */
    public void restart(long replayed, long replayedBytes) {
        schedule.restart(replayed, replayedBytes);
        due = null;
    }

    /** Treats a truncation like a restart, as ZooKeeper does. */
    public void logTruncated() {
        schedule.logTruncated();
    }

    /**
     * Aborts the snapshot in progress, waits for its worker to end, and prevents new snapshots until {@link #resume} is
     * called. Called by the consensus thread.
     */
    public void suspend() {
        SnapshotWriteJob current;
        synchronized (startLock) {
            suspended = true;
            current = writeJob;
        }
        if (current != null) {
            current.abort();
        }
        LearnerSnapshot currentStream = stream;
        if (currentStream != null) {
            currentStream.abort();
        }
        purger.suspend();
        if (current != null) {
            current.join();
        }
    }

    /** Allows snapshots again. Called by the consensus thread. */
    public void resume() {
        synchronized (startLock) {
            suspended = false;
        }
        purger.resume();
    }

    private List<SnapshotOutput.OpenSession> openSessions() {
        // A standalone server does not log a changed session timeout, so only its snapshots record that.
        boolean isStandalone = server.role().isStandalone();
        List<SnapshotOutput.OpenSession> sessions = new ArrayList<>();
        state.sessions()
                .forEach(session -> sessions.add(new SnapshotOutput.OpenSession(
                        session.id(), isStandalone ? session.timeoutMillis() : session.loggedTimeoutMillis())));
        return sessions;
    }

    private void begin(DueSnapshot next, long nowMillis) {
        long zxid = state.tree().lastZxid();
        // The recovered state is durable.
        BooleanSupplier isLogged = schedule.hasRecoveredState()
                ? () -> true
                : () -> hooks.syncedZxid().getAsLong() >= zxid;
        SnapshotWriteJob started = new SnapshotWriteJob(
                storage,
                purger,
                zxid,
                state.tree().hashSalt(),
                isLogged,
                openSessions(),
                clock,
                statistics,
                hooks.scheduleCycle(),
                hooks.snapshotTaken());
        if (!tryStartWriter(started)) {
            return;
        }
        LOG.debug("Starting a snapshot at zxid {}: {}", Zxid.text(zxid), next.reason());
        boolean awaited = schedule.hasRequest();
        isAwaitedByLearner = false;
        schedule.started(nowMillis, next.rolls());
        space.requestFulfilled();
        beginRun(started, awaited);
    }

    /** Leaves the schedule of the stored snapshots unchanged, including a request for one. */
    private void beginStream(Consumer<StreamedSnapshot> receiver) {
        LearnerSnapshot started;
        synchronized (startLock) {
            // Without a role, the tree may contain uncommitted transactions.
            if (suspended) {
                return;
            }
            DataTree tree = state.tree();
            started = new LearnerSnapshot(
                    tree.lastZxid(), tree.acls(), tree.hashSalt(), openSessions(), hooks.scheduleCycle());
            stream = started;
        }
        streamRequest = null;
        beginRun(started, /* awaited= */ true);
        receiver.accept(started);
    }

    private void beginRun(SnapshotOutput output, boolean awaited) {
        run = new SnapshotRun(state, output, awaited);
        output.digest(includesDigest ? state.tree().digest() : null);
        hooks.scheduleCycle().run();
    }

    /** Starts the writer of a snapshot. Returns false if snapshots are suspended. */
    private boolean tryStartWriter(SnapshotWriteJob next) {
        synchronized (startLock) {
            if (!suspended) {
                next.start(workers);
                writeJob = next;
            }
            return !suspended;
        }
    }

    /** Passes the captured chunks to the worker, and traverses one slice if it is due. */
    private void continueRun(SnapshotRun current, long nowMillis) {
        current.handOver();
        boolean tooSlow = current.retainedBytes() > retainedBytesMax;
        if (current.hasLostOutput() || tooSlow) {
            current.abort();
            run = null;
            if (streamRequest != null && hasWriteFailed()) {
                hooks.scheduleCycle().run();
            }
        }
        if (tooSlow) {
            LOG.warn(
                    "Snapshot aborted: znodes change faster than the snapshot is written, and the old znode versions kept for the snapshot exceed {} bytes of heap. The snapshot will be retried",
                    retainedBytesMax);
            if (current.isAwaited()) {
                schedule.retry(current.zxid());
            }
        }
        throttle.endCycle(
                nowMillis, server.statistics().received() + state.tree().lastZxid());
        if (run != null
                && !current.waitsForOutput()
                && (nowMillis >= throttle.nextSliceMillis() || isUrgent(current))) {
            long beganNanos = clock.monotonicNanos();
            traverseSlice(current, beganNanos);
            boolean overdue = schedule.reasonFromLog(nowMillis) != Reason.NONE;
            throttle.walked(clock.monotonicMillis(), clock.monotonicNanos() - beganNanos, overdue);
        }
    }

    /**
     * Returns whether to traverse without pauses: a caller is waiting for the snapshot, disk space is low, the
     * traversal is too slow for the {@link ReplayBudget}, or the log written since this snapshot started is already
     * large enough for another snapshot.
     */
    private boolean isUrgent(SnapshotRun current) {
        return current.isAwaited()
                || schedule.hasRequest()
                || space.isRunningOut(schedule.loggedBytes())
                || schedule.isBehind(current.capturedShare())
                || SnapshotPolicy.hasOutgrown(schedule.loggedBytes(), state.snapshotBytes());
    }

    /** Returns when a snapshot may start, or the traversal or the delayed requests resume, in milliseconds of the monotonic clock. */
    public long nextDeadlineMillis(long nowMillis) {
        long resume =
                run != null && nowMillis < throttle.nextSliceMillis() ? throttle.nextSliceMillis() : Long.MAX_VALUE;
        LearnerSnapshot currentStream = stream;
        long stallMillis = currentStream == null ? Long.MAX_VALUE : currentStream.deadlineMillis();
        long startMillis = due == null ? schedule.nextDeadlineMillis(nowMillis) : due.deadlineMillis();
        return Math.min(Math.min(resume, stallMillis), Math.min(startMillis, backpressure.deadlineMillis()));
    }

    /**
     * Traverses the tree until it is complete, the output is full, or the time slice ends. The slice is longer while the
     * traversal is behind schedule.
     */
    private void traverseSlice(SnapshotRun current, long beganNanos) {
        while (!current.waitsForOutput()) {
            if (current.step()) {
                run = null;
                // A learner that times out while it waits for this snapshot reconnects and requests it again.
                if (stream == null && schedule.fulfillRequest(current.zxid())) {
                    space.requestFulfilled();
                }
                return;
            }
            long tookNanos = clock.monotonicNanos() - beganNanos;
            if (tookNanos >= SnapshotThrottle.SLICE_NANOS
                    && (tookNanos >= SnapshotThrottle.CATCH_UP_SLICE_NANOS
                            || !schedule.isBehind(current.capturedShare()))) {
                hooks.scheduleCycle().run();
                return;
            }
        }
    }

    /** Aborts and discards the snapshot in progress, and waits for its worker. Call after the last cycle. */
    @Override
    public void close() {
        suspend();
        purger.close();
    }
}
