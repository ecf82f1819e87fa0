package io.zookit.transport.netty;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the tasks of TLS handshakes. These take milliseconds, so they must not run on the event loops. Idle threads exit. Thread-safe.
 *
 * <p>Under overload, the work goes to the handshakes that can still finish. Those that have begun precede new ones. New ones start in order of
 * arrival, but newest first once the oldest has waited long, because its peer may be about to give up.
 */
final class HandshakePool implements Executor {
    private static final Logger LOG = LoggerFactory.getLogger(HandshakePool.class);

    static final long OVERLOAD_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final int IDLE_SECONDS = 10;

    private record FirstTask(Runnable task, long queuedNanos) {}

    private final LongSupplier clock;
    private final Queue<Thread> started = new ConcurrentLinkedQueue<>();
    private final ThreadPoolExecutor threads;

    // Guarded by this. Each connection has at most one task at a time, so the connection limit bounds the queues.
    private final Deque<FirstTask> firstTasks = new ArrayDeque<>();
    private final Queue<Runnable> laterTasks = new ArrayDeque<>();

    HandshakePool(int count, ThreadFactory factory, LongSupplier clock) {
        this.clock = clock;
        this.threads = new ThreadPoolExecutor(
                count, count, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), work -> {
                    started.removeIf(each -> !each.isAlive());
                    return factory.newThread(() -> {
                        started.add(Thread.currentThread());
                        work.run();
                    });
                });
        threads.allowCoreThreadTimeOut(true);
    }

    /** Returns the number of threads for tasks that do not block. The other processors remain for established connections. */
    static int defaultThreads() {
        return Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
    }

    /** Queues the first task of a handshake. */
    synchronized void begin(Runnable task) {
        requestThread();
        firstTasks.add(new FirstTask(task, clock.getAsLong()));
    }

    /** Removes a task of {@link #begin}. Returns false if it has started. */
    synchronized boolean cancel(Runnable task) {
        // The oldest clients give up first, so the search is short.
        for (Iterator<FirstTask> queued = firstTasks.iterator(); queued.hasNext(); ) {
            if (queued.next().task().equals(task)) {
                queued.remove();
                return true;
            }
        }
        return false;
    }

    /** Queues a task that precedes all new handshakes. */
    @Override
    public synchronized void execute(Runnable task) {
        requestThread();
        laterTasks.add(task);
    }

    /** Call before adding a task, so that a failure leaves nothing queued. One request for each thread is enough, because it runs all tasks. */
    private void requestThread() {
        if (threads.getQueue().size() < threads.getCorePoolSize()) {
            threads.execute(this::runTasks);
        }
    }

    private void runTasks() {
        for (Runnable task = next(); task != null && !threads.isShutdown(); task = next()) {
            try {
                task.run();
            } catch (RuntimeException failure) {
                LOG.warn("A TLS task failed", failure);
            }
        }
    }

    private synchronized @Nullable Runnable next() {
        if (!laterTasks.isEmpty() || firstTasks.isEmpty()) {
            return laterTasks.poll();
        }
        boolean overloaded = clock.getAsLong() - firstTasks.getFirst().queuedNanos() >= OVERLOAD_NANOS;
        return (overloaded ? firstTasks.removeLast() : firstTasks.removeFirst()).task();
    }

    /** Stops the threads and waits a bounded time for each. */
    void end(long timeoutMillis) throws InterruptedException {
        threads.shutdownNow();
        boolean ended = threads.awaitTermination(timeoutMillis + 1000, TimeUnit.MILLISECONDS);
        for (Thread thread : started) {
            thread.join(1000);
        }
        if (!ended) {
            LOG.warn("A TLS handshake is still blocked {} ms after shutdown was requested", timeoutMillis);
        }
    }
}
