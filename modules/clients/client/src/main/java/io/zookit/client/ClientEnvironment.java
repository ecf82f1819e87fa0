package io.zookit.client;

import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * Supplies the clock, random numbers, timers and blocking waits for a {@link Client} and for code built on it, such as
 * the recipes. A simulation supplies its own implementation to run that code deterministically: see
 * {@link SteppedClient#asClient}. Implementations are thread-safe.
 */
public interface ClientEnvironment {
    /** Returns the time of a monotonic clock in nanoseconds, like {@link System#nanoTime}. */
    long nanoTime();

    /** Returns an identifier that no other call in any process returns. */
    UUID randomUuid();

    /** Runs a short task that does not block, on any thread, after a delay. */
    void schedule(Runnable task, long delayMillis);

    /**
     * Blocks the calling thread until a future completes, normally or exceptionally.
     *
     * @return false if the timeout elapsed first
     */
    boolean await(CompletableFuture<?> future, long timeoutNanos) throws InterruptedException;

    /** Runs a task that may block on a new daemon thread, and returns the action that interrupts that thread. */
    default Runnable startThread(String name, Runnable task) {
        return Thread.ofPlatform().name(name).daemon().start(task)::interrupt;
    }
}
