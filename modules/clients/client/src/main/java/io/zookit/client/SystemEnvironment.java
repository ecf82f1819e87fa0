package io.zookit.client;

import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/** The environment of a client that uses real sockets, threads and time. */
final class SystemEnvironment implements ClientEnvironment {
    private final AtomicInteger waitingThreads = new AtomicInteger();

    /** Returns whether a thread is blocked in {@link #await}. */
    boolean hasWaitingThreads() {
        return waitingThreads.get() > 0;
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public UUID randomUuid() {
        return UUID.randomUUID();
    }

    @Override
    public void schedule(Runnable task, long delayMillis) {
        CompletableFuture.delayedExecutor(delayMillis, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(task);
    }

    @Override
    public boolean await(CompletableFuture<?> future, long timeoutNanos) throws InterruptedException {
        waitingThreads.incrementAndGet();
        try {
            future.get(timeoutNanos, TimeUnit.NANOSECONDS);
            return true;
        } catch (ExecutionException failed) {
            // The caller reads the failure from the future.
            return true;
        } catch (TimeoutException late) {
            return false;
        } finally {
            waitingThreads.decrementAndGet();
        }
    }
}
