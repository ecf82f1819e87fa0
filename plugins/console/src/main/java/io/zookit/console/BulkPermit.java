package io.zookit.console;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Limits memory use by running memory-intensive console requests one at a time. Thread-safe. */
final class BulkPermit {
    private static final int WAIT_SECONDS = 10;

    private final Semaphore permit = new Semaphore(1, true);

    /**
     * Runs a request while holding the permit.
     *
     * @throws RefusedException if other requests hold the permit for too long
     */
    <T> T run(Supplier<T> request) {
        try {
            if (!permit.tryAcquire(WAIT_SECONDS, TimeUnit.SECONDS)) {
                throw new RefusedException(RefusedException.UNAVAILABLE, "the console is busy; try again");
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new RefusedException(RefusedException.UNAVAILABLE, "the server is stopping");
        }
        try {
            return request.get();
        } finally {
            permit.release();
        }
    }
}
