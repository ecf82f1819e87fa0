package io.zookit.http;

import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * The thread pools that run HTTP request handlers, which may block. The two health probes have separate pools, because
 * {@code /readyz} may wait for a busy server while {@code /livez} must respond immediately. Requests with large
 * responses share a small pool, which limits their total memory use. Threads start on demand and end when idle.
 * Thread-safe.
 */
final class HandlerPools {
    static final int THREADS = 20;
    static final int QUEUED_MAX = 128;

    static final int BULK_THREADS = 2;

    private static final int BULK_QUEUED_MAX = 32;
    private static final int READINESS_THREADS = 2;
    private static final int READINESS_QUEUED_MAX = 256;
    private static final int HANDSHAKE_THREADS = 8;
    private static final long IDLE_SECONDS = 10;

    private final Predicate<String> isBulk;
    private final ThreadPoolExecutor general;
    private final ThreadPoolExecutor bulk;
    private final ThreadPoolExecutor liveness;
    private final ThreadPoolExecutor readiness;
    private final ThreadPoolExecutor handshakes;

    HandlerPools(Predicate<String> isBulk, ThreadFactory threads) {
        this.isBulk = isBulk;
        bulk = pool(BULK_THREADS, BULK_QUEUED_MAX, threads);
        general = pool(THREADS, QUEUED_MAX, threads);
        liveness = pool(1, HttpConnections.CONNECTIONS_MAX, threads);
        readiness = pool(READINESS_THREADS, READINESS_QUEUED_MAX, threads);
        handshakes = pool(HANDSHAKE_THREADS, HttpConnections.CONNECTIONS_MAX, threads);
    }

    private static ThreadPoolExecutor pool(int size, int queuedMax, ThreadFactory threads) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                size, size, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(queuedMax), threads);
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /** Runs or queues the task of a request. Returns false if the queue is full or no thread can be started. */
    boolean submit(String path, Runnable task) {
        ThreadPoolExecutor pool = switch (path) {
            case HealthPages.LIVENESS -> liveness;
            case HealthPages.READINESS -> readiness;
            default -> isBulk.test(path) ? bulk : general;
        };
        try {
            pool.execute(task);
            return true;
        } catch (RejectedExecutionException | OutOfMemoryError overloaded) {
            return false;
        }
    }

    /** Removes a task from its queue, if it has not started. */
    void cancel(Runnable task) {
        for (ThreadPoolExecutor pool : List.of(general, bulk, liveness, readiness)) {
            pool.remove(task);
        }
    }

    void runHandshakeTask(Runnable task) {
        handshakes.execute(task);
    }

    /** Interrupts the running tasks and discards the queued ones. */
    void close() {
        for (ThreadPoolExecutor pool : List.of(general, bulk, liveness, readiness, handshakes)) {
            pool.shutdownNow();
        }
    }
}
