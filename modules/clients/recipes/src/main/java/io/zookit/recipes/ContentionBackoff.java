package io.zookit.recipes;

import io.zookit.client.ClientEnvironment;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Randomized exponential backoff for clients that compete. A pause is a multiple of an attempt's duration, so it adapts to the latency and the
 * load of the servers. Thread-safe.
 */
final class ContentionBackoff {
    private static final long PAUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);
    private static final long ATTEMPT_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int FACTOR_MAX = 256;

    private final ClientEnvironment environment;
    private final AtomicInteger factor = new AtomicInteger(1);

    ContentionBackoff(ClientEnvironment environment) {
        this.environment = environment;
    }

    /**
     * Pauses before an attempt of the given duration, for at most {@code limitNanos}.
     *
     * @param competitors an estimate, which keeps the pause short while the clients that won earlier races are busy
     */
    void pause(long attemptNanos, int competitors, long limitNanos) throws InterruptedException {
        long attempts = Math.min(factor.get(), 1 + (long) competitors * competitors);
        long window = Math.min(Math.max(attemptNanos, ATTEMPT_NANOS_MIN) * attempts, PAUSE_NANOS_MAX);
        long nanos = Math.min(Math.floorMod(environment.randomUuid().getLeastSignificantBits(), window), limitNanos);
        if (nanos > 0) {
            environment.await(new CompletableFuture<>(), nanos);
        }
    }

    boolean hasLost() {
        return factor.get() > 1;
    }

    void lost() {
        factor.updateAndGet(old -> Math.min(old * 4, FACTOR_MAX));
    }

    /** Shortens the pauses after a success. Five calls reverse one {@link #lost}, so the pauses settle where most attempts succeed. */
    void won() {
        factor.updateAndGet(old -> Math.max(old * 3 / 4, 1));
    }
}
