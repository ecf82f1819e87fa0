package io.zookit.pipeline.cycle;

import io.zookit.pipeline.apply.ApplyStage;
import io.zookit.pipeline.commit.CommitStage;
import io.zookit.pipeline.connection.ReplyStage;
import io.zookit.pipeline.log.DiskSpaceMonitor;
import io.zookit.pipeline.log.LogQueue;
import io.zookit.pipeline.reply.ResponseSequencer;
import io.zookit.pipeline.schedule.CycleTimer;
import io.zookit.pipeline.schedule.StateTaskQueue;
import io.zookit.pipeline.schedule.TimedTask;
import io.zookit.pipeline.session.SessionLifecycle;
import io.zookit.pipeline.snapshot.Snapshots;
import io.zookit.spi.ServerClock;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The duty cycle of the state thread. One cycle applies the committed transactions, processes new requests, runs the
 * tasks that are due, and flushes the output. The proposals of a cycle go to the log as one batch, and the output for
 * each connection is sent together. {@code StateExecutor} may run several cycles in a row on one thread.
 */
public final class DutyCycle {
    /** The time for applying transactions in one cycle. */
    private static final long APPLY_NANOS = 4_000_000;

    private final ServerClock clock;
    private final StateTaskQueue tasks;
    private final CommitStage commit;
    private final ApplyStage apply;
    private final List<TimedTask> backlog;
    private final RequestIntake intake;
    private final List<TimedTask> timers;
    private final SessionLifecycle sessions;
    private final ResponseSequencer responses;
    private final DiskSpaceMonitor diskSpace;
    private final LogQueue logQueue;
    private final ReplyStage replies;
    private final Snapshots snapshots;
    private final CycleTimer timer;
    private final BooleanSupplier hasLearnerRequests;
    private final Runnable ended;

    /**
     * Creates the duty cycle.
     *
     * @param backlog the tasks that continue earlier requests; they run in this order, before new requests are taken
     * @param timers the periodic tasks and timeouts; they run in this order, after new requests have been taken
     * @param hasLearnerRequests whether requests that learners have forwarded are queued
     * @param ended called at the end of each cycle
     */
    public DutyCycle(
            ServerClock clock,
            StateTaskQueue tasks,
            CommitStage commit,
            ApplyStage apply,
            List<TimedTask> backlog,
            RequestIntake intake,
            List<TimedTask> timers,
            SessionLifecycle sessions,
            ResponseSequencer responses,
            DiskSpaceMonitor diskSpace,
            LogQueue logQueue,
            ReplyStage replies,
            Snapshots snapshots,
            CycleTimer timer,
            BooleanSupplier hasLearnerRequests,
            Runnable ended) {
        this.clock = clock;
        this.tasks = tasks;
        this.commit = commit;
        this.apply = apply;
        this.backlog = backlog;
        this.intake = intake;
        this.timers = timers;
        this.sessions = sessions;
        this.responses = responses;
        this.diskSpace = diskSpace;
        this.logQueue = logQueue;
        this.replies = replies;
        this.snapshots = snapshots;
        this.timer = timer;
        this.hasLearnerRequests = hasLearnerRequests;
        this.ended = ended;
    }

    /**
     * Runs one cycle. Call only on the state thread. Correctness depends on the order of these calls.
     *
     * @return whether work is left because the time for one cycle was used up
     */
    public boolean run() {
        long nowMillis = begin();
        boolean unapplied = applyCommitted();
        run(backlog, nowMillis);
        intake.poll();
        run(timers, nowMillis);
        logQueue.publish();
        replies.flush();
        intake.resumePausedConnections();
        snapshots.endCycle(nowMillis);
        intake.pauseWrites(snapshots.delaysRequests());
        timer.at(nextDeadlineMillis(nowMillis));
        ended.run();
        return unapplied || intake.hasWork() || replies.unread().hasSendableBacklogs();
    }

    private static void run(List<TimedTask> tasks, long nowMillis) {
        for (int i = 0; i < tasks.size(); i++) {
            tasks.get(i).run(nowMillis);
        }
    }

    private long begin() {
        long nowMillis = clock.monotonicMillis();

        responses.beginCycle(clock.monotonicNanos());
        sessions.beginCycle(nowMillis);
        diskSpace.beginCycle(nowMillis);
        return nowMillis;
    }

    /**
     * Drains the task queue before reading the committed zxid. Every transaction that was committed before a learner
     * sent a request is therefore applied here before that request is processed.
     */
    private boolean applyCommitted() {
        tasks.drain();
        long endNanos = hasLearnerRequests.getAsBoolean() ? Long.MAX_VALUE : responses.cycleNanos() + APPLY_NANOS;
        return apply.applyUpTo(commit.committedZxid(), endNanos);
    }

    private long nextDeadlineMillis(long nowMillis) {
        long tasks = Math.min(earliestDeadline(backlog, nowMillis), earliestDeadline(timers, nowMillis));
        return Math.min(tasks, snapshots.nextDeadlineMillis(nowMillis));
    }

    private static long earliestDeadline(List<TimedTask> tasks, long nowMillis) {
        long earliest = Long.MAX_VALUE;
        for (int i = 0; i < tasks.size(); i++) {
            earliest = Math.min(earliest, tasks.get(i).nextDeadlineMillis(nowMillis));
        }
        return earliest;
    }
}
