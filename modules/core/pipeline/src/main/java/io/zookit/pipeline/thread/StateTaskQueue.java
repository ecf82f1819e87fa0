package io.zookit.pipeline.thread;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * A FIFO queue of tasks that other threads submit to the state thread. Nearly all are events of the consensus for {@link io.zookit.pipeline.MemberEventHandler#onEvent}.
 */
public final class StateTaskQueue {
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final Runnable announce;

    /**
     * Creates an empty queue.
     *
     * @param announce schedules a cycle of the state thread
     */
    public StateTaskQueue(Runnable announce) {
        this.announce = announce;
    }

    /** Queues a task without scheduling a cycle; the caller must ensure that one follows. Thread-safe. */
    public void add(Runnable task) {
        tasks.add(task);
    }

    /** Queues a task and schedules a cycle. Thread-safe. */
    public void addAndSchedule(Runnable task) {
        tasks.add(task);
        announce.run();
    }

    /** Runs all queued tasks. Call only on the state thread. */
    public void drain() {
        Runnable task;
        while ((task = tasks.poll()) != null) {
            task.run();
        }
    }
}
