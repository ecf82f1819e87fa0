package io.zookit.pipeline.thread;

import io.zookit.persistence.JobRunner;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/** Runs tasks in order on one worker, which starts with the first task. Thread-safe. */
public final class BackgroundTasks implements AutoCloseable {
    private final Workers workers;
    private final String role;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private JobRunner.@Nullable Worker worker;
    private volatile boolean closed;

    /** @param role the purpose of the tasks, used in the thread name */
    public BackgroundTasks(Workers workers, String role) {
        this.workers = workers;
        this.role = role;
    }

    /** Queues a task, which must handle its own exceptions. */
    public synchronized void add(Runnable task) {
        tasks.add(task);
        if (worker != null) {
            worker.wake();
        } else if (!closed) {
            worker = workers.begin(role, this::runNext);
        }
    }

    private long runNext() {
        if (closed) {
            return JobRunner.OVER;
        }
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
        JobRunner.Worker started;
        synchronized (this) {
            closed = true;
            started = worker;
        }
        if (started != null) {
            started.wake();
            started.join();
        }
    }
}
