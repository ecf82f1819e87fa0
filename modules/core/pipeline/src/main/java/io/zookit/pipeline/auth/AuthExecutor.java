package io.zookit.pipeline.auth;

import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.RunnableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The thread pool and bounded queue of one authentication scheme. Each scheme has its own, so a scheme that hangs does
 * not affect the others. Threads are created on demand and end after an idle timeout.
 */
public final class AuthExecutor {
    public static final int THREADS_MAX = 4;
    private static final int QUEUE_MAX = 10_000;
    private static final int IDLE_SECONDS = 10;

    private final ThreadPoolExecutor threads;

    /**
     * Creates a pool without starting any thread.
     *
     * @param name a suffix for the thread names
     */
    public AuthExecutor(String name, ThreadFactory factory) {
        threads = new ThreadPoolExecutor(
                THREADS_MAX,
                THREADS_MAX,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(QUEUE_MAX),
                work -> named(factory.newThread(work), name));
        threads.allowCoreThreadTimeOut(true);
    }

    private static Thread named(Thread thread, String name) {
        thread.setName(thread.getName() + "-" + name);
        return thread;
    }

    /**
     * Submits a task that verifies credentials.
     *
     * @return false if the queue is full or the system cannot create a thread
     */
    public boolean execute(RunnableFuture<?> work) {
        try {
            threads.execute(work);
            return true;
        } catch (RejectedExecutionException | OutOfMemoryError full) {
            return false;
        }
    }

    /** Interrupts a task, or removes it from the queue if it has not started. */
    public void cancel(RunnableFuture<?> work) {
        work.cancel(true);
        threads.remove(work);
    }

    /** Returns the number of threads that are running a task. */
    public int busy() {
        return threads.getActiveCount();
    }

    /** Interrupts all tasks and rejects new ones. */
    public void shutdown() {
        threads.shutdownNow();
    }

    /** Waits up to the given time for all threads to end, and returns whether they did. */
    public boolean awaitEnd(long nanos) throws InterruptedException {
        return threads.awaitTermination(nanos, TimeUnit.NANOSECONDS);
    }
}
