package io.zookit.server;

import io.zookit.kernel.ClosingStack;
import io.zookit.persistence.JobRunner;
import org.jspecify.annotations.Nullable;

/** Starts and stops the thread of a periodic task. Thread-safe. */
final class BackgroundJob {
    private final String role;
    private final Task task;
    private volatile JobRunner.@Nullable Worker worker;
    private volatile boolean stopped;

    /** The steps of a job. */
    interface Task extends JobRunner.Job {
        /** Requests the end of a long step. Called from another thread. */
        default void cancel() {}

        /** Runs after the last step. */
        default void finish() {}
    }

    /** Creates a job that stops at the current position of a stack, even if it starts later. */
    static BackgroundJob register(ClosingStack running, String role, Task task) {
        BackgroundJob job = new BackgroundJob(role, task);
        running.push(job::stop);
        return job;
    }

    private BackgroundJob(String role, Task task) {
        this.role = role;
        this.task = task;
    }

    void start(JobRunner runner) {
        worker = runner.begin(role, this::step);
    }

    private long step() {
        long pauseMillis = stopped ? JobRunner.OVER : task.work();
        // The step may have consumed the wake-up.
        return stopped ? JobRunner.OVER : pauseMillis;
    }

    private void stop() {
        stopped = true;
        task.cancel();
        JobRunner.Worker current = worker;
        if (current != null) {
            current.wake();
            current.join();
            task.finish();
        }
    }
}
