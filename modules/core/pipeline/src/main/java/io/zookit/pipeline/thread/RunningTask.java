package io.zookit.pipeline.thread;

import org.jspecify.annotations.Nullable;

/**
 * A running task, as sampled for stall detection. If two samples are equal, the thread made no progress between them.
 *
 * @param work a description, for operators, of what is blocked while the task runs
 * @param thread the thread that runs the task
 * @param number distinguishes this task from other tasks of the same work
 */
public record RunningTask(String work, Thread thread, long number) {
    // Written by hand because the first call of a record's generated equals or hashCode takes 20 ms or more.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RunningTask that
                && number == that.number
                && thread == that.thread
                && work.equals(that.work);
    }

    @Override
    public int hashCode() {
        return 31 * thread.hashCode() + Long.hashCode(number);
    }
}
