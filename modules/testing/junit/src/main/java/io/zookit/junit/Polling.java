package io.zookit.junit;

import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Polls for a condition with a timeout. */
final class Polling {
    private static final long LONGEST_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private Polling() {}

    /**
     * Waits until a condition holds.
     *
     * @param failure supplies the message for a timeout
     * @throws IllegalStateException if the condition does not hold within 30 s, or the thread is interrupted
     */
    static void await(BooleanSupplier holds, Supplier<String> failure) {
        if (!await(LONGEST_NANOS, holds)) {
            throw new IllegalStateException(failure.get() + " within " + TimeUnit.NANOSECONDS.toSeconds(LONGEST_NANOS)
                    + " s. Check whether a server was stopped.");
        }
    }

    /**
     * Waits until a condition holds or the timeout elapses.
     *
     * @return whether the condition holds
     * @throws IllegalStateException if the thread is interrupted
     */
    static boolean await(long nanos, BooleanSupplier holds) {
        long begin = System.nanoTime();
        while (!holds.getAsBoolean()) {
            if (Thread.currentThread().isInterrupted()) {
                throw new IllegalStateException("interrupted while waiting for a server");
            }
            if (System.nanoTime() - begin > nanos) {
                return false;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return true;
    }

    /** Waits up to 30 s for a future that has no result and never completes exceptionally. */
    static void await(Future<Void> step, Supplier<String> failure) {
        await(step::isDone, failure);
    }
}
