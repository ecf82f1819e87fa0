package io.zookit.jobs;

import org.jspecify.annotations.Nullable;

/**
 * A running task, as sampled for stall detection. If two samples are equal, the thread made no progress between them.
 *
 * @param work a description, for operators, of what is blocked while the task runs
 * @param thread the thread that runs the task
 * @param progress a value that changes whenever the thread makes progress, for example by starting another task
 */
public record RunningTask(String work, Thread thread, Object progress) {
    // Written by hand because the first call of a record's generated equals or hashCode takes 20 ms or more.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RunningTask that
                && thread == that.thread
                && work.equals(that.work)
                && progress.equals(that.progress);
    }

    @Override
    public int hashCode() {
        return 31 * thread.hashCode() + progress.hashCode();
    }
}
