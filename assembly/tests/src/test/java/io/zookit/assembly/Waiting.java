package io.zookit.assembly;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Waits for what other processes do, within a bound that is only there to end a test that hangs. */
final class Waiting {
    private static final Duration LONGEST = Duration.ofMinutes(3);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private Waiting() {}

    /** Something that may hold by now. */
    interface Condition {
        boolean holds() throws Exception;
    }

    static void until(Condition condition, Supplier<String> what) throws Exception {
        until(LONGEST, condition, what);
    }

    static void until(Duration longest, Condition condition, Supplier<String> what) throws Exception {
        long deadline = System.nanoTime() + longest.toNanos();
        while (!condition.holds()) {
            if (System.nanoTime() > deadline) {
                throw new AssertionError("in vain waited until " + what.get());
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }
}
