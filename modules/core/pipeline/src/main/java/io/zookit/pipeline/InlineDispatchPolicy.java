package io.zookit.pipeline;

import io.zookit.pipeline.thread.StateExecutor;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Decides whether the consensus thread processes its own output, such as commits, or hands that work to another thread.
 * The consensus thread does a small amount of work itself, at the end of its cycle. It hands off larger amounts, so
 * that messages to and from other servers are not delayed.
 */
final class InlineDispatchPolicy {
    /** The most tasks that run inline: enough for one write and its related tasks. */
    private static final int INLINE_TASKS_MAX = 3;

    private final StateExecutor executor;
    /** The number of tasks announced since the last consensus cycle ended. */
    private final AtomicLong announced = new AtomicLong();

    private volatile boolean reportsCycleEnd;

    InlineDispatchPolicy(StateExecutor executor) {
        this.executor = executor;
    }

    /**
     * Announces work for the state thread. The work is deferred to the end of the consensus cycle if the consensus
     * reports that event, and is scheduled immediately otherwise.
     *
     * @param tasks the number of tasks, as far as it is known; a value below 1 is treated as 1
     */
    void announce(long tasks) {
        if (reportsCycleEnd) {
            announced.addAndGet(Math.max(1, tasks));
        } else {
            executor.schedule();
        }
    }

    /**
     * Dispatches the announced work at the end of a consensus cycle. The calling thread must hold no locks. After the
     * first call, the consensus must call this method at the end of every cycle.
     */
    void consensusCycleEnded() {
        if (!reportsCycleEnd) {
            reportsCycleEnd = true;
            executor.schedule();
            return;
        }
        long tasks = announced.get() == 0 ? 0 : announced.getAndSet(0);
        if (tasks > INLINE_TASKS_MAX) {
            executor.schedule();
        } else if (tasks > 0) {
            executor.runInlineBriefly();
        }
    }

    /** Returns whether the consensus reports the end of each cycle, so that work can be deferred until then. */
    boolean reportsCycleEnd() {
        return reportsCycleEnd;
    }
}
