package io.zookit.pipeline.thread;

import io.zookit.jobs.RunningTask;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Tracks tasks that several threads run concurrently, so that stalls can be detected. Recording a task is too expensive
 * to do per request, but cheap enough per connection. Thread-safe.
 */
public final class ConcurrentTaskTracker {
    private final String work;
    private final AtomicLong begun = new AtomicLong();
    /** The running tasks by sequence number, one for each busy thread. */
    private final Map<Long, RunningTask> tasks = new ConcurrentHashMap<>();

    /**
     * Creates a tracker.
     *
     * @param work a description, for operators, of what is blocked while a task runs
     */
    public ConcurrentTaskTracker(String work) {
        this.work = work;
    }

    /** Runs a task on the calling thread and tracks it until it returns. */
    public <T> T during(Supplier<T> task) {
        long number = begun.incrementAndGet();
        tasks.put(number, new RunningTask(work, Thread.currentThread(), number));
        try {
            return task.get();
        } finally {
            tasks.remove(number);
        }
    }

    /** Returns the tasks that are running. */
    public List<RunningTask> runningTasks() {
        return tasks.isEmpty() ? List.of() : List.copyOf(tasks.values());
    }
}
