package io.zookit.pipeline.thread;

import io.zookit.jobs.RunningTask;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Serializes access to the replicated state (tree, sessions and watches) without a dedicated thread. A thread that
 * submits work runs that work itself and is called the <em>state thread</em> while it does. If another thread is
 * already the state thread, that thread runs the work instead. One pass through all pending work is a <em>cycle</em>.
 *
 * <p>A dedicated state thread would have to be woken for each request that arrives on an idle server. Avoiding that
 * hand-off saves CPU time when one request is in flight, and makes no difference under a pipelined load.
 *
 * <p>After syncing the log to disk, the log thread schedules the next cycle on a transport thread, because applying
 * transactions on the log thread would delay the next sync. In an ensemble, the thread that delivers a commit to an
 * otherwise idle server (the reader of a peer connection, or the log thread) runs the cycle itself; see
 * {@link #runInlineBriefly}.
 *
 * <p>A counter holds the number of submissions that have not been processed. The state thread gives up its role only
 * when it has reduced the counter to zero, so no submitted work is lost. The atomic updates also make all changes to
 * the state visible to the next state thread.
 */
public final class StateExecutor {
    /** The most consecutive cycles that a thread runs before it returns to its own event loop. */
    private static final int CYCLES_MAX = 16;

    /**
     * The maximum number of consecutive cycles for a thread that must return quickly because other threads depend on
     * it.
     */
    private static final int BRIEF_CYCLES_MAX = 2;

    private final AtomicInteger announced = new AtomicInteger();
    private final Runnable cycle;
    private final Executor fallback;

    /** Set during a cycle that leaves work for the next one. */
    private boolean unfinished;
    /** Tracks the thread that is running a cycle. */
    private final TaskTracker tracker = new TaskTracker("requests");

    /**
     * Creates the executor.
     *
     * @param cycle runs one cycle, which processes all work announced so far
     * @param fallback runs the cycles that should not run on the caller's thread
     */
    public StateExecutor(Runnable cycle, Executor fallback) {
        this.cycle = cycle;
        this.fallback = fallback;
    }

    /** Announces work and, if there is no state thread, runs the work on the calling thread. */
    public void runInline() {
        if (announced.getAndIncrement() == 0) {
            runCycles(CYCLES_MAX);
        }
    }

    /** Like {@link #runInline}, but hands the work to the fallback executor after fewer cycles. */
    public void runInlineBriefly() {
        if (announced.getAndIncrement() == 0) {
            runCycles(BRIEF_CYCLES_MAX);
        }
    }

    /** Announces work and, if there is no state thread, schedules the work on the fallback executor. */
    public void schedule() {
        if (announced.getAndIncrement() == 0) {
            fallback.execute(this::runOnFallback);
        }
    }

    /**
     * Reports that the current cycle leaves work. The next cycle runs on the fallback executor, so that the transport can
     * read and write in between. Call only on the state thread.
     */
    public void continueLater() {
        unfinished = true;
    }

    /** Returns whether the calling thread is running a cycle. */
    public boolean isStateThread() {
        return tracker.isCurrentThread();
    }

    /** Returns the running cycle, if any, for stall detection. Thread-safe. */
    public Optional<RunningTask> runningTask() {
        return tracker.runningTask();
    }

    private void runOnFallback() {
        runCycles(CYCLES_MAX);
    }

    private void runCycles(int cyclesMax) {
        int seen = announced.get();
        for (int cycles = 0; cycles < cyclesMax; cycles++) {
            tracker.begin();
            cycle.run();
            tracker.end();
            if (unfinished) {
                unfinished = false;
                break;
            }
            seen = announced.addAndGet(-seen);
            if (seen == 0) {
                return;
            }
        }
        // The counter is still above zero, so no other thread can take over before the fallback executor continues.
        fallback.execute(this::runOnFallback);
    }
}
