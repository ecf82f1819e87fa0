package io.zookit.pipeline.thread;

import io.zookit.jobs.RunningTask;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Records which thread is running a task, so that a watchdog can detect stalls. The tracked tasks must run one at a
 * time.
 *
 * <p>A task can be as small as a single request, so the working thread uses only cheap opaque and release writes. Other
 * threads poll occasionally and tolerate slightly stale values.
 */
final class TaskTracker {
    private final String work;
    private final AtomicReference<@Nullable Thread> thread = new AtomicReference<>();
    private final AtomicLong taskCount = new AtomicLong();

    TaskTracker(String work) {
        this.work = work;
    }

    /** Records that the calling thread has started the next task. */
    void begin() {
        taskCount.setOpaque(taskCount.getPlain() + 1);
        thread.setRelease(Thread.currentThread());
    }

    /** Records that the current task has finished. */
    void end() {
        thread.setRelease(null);
    }

    /** Returns whether the calling thread is running a task. A plain read suffices: a thread sees its own writes. */
    boolean isCurrentThread() {
        return thread.getPlain() == Thread.currentThread();
    }

    /** Returns the running task, if any. Thread-safe. */
    Optional<RunningTask> runningTask() {
        Thread busy = thread.getAcquire();
        return busy == null ? Optional.empty() : Optional.of(new RunningTask(work, busy, taskCount.getOpaque()));
    }
}
