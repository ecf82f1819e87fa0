package io.zookit.pipeline.thread;

import io.zookit.jobs.JobRunner;
import io.zookit.jobs.Worker;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Runs tasks in order on one worker, which starts with the first task. Thread-safe. */
public final class BackgroundTasks implements AutoCloseable {
    private final Workers workers;
    private final String role;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final Worker worker = new Worker();

    /** @param role the purpose of the tasks, used in the thread name */
    public BackgroundTasks(Workers workers, String role) {
        this.workers = workers;
        this.role = role;
    }

    /** Queues a task, which must handle its own exceptions. */
    public void add(Runnable task) {
        tasks.add(task);
        worker.start(workers, role, this::runNext);
        worker.wake();
    }

    private long runNext() {
        Runnable task = tasks.poll();
        if (task == null) {
            return JobRunner.UNTIL_WOKEN;
        }
        task.run();
        return 0;
    }

    /** Drops the queued tasks, and waits for the one that is running. */
    @Override
    public void close() {
        worker.stop();
    }
}
