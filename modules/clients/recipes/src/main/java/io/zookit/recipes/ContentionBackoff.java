package io.zookit.recipes;

import io.zookit.client.ClientEnvironment;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Randomized exponential backoff for a thread that competes with other clients. A pause is a multiple of the failed attempt's duration, so it
 * adapts to the latency and the load of the servers. Not thread-safe.
 */
final class ContentionBackoff {
    static final long PAUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    private static final long ATTEMPT_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int GROWTH = 4;

    private final ClientEnvironment environment;
    private final int factorMax;
    private int factor = 1;

    ContentionBackoff(ClientEnvironment environment, int factorMax) {
        this.environment = environment;
        this.factorMax = factorMax;
    }

    /** Pauses after a failed attempt of the given duration, for at most {@code limitNanos}. */
    void pause(long attemptNanos, long limitNanos) throws InterruptedException {
        long window = Math.min(Math.max(attemptNanos, ATTEMPT_NANOS_MIN) * factor, PAUSE_NANOS_MAX);
        factor = Math.min(factor * GROWTH, factorMax);
        long nanos = window - Math.floorMod(environment.randomUuid().getLeastSignificantBits(), window / 2);
        if (limitNanos > 0) {
            environment.await(new CompletableFuture<>(), Math.min(nanos, limitNanos));
        }
    }

    void reset() {
        factor = 1;
    }
}
