package io.zookit.gateway;

import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A timer with its own thread. Only one thread may set it; after {@link #close}, it discards all tasks. */
final class ThreadTimer implements Ticker.Timer {
    private final ScheduledThreadPoolExecutor executor;
    private @Nullable Future<?> pending;

    ThreadTimer(ThreadFactory threads) {
        executor = new ScheduledThreadPoolExecutor(1, threads, new ThreadPoolExecutor.DiscardPolicy());
        executor.setRemoveOnCancelPolicy(true);
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    @Override
    public void set(long delayMillis, Runnable task) {
        if (pending != null) {
            pending.cancel(false);
        }
        pending = executor.schedule(task, delayMillis, TimeUnit.MILLISECONDS);
    }

    void close() {
        executor.shutdown();
    }
}
